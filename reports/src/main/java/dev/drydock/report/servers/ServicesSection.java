package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.Bottleneck;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Ending;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.report.block.Cells;
import dev.drydock.report.wording.Setup;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Section with a row for each of several services and queues, in which the bottleneck is marked. */
public final class ServicesSection implements SectionProvider {
    /** Its name in JSON. */
    public static final String NAME = "services";

    private static final List<Column> COLUMNS = List.of(
            Column.text("service"),
            Column.number("load"),
            Column.number("utilisation"),
            Column.number("mean latency").ifItFits(),
            Column.number("p99 latency"),
            Column.number("errors"),
            Column.text(""));

    /** A service or queue, and what the names of its measures begin with. */
    private record Tier(String name, String prefix) {
        /** Of a queue, its consumers are busy. */
        String utilisation(VariantRecord variant) {
            String busy = prefix + QueueMeasures.BUSY;
            return Variants.summary(variant, busy).isPresent() ? busy : prefix + Measures.UTILISATION;
        }

        double busy(VariantRecord variant) {
            return Variants.summary(variant, utilisation(variant))
                    .map(summary -> summary.mean().value())
                    .orElse(0.0);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return "Services";
    }

    @Override
    public int rank() {
        return 210;
    }

    /** Of a sweep, a terminal shows only the variant with the busiest service. */
    @Override
    public List<Block> blocks(RunRecord run) {
        Setup setup = Setup.of(run);
        Optional<String> entry = setup.entry();
        List<Tier> tiers = setup.services().stream()
                .map(name -> new Tier(name, entry.equals(Optional.of(name)) ? "" : name + "."))
                .filter(tier -> Variants.everPositive(run, tier.prefix() + Measures.ARRIVALS))
                .toList();
        if (tiers.size() < 2) {
            return List.of();
        }
        List<VariantRecord> variants = run.variants();
        if (variants.size() == 1) {
            return List.of(table(variants.getFirst(), tiers));
        }
        int busiest = IntStream.range(0, variants.size())
                .boxed()
                .max(Comparator.comparingDouble(
                        i -> busiest(variants.get(i), tiers).busy(variants.get(i))))
                .orElseThrow();
        List<Block> blocks = new ArrayList<>(List.of(
                new Block.Heading("Services with " + VariantNames.labels(run).get(busiest)),
                table(variants.get(busiest), tiers)));
        blocks.addAll(ByVariant.of(
                run, variant -> variant.equals(variants.get(busiest)) ? List.of() : List.of(table(variant, tiers))));
        return blocks;
    }

    private static Tier busiest(VariantRecord variant, List<Tier> tiers) {
        return tiers.stream()
                .max(Comparator.comparingDouble(tier -> tier.busy(variant)))
                .orElseThrow();
    }

    /** A caller that waits with its cores is busy too, so the busiest is named only if all keep up. */
    private static Cell mark(VariantRecord variant, Tier tier, List<Tier> tiers) {
        List<Bottleneck> bottlenecks = Bottlenecks.of(variant);
        if (bottlenecks.stream().anyMatch(each -> each.tier().equals(tier.name()))) {
            return Cell.of("← bottleneck").withMark();
        }
        if (bottlenecks.isEmpty() && (!Overload.isAnywhere(variant) || Bottlenecks.includeGroup(variant))) {
            return tier.equals(busiest(variant, tiers)) ? Cell.of("← busiest").withMark() : Cell.of("");
        }
        return Endings.of(variant).stream()
                        .anyMatch(ending -> ending.subject().equals(tier.name()) && ending.state() == Ending.State.DOWN)
                ? Cell.of("← down").withMark()
                : Cell.of("");
    }

    private static Block table(VariantRecord variant, List<Tier> tiers) {
        return new Block.Table(
                COLUMNS,
                tiers.stream()
                        .map(tier -> List.of(
                                Cell.of(tier.name()),
                                Cells.mean(variant, tier.prefix() + Measures.ARRIVALS, false),
                                Cells.mean(variant, tier.utilisation(variant), false),
                                Cells.mean(variant, tier.prefix() + Measures.SOJOURN + ".mean", false),
                                Cells.mean(variant, tier.prefix() + Measures.SOJOURN + ".p99", false),
                                Cells.mean(variant, tier.prefix() + Measures.ERRORS, false),
                                mark(variant, tier, tiers)))
                        .toList());
    }
}
