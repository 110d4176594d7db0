package dev.drydock.report.pair;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.TextReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Shortened;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.pair.MeasurePair;
import dev.drydock.verdict.pair.MeasurePair.Caveat;
import dev.drydock.verdict.pair.MeasurePair.Result;
import dev.drydock.verdict.pair.PairOutcome;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.VariantPair;
import dev.drydock.verdict.pair.VerdictPair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has changed since the last answer of {@code --watch}, in a few lines: the edit, the best variant, verdicts, then measures.
 *
 * @param pair empty if the measures of the two runs cannot be compared
 */
public record ChangeText(
        RunRecord before,
        RunRecord now,
        List<Change> changes,
        List<BestChange.Best> best,
        List<BestChange> bestChanged,
        Optional<RunPair> pair) {

    private static final String INDENT = "  ";
    private static final String ARROW = " → ";
    private static final int FEWEST_ROWS = 2;

    /** The count of the shortest form. It has the fewest rows and brief notes, to leave room for the run's own table. */
    private static final int BRIEF = FEWEST_ROWS - 1;

    private static final int MOST_ROWS = 8;
    private static final int MOST_LISTED = 4;
    private static final long TRIALS_AFTER_ONE = 10;

    public void describe(Screen screen) {
        List<ChangeRow> rows = ChangeRow.of(now, variants(), changes);
        screen.add(Screen.Need.ESSENTIAL, text(rows, MOST_ROWS, screen.style()))
                .shortly(BRIEF, MOST_ROWS, count -> text(rows, count, screen.style()))
                .last(TextReport.OUTCOME + 1);
    }

    private String text(List<ChangeRow> rows, int form, TextStyle style) {
        int count = Math.max(form, FEWEST_ROWS);
        int listed = Math.min(count, MOST_LISTED);
        List<String> edits = edits(style);
        StringBuilder text = new StringBuilder(style.bold("Since the last answer:") + "\n");
        first(listed, edits, style).forEach(text::append);
        if (isSearch()) {
            Answer.of(before).ifPresent(was -> text.append(line("Before: " + was, style)));
            return text.toString();
        }
        PairAnswer.replaced(variants()).ifPresent(sentence -> text.append(line(sentence, style)));
        first(listed, rankings().map(each -> line(each, style)).toList(), style).forEach(text::append);
        first(listed, verdicts(style), style).forEach(text::append);
        List<ChangeRow> shown = rows.subList(0, Math.min(count, rows.size()));
        if (form == BRIEF && shown.size() > 1 && lines(shown, style).size() > shown.size() + 1) {
            // The names of the variants take lines of their own.
            shown = shown.subList(0, 1);
        }
        if (!shown.isEmpty()) {
            lines(shown, style).forEach(line -> text.append(line).append('\n'));
        }
        String notes = String.join(" ", notes(shown, rows.subList(shown.size(), rows.size()), form == BRIEF));
        return text + (notes.isEmpty() ? "" : line(notes, style));
    }

    /** The variants of a search are the points that it has tried, which no edit names. */
    private boolean isSearch() {
        return now.search() != null;
    }

    private List<String> edits(TextStyle style) {
        return Change.joined(changes).stream()
                .sorted(Comparator.comparing(Change::isOfFile))
                .filter(change -> !isSearch() || !change.what().startsWith("sweep"))
                .map(change -> line(words(change), style))
                .toList();
    }

    private static String words(Change change) {
        if (!change.isOfFile()) {
            return change.what() + ": " + change.a() + ARROW + change.b();
        }
        return change.what()
                + (change.a().equals(Change.NONE)
                        ? " is new"
                        : change.b().equals(Change.NONE) ? " is no longer read" : " has changed");
    }

    /** The answer of a failed run is about the failure, so the best is named here even if it is the same. */
    private Stream<String> rankings() {
        if (!bestChanged.isEmpty() || RunVerdict.status(now) != Verdict.Status.BROKEN) {
            return bestChanged.stream().map(ChangeText::words);
        }
        return best.stream().map(each -> theBest(each.label()) + " now: " + each.words());
    }

    private static String theBest(String ranking) {
        return "The best" + (ranking.isEmpty() ? "" : " with " + ranking);
    }

    private static String words(BestChange change) {
        return theBest(change.ranking()) + " has changed: " + change.a() + ARROW + change.b();
    }

    /** Returns a line for each check whose status has changed, those that now fail first. */
    private List<String> verdicts(TextStyle style) {
        Map<VerdictPair, List<String>> places = new LinkedHashMap<>();
        variants()
                .forEach(variant -> variant.verdicts().stream()
                        .filter(each -> each.b().isPresent() && !each.a().equals(each.b()))
                        .forEach(each -> places.computeIfAbsent(each, any -> new ArrayList<>())
                                .add(variant.label())));
        return places.keySet().stream()
                .sorted(Comparator.comparing(each -> !each.isWorse()))
                .map(each -> {
                    Verdict.Status status = each.b().orElseThrow();
                    String was = each.a().isEmpty() ? "new, " : PairSections.word(each.a()) + ARROW;
                    String words =
                            PairAnswer.placed(each.name(), places.get(each)) + ": " + was + PairSections.word(each.b());
                    return style.of(status, line(words, style).stripTrailing()) + "\n";
                })
                .toList();
    }

    private List<VariantPair.Judged> variants() {
        return pair.map(RunPair::variants).orElse(List.of());
    }

    /** Returns the table. If a column of variants makes it too wide, their names stand above their rows. */
    private static List<String> lines(List<ChangeRow> rows, TextStyle style) {
        boolean hasVariants = !rows.getFirst().variant().isEmpty();
        List<String> whole = lines(table(rows, hasVariants), INDENT, style);
        if (!hasVariants || whole.size() == rows.size() + 1) {
            return whole;
        }
        Map<String, List<ChangeRow>> groups = rows.stream()
                .collect(Collectors.groupingBy(ChangeRow::variant, LinkedHashMap::new, Collectors.toList()));
        List<String> narrow =
                lines(table(groups.values().stream().flatMap(List::stream).toList(), false), INDENT + INDENT, style);
        if (narrow.size() != rows.size() + 1) {
            return whole;
        }
        Iterator<String> next = narrow.iterator();
        List<String> grouped = new ArrayList<>(List.of(next.next()));
        groups.forEach((variant, own) -> {
            grouped.add(line(variant, style).stripTrailing());
            own.forEach(row -> grouped.add(next.next()));
        });
        return grouped;
    }

    private static List<String> lines(Block.Table table, String indent, TextStyle style) {
        return BlockText.of(List.of(table), indent, style)
                .stripTrailing()
                .lines()
                .toList();
    }

    private static Block.Table table(List<ChangeRow> rows, boolean withVariants) {
        List<Column> columns = List.of(
                Column.text("variant"),
                Column.text("measure"),
                Column.number("before"),
                Column.number("now"),
                Column.number("change"),
                Column.text(""));
        int from = withVariants ? 0 : 1;
        return new Block.Table(
                columns.subList(from, columns.size()),
                rows.stream()
                        .map(row -> List.of(
                                        Cell.of(row.variant()),
                                        Cell.of(Measures.suggested(row.measure().measure())),
                                        Cell.of(row.measure().a(), row.measure().unit()),
                                        Cell.of(row.measure().b(), row.measure().unit()),
                                        Cell.of(PairSections.difference(row.measure())),
                                        word(row))
                                .subList(from, columns.size()))
                        .toList());
    }

    private static Cell word(ChangeRow row) {
        MeasurePair.Judged measure =
                row.followsLoad() && row.isSignificant() ? row.measure().excused(Caveat.NONE) : row.measure();
        Cell cell = Cell.of(
                isOpen(measure)
                        ? measure.caveat() == Caveat.NONE ? "may be noise" : "may mislead"
                        : PairSections.word(measure, RunPair.USUAL_MARGIN));
        return measure.result() == Result.WORSE ? cell.withMark() : cell;
    }

    private static boolean isOpen(MeasurePair.Judged measure) {
        return measure.result() == Result.UNDECIDED || measure.result() == Result.NOT_CHECKED;
    }

    /** Returns sentences on what the table leaves out, and on what may mislead. */
    private List<String> notes(List<ChangeRow> shown, List<ChangeRow> hidden, boolean isBrief) {
        if (pair.isEmpty()) {
            return List.of("The measures are not compared, because another service comes first now.");
        }
        List<String> notes = new ArrayList<>();
        long more = hidden.stream().filter(ChangeRow::isSignificant).count();
        if (more > 0) {
            notes.add(CountText.grouped(more, "other change") + " " + CountText.form(more, "is", "are")
                    + (shown.stream().anyMatch(ChangeRow::isSignificant) ? " significant too." : " significant."));
        }
        Map<Caveat, List<String>> caveats = new LinkedHashMap<>();
        shown.stream()
                .filter(row -> row.measure().caveat() != Caveat.NONE)
                .forEach(row -> caveats.computeIfAbsent(row.measure().caveat(), any -> new ArrayList<>())
                        .add(Words.code(Measures.suggested(row.measure().measure()))));
        caveats.forEach((caveat, measures) -> notes.add(
                "Caveat for " + PairAnswer.some(measures.stream().distinct().toList()) + ": "
                        + PairAnswer.caveat(caveat, "the last run", "this run") + "."));
        notes.addAll(noise(shown, more > 0, isBrief));
        notes.addAll(coverage(isBrief));
        return notes;
    }

    private List<String> noise(List<ChangeRow> shown, boolean hidesSignificant, boolean isBrief) {
        List<VariantPair.Judged> moved =
                variants().stream().filter(variant -> !variant.identical()).toList();
        if (moved.isEmpty()) {
            return List.of();
        }
        if (moved.stream().allMatch(variant -> Math.min(variant.trialsA(), variant.trialsB()) < 2)) {
            return List.of("One trial cannot tell a change from noise: " + remedy(TRIALS_AFTER_ONE));
        }
        List<String> sentences = new ArrayList<>();
        if (!hidesSignificant && shown.stream().noneMatch(ChangeRow::isSignificant)) {
            sentences.add(
                    pair.orElseThrow().outcome() == PairOutcome.NO_DIFFERENCE
                            ? "No measure has changed by more than " + Quantities.percent(RunPair.USUAL_MARGIN) + "."
                            : "No change of a measure is significant.");
        }
        if (isBrief) {
            return sentences;
        }
        // Suggest more trials only for the answer's measure, or for one whose bound has a new outcome.
        shown.stream()
                .filter(row -> row.role() != ChangeRow.Role.OTHER && !row.isOfReference())
                .filter(row -> isOpen(row.measure()) && row.measure().caveat() == Caveat.NONE)
                .findFirst()
                .ifPresent(row -> sentences.add("To tell whether "
                        + PairAnswer.placed(
                                Words.code(Measures.suggested(row.measure().measure())), List.of(row.variant()))
                        + " has changed, "
                        + remedy(Math.max(TRIALS_AFTER_ONE, row.measure().trialsToDecide(RunPair.USUAL_MARGIN)))));
        return sentences;
    }

    /** Both sides of the edit need the trials. The command line overrides the file. */
    private String remedy(long trials) {
        boolean isTyped = now.command().contains("--trials") || now.command().contains("measure.trials");
        return (isTyped
                        ? "start again with " + MoreTrialsWords.option(trials)
                        : "set measure.trials to " + MoreTrialsWords.roughly(trials))
                + ", then undo and redo the edit.";
    }

    /** Returns sentences on the variants that are the same, and on what was not compared. */
    private List<String> coverage(boolean isBrief) {
        long same = variants().stream().filter(VariantPair.Judged::identical).count();
        RunPair.Side was = pair.orElseThrow().a();
        RunPair.Side is = pair.orElseThrow().b();
        List<String> sentences = new ArrayList<>();
        if (same == now.variants().size() && was.ownVariants().isEmpty()) {
            sentences.add(
                    variants().stream().allMatch(variant -> variant.trialsA() == variant.trialsB())
                            ? "Every trial came out as before."
                            : "The trials that both runs have are identical.");
        } else if (same > 0) {
            sentences.add(CountText.grouped(same, "variant") + " " + CountText.form(same, "is", "are") + " unchanged.");
        }
        if (variants().isEmpty() && hasSweep(before) != hasSweep(now)) {
            return List.of("The measures are not compared, because only "
                    + (hasSweep(now) ? "this run has" : "the last run had") + " a sweep.");
        }
        if (!is.ownVariants().isEmpty()) {
            sentences.add("New, and not compared: " + named(is.ownVariants(), isBrief) + ".");
        }
        if (!was.ownVariants().isEmpty()) {
            sentences.add("No longer run: " + named(was.ownVariants(), isBrief) + ".");
        }
        if (!was.ownMeasures().isEmpty()) {
            sentences.add("No longer measured: " + PairAnswer.some(was.ownMeasures()) + ".");
        }
        return sentences;
    }

    private static String named(List<String> variants, boolean isBrief) {
        return isBrief && variants.size() > 1
                ? CountText.grouped(variants.size(), "variant")
                : PairAnswer.someVariants(variants);
    }

    private static boolean hasSweep(RunRecord run) {
        return run.variants().stream().anyMatch(variant -> !variant.settings().isEmpty());
    }

    private static List<String> first(int count, List<String> lines, TextStyle style) {
        if (lines.size() <= count + 1) {
            return lines;
        }
        String rest = BlockText.of(List.of(Shortened.rest(lines.size() - count)), "", style);
        return Stream.concat(lines.stream().limit(count), Stream.of(INDENT + rest.strip() + "\n"))
                .toList();
    }

    private static String line(String words, TextStyle style) {
        return INDENT + TextStyle.wrap(style.shown(words), style.width() - 2 * INDENT.length(), INDENT + INDENT) + "\n";
    }
}
