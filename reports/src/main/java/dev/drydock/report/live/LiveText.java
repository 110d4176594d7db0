package dev.drydock.report.live;

import dev.drydock.record.BusyNote;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.Distribution;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Pair;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Comparison of a live run with its simulation, for a terminal: the key measures, or all of them. */
public final class LiveText {
    /** Columns omitted on narrow terminals: the interval of the difference, and the tolerance. */
    private static final List<Integer> SPARE = List.of(4, 5);

    /** Column omitted if that is not enough, because the two values beside it imply it. */
    private static final int DIFFERENCE = 3;

    /** The same for rankings: the simulated and the measured difference. */
    private static final List<Integer> SPARE_OF_PAIRS = List.of(1, 2);

    private final RunRecord live;
    private final LiveComparison comparison;
    private final TextStyle style;
    private final StringBuilder text = new StringBuilder();

    private LiveText(RunRecord live, LiveComparison comparison, TextStyle style) {
        this.live = live;
        this.comparison = comparison;
        this.style = style;
        line(style.bold("Simulated and measured"));
        line("");
    }

    /** Returns the text with every measure, which ends with a line break. */
    public static String render(RunRecord live, LiveComparison comparison, TextStyle style) {
        return new LiveText(live, comparison, style).all();
    }

    /**
     * Returns the text with the measures that the scenario is about, which ends with a line break.
     *
     * @param folder of the run
     */
    public static String summary(RunRecord live, LiveComparison comparison, Path folder, TextStyle style) {
        return new LiveText(live, comparison, style).summary(folder);
    }

    private String all() {
        for (OfVariant variant : comparison.variants()) {
            if (!variant.settings().isEmpty()) {
                line(style.bold(style.shown(variant.settings())));
            }
            variant(variant);
        }
        comparison.rankings().forEach(this::ranking);
        reasons(LiveWords.all(comparison).filter(each -> each.status() != Status.INSIDE));
        line(paragraph(LiveWords.sentence(comparison)));
        return withVerdict();
    }

    private String summary(Path folder) {
        List<KeyMeasure> keys = KeyMeasure.of(live, comparison);
        List<Compared> shown =
                keys.stream().flatMap(key -> key.variants().stream()).toList();
        if (comparison.variants().size() == 1) {
            table("", shown.stream().map(each -> row(LiveWords.title(each), each)));
        } else if (!keys.isEmpty()) {
            order(keys.getFirst());
            keys.stream().skip(1).filter(key -> key.status() == Status.OUTSIDE).forEach(this::order);
            comparison.rankings().forEach(ranking -> line(paragraph(LiveWords.sentence(ranking))));
            if (!comparison.rankings().isEmpty()) {
                line("");
            }
        }
        if (BusyNote.of(live).isEmpty()) {
            reasons(shown.stream().filter(each -> each.status() == Status.OUTSIDE));
        }
        line(paragraph(LiveWords.others(comparison, keys) + " To see every measure:"));
        line("  drydock compare-live " + style.shown(CommandLineText.quoted(folder.toString())));
        return withVerdict();
    }

    /** Lists the variants from the lowest simulated value of a measure to the highest. */
    private void order(KeyMeasure key) {
        List<Compared> all = key.variants();
        table(
                LiveWords.title(all.getFirst()),
                IntStream.range(0, all.size())
                        .boxed()
                        .sorted(Comparator.comparingDouble(
                                i -> all.get(i).simulated().value()))
                        .map(i -> row(comparison.variants().get(i).settings(), all.get(i))));
    }

    private String withVerdict() {
        ModelVerdict verdict = ModelVerdict.of(live, comparison);
        line("");
        String sign = style.sign(verdict.status());
        String indent = " ".repeat(sign.length() + 1);
        line(style.of(verdict.status(), sign) + " "
                + TextStyle.wrap(style.shown(verdict.text()), style.width() - indent.length(), indent));
        verdict.command().ifPresent(command -> line(indent + style.bold(style.shown(command))));
        return text.toString();
    }

    private void table(String heading, Stream<List<Cell>> rows) {
        TextTable table = new TextTable();
        table.add(Stream.of(heading, "simulated", "measured", "difference", "interval", "tolerance", "")
                .map(style::faintCell)
                .toList());
        rows.forEach(table::add);
        table.fit(style.width(), SPARE);
        table.fit(style.width(), List.of(DIFFERENCE));
        text.append(table.render()).append('\n');
    }

    private void variant(OfVariant variant) {
        table(
                "",
                Stream.concat(variant.measures().stream(), variant.faults().stream())
                        .map(each -> row(LiveWords.title(each), each)));
        for (Distribution kind : variant.kinds()) {
            line(style.shown(String.format(
                    Locale.ROOT, "%s: Kolmogorov-Smirnov distance %.3f", Titles.ofTime(kind.kind()), kind.distance())));
        }
        Verdict.Status trusted = variant.againstItself().status();
        line(style.of(trusted, style.sign(trusted)) + " "
                + wrapped(variant.againstItself().sentence()));
        line("");
    }

    private List<Cell> row(String title, Compared compared) {
        Verdict.Status verdict = LiveWords.verdict(compared.status());
        String word = LiveWords.word(compared.status());
        return List.of(
                style.cell(title),
                style.cell(Quantities.value(compared.simulated(), compared.unit())),
                new Cell(style.shown(Quantities.value(compared.measured(), compared.unit())), style::bold),
                style.cell(ascii(LiveWords.apart(compared))),
                style.cell(ascii(LiveWords.interval(compared))),
                style.cell(ascii(LiveWords.tolerance(compared))),
                new Cell(word, each -> style.of(verdict, each)));
    }

    private void ranking(Ranking ranking) {
        Unit unit = Measures.named(ranking.measure()).orElseThrow().unit();
        line(style.bold(wrapped("Ranking by " + ranking.measure() + ", for pairs with a significant"
                + " difference in the simulation")));
        TextTable table = new TextTable();
        for (Pair pair : ranking.pairs()) {
            Verdict.Status verdict = LiveWords.verdict(pair.agreement());
            table.add(List.of(
                    style.cell(pair.left() + " ahead of " + pair.right()),
                    style.cell(Quantities.signed(pair.simulated(), unit)),
                    style.cell(Quantities.signed(pair.measured(), unit)),
                    new Cell(LiveWords.agreement(pair.agreement()), each -> style.of(verdict, each))));
        }
        if (!ranking.pairs().isEmpty()) {
            table.fit(style.width(), SPARE_OF_PAIRS);
        }
        text.append(table.render());
        if (ranking.pairs().isEmpty()) {
            line("none");
        }
        line("");
    }

    private void reasons(Stream<Compared> differing) {
        List<String> reasons = new ArrayList<>(differing
                .flatMap(each -> each.suggestions().stream())
                .filter(each -> !each.startsWith(BusyNote.BEGINNING))
                .distinct()
                .toList());
        // Here the cause that affects most of the run comes first.
        List<String> order = comparison.suggestions();
        reasons.sort(Comparator.comparingInt(each -> order.contains(each) ? order.indexOf(each) : order.size()));
        if (!reasons.isEmpty()) {
            line(style.bold("Possible causes"));
            reasons.forEach(each -> line("- " + wrapped(each)));
            line("");
        }
    }

    private String wrapped(String sentence) {
        return TextStyle.wrap(style.shown(sentence), style.width() - 2, "  ");
    }

    private String paragraph(String sentences) {
        return TextStyle.wrap(style.shown(sentences), style.width(), "");
    }

    private String ascii(String words) {
        return style.unicode() ? words : words.replace("×", "x").replace("±", "+-");
    }

    private void line(String words) {
        text.append(words).append('\n');
    }
}
