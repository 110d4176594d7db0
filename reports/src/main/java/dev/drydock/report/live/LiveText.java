package dev.drydock.report.live;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Circumstance;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.verdict.LiveMeasure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Comparison of a live run with its simulation, for a terminal: the key measures, or all of them. */
public record LiveText(RunRecord live, LiveComparison comparison) {
    private static final Block TITLE = new Block.Heading("Simulated and measured");

    /** Adds every measure and ranking; a short screen has only the {@linkplain #addKeyMeasures key measures}. */
    public void addAll(Screen screen) {
        List<Block> blocks = new ArrayList<>(List.of(TITLE));
        for (OfVariant variant : comparison.variants()) {
            if (!variant.settings().isEmpty()) {
                blocks.add(new Block.Heading(variant.settings()));
            }
            blocks.addAll(LiveTables.measures(variant, comparison.confidence()));
        }
        comparison.rankings().forEach(ranking -> blocks.addAll(LiveTables.ranking(ranking)));
        screen.add(Need.NEVER, blocks);
        if (screen.style().isShort()) {
            addKeyMeasures(screen);
        } else {
            addCauses(screen, LiveWords.all(comparison).filter(each -> each.status() != Status.INSIDE));
            screen.say(Need.NEVER, LiveWords.sentence(comparison));
        }
    }

    /** Adds the measures that the scenario is about, and names others that are outside their tolerance. */
    public void addKeyMeasures(Screen screen) {
        List<LiveMeasure> keys = LiveMeasure.of(live, comparison);
        List<Compared> shown =
                keys.stream().flatMap(key -> key.variants().stream()).toList();
        if (!keys.isEmpty()) {
            Block first = comparison.variants().size() == 1
                    ? LiveTables.table(
                            "",
                            shown.stream()
                                    .map(each -> LiveTables.row(LiveTables.title(each), each))
                                    .toList())
                    : order(keys.getFirst());
            screen.add(Need.ESSENTIAL, List.of(TITLE, first)).shortly(List.of(first));
        }
        if (comparison.variants().size() > 1) {
            keys.stream()
                    .skip(1)
                    .filter(key -> key.status() == Status.OUTSIDE)
                    .forEach(key -> screen.add(Need.USEFUL, List.of(order(key))));
            telling()
                    .ifPresent(ranking -> screen.say(
                            ranking.status() == Verdict.Status.BROKEN ? Need.MAIN : Need.USEFUL,
                            LiveWords.sentence(ranking)));
        }
        if (Circumstance.BUSY.of(live).isEmpty()) {
            addCauses(screen, shown.stream().filter(each -> each.status() == Status.OUTSIDE));
        }
        screen.say(comparison.holds() ? Need.EXTRA : Need.MAIN, LiveWords.others(comparison, keys));
    }

    /** Returns the ranking that the verdict rests on: the first of those that are least confirmed. */
    private Optional<Ranking> telling() {
        return Stream.of(Verdict.Status.BROKEN, Verdict.Status.UNDECIDED, Verdict.Status.HELD)
                .flatMap(status -> comparison.rankings().stream()
                        .filter(each -> each.status() == status && !each.pairs().isEmpty()))
                .findFirst();
    }

    /** Lists the variants from the lowest simulated value of a measure to the highest. */
    private Block order(LiveMeasure key) {
        List<Compared> all = key.variants();
        List<OfVariant> having = comparison.variants().stream()
                .filter(each -> each.named(key.measure().name()).isPresent())
                .toList();
        return LiveTables.table(
                LiveWords.title(all.getFirst()),
                IntStream.range(0, all.size())
                        .boxed()
                        .sorted(Comparator.comparingDouble(
                                i -> all.get(i).simulated().value()))
                        .map(i -> LiveTables.row(Cell.of(having.get(i).settings()), all.get(i)))
                        .toList());
    }

    private void addCauses(Screen screen, Stream<Compared> differing) {
        TextStyle style = screen.style();
        // Here the cause that affects most of the run comes first.
        List<String> order = comparison.suggestions();
        Listing.of(
                screen,
                Need.MAIN,
                style.bold("Possible causes") + "\n",
                differing
                        .flatMap(each -> each.suggestions().stream())
                        .filter(each -> !Circumstance.BUSY.of(live).equals(Optional.of(each)))
                        .distinct()
                        .sorted(Comparator.comparingInt(
                                each -> order.contains(each) ? order.indexOf(each) : order.size()))
                        .map(each -> "- " + TextStyle.wrap(style.shown(each), style.width() - 2, "  ") + "\n")
                        .toList());
    }

    /** Returns false if the live trials are too few for intervals of their own: with two, those span 25 standard errors. */
    public boolean hasIntervals() {
        return comparison.variants().stream().allMatch(variant -> variant.measuredTrials() > 2);
    }

    /** Returns true if the simulation was not close enough. */
    public boolean isOff() {
        return ModelVerdict.of(live, comparison).status() == Verdict.Status.BROKEN;
    }

    /** Returns the lines that say whether the simulation was close enough, and how to decide the rest. */
    public String verdict(TextStyle style) {
        ModelVerdict verdict = ModelVerdict.of(live, comparison);
        String sign = style.sign(verdict.status());
        String indent = " ".repeat(sign.length() + 1);
        return style.of(verdict.status(), sign) + " "
                + TextStyle.wrap(style.shown(verdict.text()), style.width() - indent.length(), indent) + "\n"
                + verdict.command()
                        .map(command -> Listing.command(command, style))
                        .orElse("");
    }

    /** Adds the command that shows every measure of the stored run, because a live run takes too long to repeat for that. */
    public static void point(Screen screen, Path folder) {
        String command = "drydock compare-live " + CommandLineText.quoted(folder.toString());
        screen.add(Need.NEVER, screen.style().command("To see every measure:", command))
                .joined();
        screen.hint("To see every measure: " + command + " --full");
    }
}
