package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.NodeResource;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.PageSection;
import dev.drydock.report.sweep.AxisLabels;
import dev.drydock.report.sweep.PeakSection;
import dev.drydock.report.wording.Titles;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.Peak;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How busy the processors, network cards and disks of a group's nodes were. */
public final class UtilisationSection implements PageSection {
    private static final int MAX_ROWS = 24;

    /** A smaller share would be shown as 0 %. */
    private static final double VISIBLE = 0.005;

    @Override
    public String name() {
        return "utilisation";
    }

    @Override
    public String title() {
        return "Node utilisation";
    }

    @Override
    public int rank() {
        return 500;
    }

    @Override
    public int rankOnPage(RunRecord run) {
        return LoadCurves.of(run).isPresent() ? PeakSection.RANK : rank();
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        List<NodeResource> used = Stream.of(NodeResource.values())
                .filter(resource -> run.variants().stream()
                        .anyMatch(variant ->
                                share(variant, resource, NodeResource.MAX).orElse(0.0) >= VISIBLE
                                        && !hasShards(variant)))
                .toList();
        if (used.isEmpty()) {
            return List.of();
        }
        List<Block> blocks = new ArrayList<>(
                run.variants().size() == 1 ? ofOne(run.variants().getFirst(), used) : ofSweep(run, used));
        if (used.contains(NodeResource.DISK)) {
            blocks.add(new Block.More(List.of(new Block.Note(
                    "With group commit, a disk that is always busy can still take more, in larger batches."))));
        }
        return blocks;
    }

    /** Shards have a section about their machines instead. */
    private static boolean hasShards(VariantRecord variant) {
        return Variants.summary(variant, ShardMeasures.NO_MAJORITY_MAX).isPresent();
    }

    /** Roles come first, because the mean of a node mixes trials in which it led with those in which it followed. */
    private static List<Block> ofOne(VariantRecord variant, List<NodeResource> used) {
        Block.Table roles = table(variant, used, Stream.of(NodeResource.LEADER, NodeResource.FOLLOWER));
        Block.Table nodes = table(
                variant,
                used,
                used.stream()
                        .flatMap(resource -> Variants.nodes(variant, resource).stream())
                        .distinct());
        if (roles.rows().isEmpty() || nodes.rows().isEmpty()) {
            return List.of(roles.rows().isEmpty() ? nodes : roles);
        }
        return List.of(
                new Block.Table(
                        roles.columns(),
                        Stream.concat(roles.rows().stream(), nodes.rows().stream())
                                .toList()),
                new Block.Note("Values are means over all trials, and the leader can differ between trials."));
    }

    private static Block.Table table(VariantRecord variant, List<NodeResource> used, Stream<String> names) {
        return new Block.Table(
                columns("node", used),
                names.takeWhile(who -> used.stream()
                                .anyMatch(resource ->
                                        share(variant, resource, who).isPresent()))
                        .map(who -> row(
                                who.equals(NodeResource.FOLLOWER) ? "busiest follower" : who,
                                used,
                                resource -> cell(share(variant, resource, who))))
                        .toList());
    }

    /** Has a row for each variant, or for each curve over the load. */
    private static List<Block> ofSweep(RunRecord run, List<NodeResource> used) {
        Optional<LoadCurves> load =
                LoadCurves.of(run).filter(curves -> curves.peaks().size() > 1);
        List<VariantRecord> variants = load.map(
                        curves -> curves.peaks().stream().map(Peak::limited).toList())
                .orElse(run.variants());
        List<String> names = load.map(curves -> variants.stream()
                        .map(new AxisLabels(curves.axis())::lineName)
                        .toList())
                .orElseGet(() -> VariantNames.labels(run));
        List<List<Cell>> rows = IntStream.range(0, Math.min(MAX_ROWS, variants.size()))
                .mapToObj(i -> row(names.get(i), used, resource -> byRole(variants.get(i), resource)))
                .toList();
        return List.of(
                new Block.Sentence("The leader (busiest follower in brackets), or the busiest node if leaderless"
                        + (load.isPresent() ? ", at peak load" : "")
                        + (rows.size() < variants.size()
                                ? ", in the first " + rows.size() + " of " + variants.size() + " variants"
                                : "")
                        + ":"),
                new Block.Table(
                        columns(
                                load.map(curves -> new AxisLabels(curves.axis()).lineHeading(run))
                                        .orElse("variant"),
                                used),
                        rows));
    }

    private static Cell byRole(VariantRecord variant, NodeResource resource) {
        Cell first = cell(
                share(variant, resource, NodeResource.LEADER).or(() -> share(variant, resource, NodeResource.MAX)));
        return share(variant, resource, NodeResource.FOLLOWER)
                .map(share -> first.shownAs(first.text() + " (" + percent(share) + ")"))
                .orElse(first);
    }

    private static List<Column> columns(String first, List<NodeResource> used) {
        return Stream.concat(
                        Stream.of(Column.text(first)),
                        used.stream().map(each -> Column.number(Titles.lower(each.title()))))
                .toList();
    }

    private static List<Cell> row(String name, List<NodeResource> used, Function<NodeResource, Cell> cell) {
        return Stream.concat(Stream.of(Cell.of(name)), used.stream().map(cell)).toList();
    }

    private static Cell cell(Optional<Double> share) {
        return share.map(value -> Cell.of(value, Measure.Unit.SHARE).shownAs(percent(value)))
                .orElse(Cell.of("–"));
    }

    private static String percent(double share) {
        return Math.round(100 * share) + " %";
    }

    private static Optional<Double> share(VariantRecord variant, NodeResource resource, String who) {
        return Variants.summary(variant, resource.measure(who))
                .map(found -> found.mean().value());
    }
}
