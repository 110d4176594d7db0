package dev.drydock.report;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Cells;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.block.Shortened;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.report.comparison.RankingBlocks;
import dev.drydock.report.matrix.MatrixSection;
import dev.drydock.report.sweep.TableMeasures;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Setup;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Recovery;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the tables of measures for a terminal: all of them, or for a short screen the one that shows the answer. */
final class MeasureText {
    private static final int NAME_WIDTH = 32;
    private static final int VARIANT_WIDTH = 22;
    private static final int SHORTEST_LABEL = 24;
    private static final int FEW_MEASURES = 5;
    private static final int FEWEST_ROWS = 3;

    /** Rows of variants that get their room before notices and causes do. */
    static final int CLAIMED_ROWS = 6;

    /** More rankings than these do not fit a short screen, which then has a grid of all variants. */
    private static final int MOST_RANKINGS = 2;

    private final RunRecord run;
    private final Screen screen;
    private final TextStyle style;
    private final Need need;
    private final boolean withIntervals;
    private final Optional<MatrixSection> matrix;
    private final List<Screen.Part> ofVariants = new ArrayList<>();

    private MeasureText(RunRecord run, Screen screen, Need need, boolean withIntervals) {
        this.withIntervals = withIntervals;
        this.run = run;
        this.screen = screen;
        this.style = screen.style();
        this.need = need;
        this.matrix = MatrixSection.of(run);
    }

    /** Adds the rankings and the measures of a run, and returns the tables of variants that may claim more rows. */
    static List<Screen.Part> add(RunRecord run, Screen screen, Need need, boolean withIntervals) {
        MeasureText text = new MeasureText(run, screen, need, withIntervals);
        text.add();
        return need == Need.MAIN ? text.ofVariants : List.of();
    }

    private void add() {
        List<Contest> contests = Contest.of(run);
        RankingBlocks rankings = new RankingBlocks(run, contests);
        boolean ranks = contests.size() == 1 && contests.getFirst().comparison().isPresent();
        screen.legend(tables -> Means.legend(tables, style::shown));
        screen.add(Need.NEVER, rankings.text(style));
        screen.add(Need.NEVER, full(ranks));
        if (!style.isShort() || need == Need.NEVER) {
            return;
        }
        List<Contest> ranked = RankingAnswer.bestFirst(contests);
        if (!ranked.isEmpty() && contests.size() <= MOST_RANKINGS) {
            ranked.forEach(contest -> ranking(contest, rankings.table(contest, style)));
        } else if (run.variants().size() == 1) {
            one();
        } else {
            several();
        }
        screen.add(Need.USEFUL, rankings.toDecide(style)).joined().shortOnly();
    }

    private void ranking(Contest contest, Block.Table table) {
        List<Integer> contenders = IntStream.range(0, table.rows().size())
                .filter(row -> contest.rows().get(row).rank() > 0)
                .boxed()
                .toList();
        Stream<Integer> ends = Stream.concat(
                contenders.stream().limit(2), contenders.reversed().stream().limit(1));
        rows(
                contest.label().isEmpty() ? List.of() : List.of(new Block.Heading(contest.label())),
                table,
                Stream.concat(ends, contenders.stream()).toList());
    }

    private List<Block> full(boolean ranks) {
        TableMeasures measures = TableMeasures.of(run);
        if (matrix.isPresent()) {
            return matrix.get().blocks();
        }
        // The ranking has the compared measure.
        List<Measure> shown = measures.shown().stream()
                .filter(measure ->
                        !ranks || !measure.name().equals(run.comparing().measure()))
                .toList();
        List<Block> blocks = new ArrayList<>();
        if (!shown.isEmpty() && !withIntervals) {
            blocks.add(MeasureTables.withoutIntervals(run, shown, labelRoom()));
            blocks.addAll(Cells.notes(Means.notesOfAll(run, shown)));
        } else if (!shown.isEmpty() && run.variants().size() == 1) {
            blocks.add(MeasureTables.ofOne(run, shown, firstOfSeveral()));
            blocks.addAll(Cells.notes(Means.notesOfAll(run, shown)));
        } else if (!shown.isEmpty()) {
            blocks.add(
                    fitSideBySide()
                            ? MeasureTables.sideBySide(run, shown)
                            : MeasureTables.ofVariants(run, shown, shown.size(), labelRoom()));
            blocks.addAll(MeasureTables.notes(run, shown));
        }
        blocks.addAll(measures.note());
        return blocks;
    }

    private String firstOfSeveral() {
        Setup setup = Setup.of(run);
        return setup.services().size() > 1 ? setup.entry().orElse("") : "";
    }

    private int labelRoom() {
        return Math.max(SHORTEST_LABEL, style.width() / 3);
    }

    private boolean fitSideBySide() {
        int longest = run.variants().stream()
                .flatMap(variant -> variant.settings().values().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return run.comparing() == null
                && longest > 0
                && run.variants().size() <= (style.width() - NAME_WIDTH) / Math.max(VARIANT_WIDTH, longest + 3);
    }

    private void one() {
        TableMeasures measures = TableMeasures.of(run, MeasureOrder.inQuestion(run));
        String owner = firstOfSeveral();
        int most = Math.max(
                MeasureOrder.of(run, MeasureOrder.Reason.NAMED).size()
                        + MeasureOrder.of(run, MeasureOrder.Reason.EXPECTED).size(),
                // Each of several services has a row in their own table.
                owner.isEmpty() ? Math.max(FEW_MEASURES, style.height() / FEW_MEASURES) : 2);
        List<Measure> shown = measures.shown().stream().limit(most).toList();
        table(2, MeasureOrder.of(run, MeasureOrder.Reason.NAMED).size(), shown.size(), count -> {
            List<Measure> first = shown.subList(0, count);
            return first.isEmpty() ? "" : BlockText.of(List.of(MeasureTables.ofOne(run, first, owner)), "", style);
        });
    }

    private void several() {
        List<Measure> measures = TableMeasures.of(run, MeasureOrder.inQuestion(run)).shown().stream()
                .limit(FEW_MEASURES)
                .toList();
        if (matrix.isPresent() && Recovery.appliesTo(run)) {
            Block.Table table = matrix.get().recoveries(false);
            rows(List.of(new Block.Heading(matrix.get().title())), table, Shortened.marked(table));
            return;
        } else if (measures.isEmpty()) {
            return;
        }
        Measure first = measures.getFirst();
        List<Integer> failing =
                Failure.of(run).stream().map(Failure::variant).distinct().toList();
        List<Integer> urgent = urgent(first, failing);
        Optional<Block.Table> grid = matrix.map(section -> section.table(Column.Kind.NUMBER_OF, variant -> {
                    Cell cell = Cells.rounded(run.variants().get(variant), first.name());
                    return failing.contains(variant) ? Cells.judged(Verdict.Status.BROKEN, cell) : cell;
                }))
                .filter(table -> Shortened.columns(table, style).equals(table));
        if (grid.isPresent()) {
            rows(
                    List.of(new Block.Heading(first.title())),
                    grid.get(),
                    urgent.stream().map(matrix.get()::rowOf).toList());
            return;
        }
        Block.Table all = MeasureTables.ofVariants(run, measures, 1, labelRoom());
        List<List<Cell>> rows = new ArrayList<>(all.rows());
        for (int variant : failing) {
            List<Cell> row = new ArrayList<>(rows.get(variant));
            row.set(0, Cells.judged(Verdict.Status.BROKEN, row.getFirst()));
            rows.set(variant, row);
        }
        Block.Table table = Shortened.columns(new Block.Table(all.columns(), rows), style);
        rows(List.of(), table, urgent);
    }

    /** Orders variants: the first that failed, the lowest and the highest, others that failed, and then evenly spread. */
    private List<Integer> urgent(Measure measure, List<Integer> failing) {
        List<Integer> byValue = IntStream.range(0, run.variants().size())
                .boxed()
                .filter(variant -> Variants.summary(run.variants().get(variant), measure.name())
                        .isPresent())
                .sorted(Comparator.comparingDouble(
                        variant -> Variants.summary(run.variants().get(variant), measure.name())
                                .orElseThrow()
                                .mean()
                                .value()))
                .toList();
        Stream<Integer> spread = IntStream.range(0, run.variants().size())
                .boxed()
                .sorted(Comparator.comparingInt(variant -> -Integer.numberOfTrailingZeros(variant)));
        return Stream.of(
                        failing.stream().limit(1),
                        byValue.stream().limit(1),
                        byValue.reversed().stream().limit(1),
                        failing.stream().limit(FEWEST_ROWS),
                        spread)
                .flatMap(each -> each)
                .toList();
    }

    private Screen.Part table(int fewest, int claimed, int all, IntFunction<String> lines) {
        Screen.Part part = screen.add(need, "").shortOnly().shortly(fewest, all, lines);
        return need == Need.MAIN ? part.claim(claimed) : part;
    }

    /** Adds a table that keeps its urgent rows. */
    private void rows(List<Block> heading, Block.Table table, List<Integer> urgent) {
        ofVariants.add(table(FEWEST_ROWS, FEWEST_ROWS, table.rows().size(), count -> {
            List<Block> blocks = new ArrayList<>(heading);
            blocks.addAll(Shortened.rows(table, count, urgent));
            return BlockText.of(blocks, "", style);
        }));
    }
}
