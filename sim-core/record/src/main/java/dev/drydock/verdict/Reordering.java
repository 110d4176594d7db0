package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds a variant that trails another by no more than its messages that were rejected out of order can explain. */
final class Reordering {
    private static final String KEY = "network.connections";
    private static final double NOTICEABLE_GAP = 0.05;

    /**
     * The relative gap that a share of rejected messages explains, as a multiple of it. A rejection holds up all operations
     * of a round trip: for Raft in a WAN, the mean grew by up to 5 times the share, and the p99 by 34 times.
     */
    private static final int REACH = 8;

    private static final int REACH_IN_TAIL = 50;
    private static final double TAIL = 0.9;

    /** A rejection adds about one round to an operation. */
    private static final double WIDEST_GAP = 1.5;

    private Reordering() {}

    static Stream<Finding> findings(Question question, VariantRecord variant) {
        double share = rejected(variant);
        return question.measures().stream()
                .limit(1)
                .filter(measure ->
                        share > 0 && question.variants().stream().anyMatch(other -> trails(variant, other, measure)))
                .map(measure -> Finding.of(Finding.Kind.REORDERING, KEY, variant, share));
    }

    private static boolean trails(VariantRecord variant, VariantRecord other, Measure measure) {
        boolean ofSpeed = measure.is(Traits.Kind.LATENCY)
                || List.of(Measures.THROUGHPUT, Measures.BYTES_PER_OPERATION).contains(measure.name());
        // A comparison of ordered and unordered links asks for this very effect.
        boolean sameLinks = Stream.of(KEY, "network.ordered")
                .allMatch(key -> Objects.equals(
                        variant.settings().get(key), other.settings().get(key)));
        double ratio = mean(variant, measure.name()) / mean(other, measure.name());
        double gap = (measure.better() == Measure.Better.HIGHER ? 1 / ratio : ratio) - 1;
        double reach =
                (measure.traits().quantile() >= TAIL ? REACH_IN_TAIL : REACH) * (rejected(variant) - rejected(other));
        return ofSpeed
                && sameLinks
                && 2 * rejected(other) < rejected(variant)
                && gap > NOTICEABLE_GAP
                && gap <= Math.min(WIDEST_GAP, reach);
    }

    private static double rejected(VariantRecord variant) {
        return mean(variant, Measures.OUT_OF_ORDER) / Math.max(1, mean(variant, Measures.MESSAGES));
    }

    private static double mean(VariantRecord variant, String name) {
        return Variants.summary(variant, name).map(each -> each.mean().value()).orElse(0.0);
    }
}
