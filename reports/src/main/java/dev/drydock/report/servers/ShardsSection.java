package dev.drydock.report.servers;

import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.rawHtml;
import static j2html.TagCreator.section;
import static j2html.TagCreator.summary;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.record.course.MachineLoads.Period;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.block.PageSection;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.HotMachineWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.HotMachine;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The machines of a sharded group. It shows one trial, because means over trials would hide the hot machine of each. */
public final class ShardsSection implements PageSection {

    /** Up to this many machines all get one. */
    private static final int FEW = 12;

    /** Its rank on a page: first, unless there may be a ranking or the curves of a sweep. */
    private static final int FIRST = 80;

    private static final int AFTER_CURVES = 135;

    /** Of many machines, this many of the busiest and of the idlest get a row. */
    private static final int BUSIEST = 6;

    private static final int IDLEST = 3;

    /** The widths of figures on a page, in millimetres. */
    private static final double ALONE = 190;

    private static final double SIDE_BY_SIDE = 105;

    private record Field(Column column, Quantity quantity, Period period) {}

    @Override
    public String name() {
        return "shards";
    }

    @Override
    public String title() {
        return "Machines and their shards";
    }

    @Override
    public int rank() {
        return 450;
    }

    @Override
    public int rankOnPage(RunRecord run) {
        return run.comparing() == null && run.variants().size() <= 2 ? FIRST : AFTER_CURVES;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        return ByVariant.of(
                run,
                variant -> MachineFigures.loads(run, variant)
                        .map(loads -> blocks(run, variant, loads))
                        .orElse(List.of()));
    }

    private static List<Block> blocks(RunRecord run, VariantRecord variant, MachineLoads loads) {
        TrialRecord trial = variant.trials().getFirst();
        String hottest = loads.hottestShard() == 0
                ? ""
                : " Shard " + loads.hottestShard() + " got the most operations, "
                        + Quantities.format(
                                trial.measures().getOrDefault(ShardMeasures.HOTTEST, 0.0), Measure.Unit.SHARE)
                        + ".";
        List<Block> blocks = new ArrayList<>(List.of(
                table(loads, trial),
                new Block.Note("Means over the measured time, the busiest machine first." + hottest)));
        HotMachine.of(run, variant, "")
                .ifPresent(hot -> blocks.add(new Block.Sentence(
                        Words.sentence((hot.judged() > 1 && hot.trials().size() == hot.judged()
                                        ? "over " + hot.judged() + " trials, "
                                        : "")
                                + new HotMachineWords(hot, false).clause()))));
        return blocks;
    }

    private static Block table(MachineLoads loads, TrialRecord trial) {
        Period whole = loads.measured();
        List<Integer> order = IntStream.range(0, loads.names().size())
                .boxed()
                .sorted(Comparator.comparingDouble(machine -> -whole.of(loads.heat(), machine)))
                .toList();
        List<Field> fields = Stream.of(
                        new Field(Column.number("busy"), Quantity.BUSY, whole),
                        new Field(Column.number("operations/s"), Quantity.LOAD, whole),
                        new Field(Column.number("replicas"), Quantity.REPLICAS, whole),
                        new Field(Column.number("leaders"), Quantity.LEADERS, whole),
                        new Field(Column.number("leaders at end"), Quantity.LEADERS, loads.last()),
                        new Field(Column.number("down").ifItFits(), Quantity.DOWN, whole))
                .filter(field -> order.stream().anyMatch(machine -> whole.of(field.quantity, machine) > 0))
                .toList();
        List<List<Cell>> rows = new ArrayList<>();
        for (int from = 0; from < order.size(); ) {
            int until = from == BUSIEST && order.size() > FEW ? order.size() - IDLEST : from + 1;
            List<Integer> some = order.subList(from, until);
            List<Cell> row = new ArrayList<>();
            row.add(Cell.of(
                    some.size() == 1 ? loads.names().get(some.getFirst()) : "mean of " + some.size() + " more"));
            for (Field field : fields) {
                double value = MachineLoads.average(some, machine -> field.period.of(field.quantity, machine));
                row.add(Cell.of(value, field.quantity.unit()).shownAs(HotMachineWords.number(field.quantity, value)));
            }
            rows.add(row);
            from = until;
        }
        return new Block.Table(
                Stream.concat(
                                Stream.of(Column.text("in trial " + trial.number())),
                                fields.stream().map(Field::column))
                        .toList(),
                rows);
    }

    /** Returns the section of a page: the figures, and below them the tables, which a sweep folds. */
    @Override
    public DomContent html(RunRecord run, Section tables, BlockHtml html) {
        MachineFigures figures = new MachineFigures(run);
        List<String> labels = new Labels(run).variants();
        boolean swept = labels.size() > 1;
        List<String> notes = new ArrayList<>(List.of(
                !swept
                        ? "Trial " + figures.shown.getFirst().trial().number() + "."
                        : figures.shown.size() < labels.size()
                                ? "The first trial of " + figures.shown.size() + " of " + labels.size() + " variants."
                                : "The first trial of each variant."));
        figures.shown.stream()
                .map(one -> MachineFigures.meaning(one.loads().heat()))
                .distinct()
                .forEach(notes::add);
        return section(
                h2(tables.title()),
                div(each(
                                figures.shown,
                                one -> div(
                                                iff(swept, h3(labels.get(one.number() - 1))),
                                                rawHtml(svg(
                                                        figures.figure(one),
                                                        figures.shown.size() > 1 ? SIDE_BY_SIDE : ALONE)))
                                        .withClass("drawing")
                                        .attr("tabindex", "0")))
                        .withClass("machine-maps"),
                PageFrame.note(String.join(" ", notes)),
                swept ? details(summary("Tables"), html.of(tables.blocks())) : html.of(tables.blocks()));
    }

    private static String svg(PaperFigure figure, double millimetres) {
        return new PaperFigure(figure.name(), figure.title(), "", figure.chart(), millimetres)
                .picture()
                .svg();
    }
}
