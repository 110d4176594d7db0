package dev.drydock.report;

import dev.drydock.record.BusyNote;
import dev.drydock.record.Expectation;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.comparison.ComparisonText;
import dev.drydock.report.failure.FailureText;
import dev.drydock.report.matrix.Matrix;
import dev.drydock.report.matrix.MatrixText;
import dev.drydock.report.matrix.VariantsText;
import dev.drydock.report.sweep.SweepMeasures;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Results of a run for a terminal: the most important measures with their intervals, expectations and checks, and the
 * outcome in one line. Variants of a sweep are shown side by side.
 */
public final class TextReport {
    private static final int NAME_WIDTH = 32;
    private static final int VARIANT_WIDTH = 22;
    private static final int MAX_LISTED = 8;

    /** Columns omitted on narrow terminals: the median, and the lowest and highest value. */
    private static final List<Integer> SPARE = List.of(3, 4);

    private final RunRecord whole;
    /** The run without variants that have no trial. */
    private final RunRecord run;

    private final Optional<FailureText> failure;
    private final Optional<LiveComparison> beside;
    private final TextStyle style;
    private final StringBuilder text = new StringBuilder();

    private TextReport(RunRecord run, Optional<LiveComparison> beside, TextStyle style) {
        this.whole = Places.in(run);
        this.run = Variants.begun(whole);
        this.failure = FailureText.of(this.run, style);
        this.style = style;
        this.beside = beside;
    }

    /** Returns the whole text, which ends with a line break. */
    public static String render(RunRecord run, TextStyle style) {
        return render(run, Optional.empty(), style);
    }

    /** Like the other method, for a live run with its comparison, which begins with how far the simulation was off. */
    public static String render(RunRecord run, Optional<LiveComparison> beside, TextStyle style) {
        return render(run, beside, Optional.empty(), style);
    }

    /** Like the other method, with the command that plays the short story of a run that was saved. */
    public static String render(
            RunRecord run, Optional<LiveComparison> beside, Optional<String> play, TextStyle style) {
        return new TextReport(run, beside, style).render(play);
    }

    /** Returns the first lines of a run whose machine was too busy to measure; nothing for any other run. */
    public static String busyNote(RunRecord run, Optional<LiveComparison> beside, TextStyle style) {
        return BusyNote.of(run, beside)
                .map(note -> style.of(Verdict.Status.UNDECIDED, TextStyle.wrap(style.shown(note), style.width(), "")))
                .map(lines -> lines + "\n\n")
                .orElse("");
    }

    private String render(Optional<String> play) {
        text.append(busyNote(run, beside, style));
        TextStyle.wrap(style.shown(run.title()), style.width(), "").lines().forEach(each -> line(style.bold(each)));
        Answer.of(whole, beside).ifPresent(answer -> line(TextStyle.wrap(style.shown(answer), style.width(), "")));
        run.warnings()
                .forEach(warning -> line(style.of(
                        Verdict.Status.UNDECIDED,
                        TextStyle.wrap(style.shown("Warning: " + warning), style.width(), ""))));
        line(style.faint(TextStyle.wrap(style.shown(subtitle()), style.width(), "")));
        run.notes().stream()
                .filter(note ->
                        !note.startsWith(BusyNote.BEGINNING) && !run.warnings().contains(note))
                .forEach(note -> line(style.faint(TextStyle.wrap(style.shown(note), style.width(), ""))));
        line("");
        text.append(failure.map(first -> first.render(play)).orElse(""));
        if (run.search() == null && !Variants.measures(run).isEmpty()) {
            Optional<Matrix> matrix = Matrix.of(run);
            text.append(ComparisonText.render(run, style));
            if (run.variants().size() == 1) {
                measures(run.variants().get(0));
            } else if (matrix.isPresent()) {
                text.append(new MatrixText(run, matrix.get(), style).render());
            } else {
                comparison();
            }
        }
        Sections.ofTerminal(run).forEach(section -> text.append(BlockText.of(section, style)));
        verdicts();
        Interrupted.gaps(whole).forEach(gap -> line(TextStyle.wrap(style.shown(gap), style.width() - 2, "  ")));
        String word = RunOutcome.word(whole);
        String outcome = TextStyle.wrap(word + " " + style.shown(RunOutcome.sentence(whole)), style.width(), "");
        line(style.of(RunVerdict.status(whole), word) + outcome.substring(word.length()));
        return text.toString();
    }

    private String subtitle() {
        long done = Variants.trialsDone(run);
        long planned = Variants.trialsPlanned(whole);
        int variants = run.variants().size();
        String trials = done < planned
                ? (run.interrupted() ? "interrupted after " : "") + Quantities.count(done) + " of "
                        + Quantities.count(planned) + " trials"
                : (variants == 1 ? "" : Quantities.count((long) variants) + " variants, each ")
                        + VariantWords.trialsEach(run);
        String warmup = run.warmupNanos() == 0 ? "" : ", warm-up " + Quantities.plainTime(run.warmupNanos());
        return trials + " of " + VariantWords.durations(run) + warmup + ", seed " + run.seed();
    }

    private void measures(VariantRecord variant) {
        List<MeasureSummary> shown = SweepMeasures.headlines(run).stream()
                .flatMap(measure -> Variants.summary(variant, measure.name()).stream())
                .toList();
        if (!shown.isEmpty()) {
            table(variant, shown);
        }
    }

    private void table(VariantRecord variant, List<MeasureSummary> shown) {
        TextTable table = new TextTable();
        String interval = Quantities.percent(Variants.confidence(run)) + " interval";
        table.add(List.of(
                Cell.of(""),
                style.faintCell("mean"),
                style.faintCell(interval),
                style.faintCell("median"),
                style.faintCell("lowest – highest")));
        shown.forEach(summary -> table.add(row(variant, summary)));
        table.fit(style.width(), SPARE);
        text.append(table.render());
        notes(Means.notes(run, shown));
        line("");
    }

    /** Explains the symbols in a table. */
    private void notes(List<String> notes) {
        notes.forEach(note -> line(style.faint(TextStyle.wrap(style.shown(note), style.width() - 2, "  "))));
    }

    private List<Cell> row(VariantRecord variant, MeasureSummary summary) {
        Measure.Unit unit = summary.measure().unit();
        return List.of(
                style.cell(summary.measure().title()),
                new Cell(style.shown(Means.value(variant, summary)), style::bold),
                style.cell(Means.interval(summary)),
                style.cell(Quantities.format(summary.median().value(), unit)),
                style.cell(Quantities.range(summary.min(), summary.max(), unit)));
    }

    /** Shows variants side by side if the terminal is wide enough, otherwise one below the other. */
    private void comparison() {
        int longest = run.variants().stream()
                .flatMap(variant -> variant.settings().values().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0);
        int fitting = Math.max(1, (style.width() - NAME_WIDTH) / Math.max(VARIANT_WIDTH, longest + 3));
        boolean standing = run.comparing() == null && run.variants().size() <= fitting;
        if (standing) {
            columns();
        } else {
            text.append(new VariantsText(run, style).render());
        }
        String note = "Means with " + Quantities.percent(Variants.confidence(run)) + " confidence intervals."
                + (Variants.areRivals(run) ? " " + Means.STAR : "");
        line(style.faint(TextStyle.wrap(style.shown(note), style.width() - 2, "  ")));
        notes(Means.notesOfAll(run, SweepMeasures.headlines(run)));
        line("");
    }

    private void columns() {
        TextTable table = new TextTable();
        headings(table);
        for (Measure measure : SweepMeasures.headlines(run)) {
            OptionalInt best = Stars.best(run, measure);
            List<Cell> means = new ArrayList<>(List.of(style.cell(measure.title())));
            List<Cell> intervals = new ArrayList<>(List.of(Cell.of("")));
            for (int i = 0; i < run.variants().size(); i++) {
                VariantRecord variant = run.variants().get(i);
                Optional<MeasureSummary> summary = Variants.summary(variant, measure.name());
                boolean isBest = best.isPresent() && best.getAsInt() == i;
                String value = summary.map(found -> Means.value(variant, found)).orElse("–");
                means.add(new Cell(style.shown(isBest ? "★ " + value : value), isBest ? style::good : style::bold));
                intervals.add(style.faintCell(summary.map(Means::interval).orElse("")));
            }
            table.add(means);
            table.add(intervals);
        }
        text.append(table.render()).append('\n');
    }

    /** Adds the settings of the variants above their columns, one per line. */
    private void headings(TextTable table) {
        for (String key : VariantNames.keys(run)) {
            List<Cell> cells = new ArrayList<>(List.of(style.faintCell(VariantNames.shortKey(run, key))));
            for (VariantRecord variant : run.variants()) {
                cells.add(style.cell(VariantNames.shown(variant.settings().getOrDefault(key, "–"))));
            }
            table.add(cells);
        }
    }

    /** Lists verdicts; of many variants, only those with a verdict other than success. */
    private void verdicts() {
        List<String> labels = VariantNames.labels(run);
        int maxListed = run.comparing() == null && run.search() == null ? MAX_LISTED : 1;
        int passed = 0;
        for (int i = 0; i < labels.size(); i++) {
            if (!RunVerdict.counts(run, i)
                    || (labels.size() > maxListed
                            && RunVerdict.isAllWell(run.variants().get(i)))) {
                passed++;
            } else {
                verdicts(i, labels.size() == 1 ? "" : labels.get(i));
            }
        }
        if (passed > 0 && run.search() == null) {
            String who = passed == labels.size() ? "all " + passed : passed + " of " + labels.size();
            verdict(
                    Verdict.Status.HELD,
                    who + " variants: " + (RunVerdict.expectations(run).isEmpty() ? "" : "every expectation met, ")
                            + "every check held");
            line("");
        }
    }

    private void verdicts(int index, String label) {
        VariantRecord variant = run.variants().get(index);
        if (variant.expectations().isEmpty() && variant.verdicts().isEmpty()) {
            return;
        }
        if (!label.isEmpty()) {
            line(style.bold(style.shown(label)));
        }
        int longest = variant.expectations().stream()
                .mapToInt(expectation -> expectation.text().length())
                .max()
                .orElse(0);
        List<Verdict> verdicts = RunOutcome.furtherChecks(variant);
        for (Expectation expectation : variant.expectations()) {
            boolean isRepeated = verdicts.stream()
                    .anyMatch(law -> law.status() == Verdict.Status.BROKEN
                            && expectation.detail().equals(law.name() + ": " + law.detail()));
            String padding = " ".repeat(longest - expectation.text().length() + 3);
            verdict(
                    expectation.status(),
                    expectation.text()
                            + padding
                            + (isRepeated ? "see below" : detail(index, expectation.text(), expectation.detail())));
        }
        for (Verdict verdict : verdicts) {
            if (verdict.status() != Verdict.Status.HELD) {
                verdict(verdict.status(), verdict.name() + ": " + detail(index, verdict.name(), verdict.detail()));
            }
        }
        String held = verdicts.stream()
                .filter(verdict -> verdict.status() == Verdict.Status.HELD && !verdict.failedAsExpected())
                .map(Verdict::name)
                .collect(Collectors.joining(", "));
        if (!held.isEmpty()) {
            verdict(Verdict.Status.HELD, "held: " + held);
        }
        line("");
    }

    /** What was found; only in how many trials if the failure is described above. */
    private String detail(int variant, String what, String detail) {
        return failure.flatMap(above -> above.extent(variant, what)).orElse(detail);
    }

    private void verdict(Verdict.Status status, String words) {
        String sign = style.sign(status);
        String indent = " ".repeat(sign.length() + 3);
        String wrapped = TextStyle.wrap(style.shown(words), style.width() - indent.length(), indent);
        line("  " + style.of(status, sign) + " " + wrapped);
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
