package dev.drydock.report.pair;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Variants;
import dev.drydock.verdict.pair.MeasurePair;
import dev.drydock.verdict.pair.VariantPair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A measure of a variant in the table of {@link ChangeText}.
 *
 * @param followsLoad true for a rate of successes after an edit of the load, which makes it neither better nor worse
 */
record ChangeRow(String variant, MeasurePair.Judged measure, Role role, boolean isOfReference, boolean followsLoad) {

    private static final Pattern OF_LOAD = Pattern.compile("(traffic|workload)\\.(\\w+\\.)*(arrivals|load|rate)\\b");
    private static final List<String> RATES = List.of(Measures.GOODPUT, Measures.THROUGHPUT);

    /** Why a row matters, from most to least. */
    enum Role {
        /** A bound on the measure has another outcome now. */
        TURNED,
        /** The answer is about the measure. */
        ASKED,
        OTHER
    }

    /** Returns the rows that are worth showing, the most important first. */
    static List<ChangeRow> of(RunRecord now, List<VariantPair.Judged> variants, List<Change> edits) {
        List<String> main = Stream.concat(
                        MeasureOrder.stated(now).stream(), MeasureOrder.headlines(Variants.begun(now)).stream())
                .map(Measure::name)
                .toList();
        List<String> labels = VariantNames.labels(now);
        List<ChangeRow> rows = new ArrayList<>();
        for (VariantPair.Judged variant : variants) {
            // The only variant of a run has no label in a pair.
            VariantRecord record = now.variants().get(variant.label().isEmpty() ? 0 : labels.indexOf(variant.label()));
            boolean isReference = now.comparing() != null && Ranking.isReference(now.comparing(), record);
            List<String> turned = turned(variant, record);
            boolean hasOtherLoad = hasOtherLoad(variant, edits);
            for (MeasurePair.Judged measure : variant.measures()) {
                String name = measure.measure();
                Role role = turned.contains(name) ? Role.TURNED : main.indexOf(name) == 0 ? Role.ASKED : Role.OTHER;
                if (measure.result().isDifference()
                        || (role != Role.OTHER && !variant.identical())
                        || (main.contains(name) && measure.a() != measure.b())) {
                    boolean follows = hasOtherLoad && RATES.contains(name.substring(name.lastIndexOf('.') + 1));
                    rows.add(new ChangeRow(variant.label(), measure, role, isReference, follows));
                }
            }
        }
        rows.sort(Comparator.comparing(ChangeRow::isOfReference)
                .thenComparing(ChangeRow::role)
                .thenComparing(row -> !row.isSignificant())
                .thenComparing(ChangeRow::followsLoad)
                .thenComparingInt(row ->
                        main.contains(row.measure.measure()) ? main.indexOf(row.measure.measure()) : main.size()));
        return rows;
    }

    /** Returns the measures whose bounds have another outcome now. */
    private static List<String> turned(VariantPair.Judged variant, VariantRecord now) {
        return variant.verdicts().stream()
                .filter(each -> each.b().isPresent() && !each.a().equals(each.b()))
                .flatMap(each -> Bound.of(each.name(), now).stream())
                .map(bound -> bound.measure().name())
                .toList();
    }

    /** A trace has the load in its file. Arrivals alone prove nothing, because a slow service lowers those of a closed loop. */
    private static boolean hasOtherLoad(VariantPair.Judged variant, List<Change> edits) {
        boolean hasOtherArrivals = variant.measures().stream()
                .anyMatch(each -> each.measure().equals(Measures.ARRIVALS)
                        && each.result().isDifference());
        return edits.stream()
                .anyMatch(edit -> edit.kind() == Change.Kind.FILE
                        ? hasOtherArrivals
                        : OF_LOAD.matcher(edit.what()).find());
    }

    boolean isSignificant() {
        return measure.result().isDifference();
    }
}
