package dev.drydock.verdict;

import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.StatedBound;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bound on a measure, such as {@code p99(write) < 400ms}.
 *
 * @param value in the unit of the measure
 * @param unnamed true if it is written without the name of a service
 */
public record Bound(Measure measure, Comparison comparison, double value, boolean unnamed) {

    /** Comparisons of a measure with its bound. */
    public enum Comparison {
        LESS("<"),
        AT_MOST("<="),
        MORE(">"),
        AT_LEAST(">="),
        EQUAL("="),
        OTHER("!=");

        private final String sign;

        Comparison(String sign) {
            this.sign = sign;
        }

        /** Returns the comparison that is written like this; {@code ==} is the same as {@code =}. */
        public static Comparison of(String written) {
            return Arrays.stream(values())
                    .filter(each -> each.sign.equals(written.replace("==", "=")))
                    .findFirst()
                    .orElseThrow();
        }

        public String sign() {
            return sign;
        }

        /** True if the value satisfies the bound. */
        public boolean holds(double value, double bound) {
            return switch (this) {
                case LESS -> value < bound;
                case AT_MOST -> value <= bound;
                case MORE -> value > bound;
                case AT_LEAST -> value >= bound;
                case EQUAL -> value == bound;
                case OTHER -> value != bound;
            };
        }
    }

    /** Returns the bound of an expectation, on the service that decided it; empty for a check. */
    public static Optional<Bound> of(Expectation expectation, VariantRecord variant) {
        return Optional.ofNullable(expectation.grounds())
                .filter(grounds -> grounds.bound() != null)
                .flatMap(grounds -> on(grounds.measure(), grounds.bound(), variant));
    }

    /** Returns the bound of the variant's expectation with this text; empty if it has none, or that is a check. */
    public static Optional<Bound> of(String condition, VariantRecord variant) {
        return variant.expectations().stream()
                .filter(each -> each.text().equals(condition))
                .findFirst()
                .flatMap(each -> of(each, variant));
    }

    /** Returns the bounds among the conditions of a search; none for another run. */
    public static List<Bound> ofSearch(RunRecord run) {
        return Stream.ofNullable(run.search())
                .flatMap(search -> search.bounds().stream())
                .flatMap(stated -> run.variants().stream()
                        .flatMap(variant -> on(stated.measure(), stated, variant).stream())
                        .limit(1))
                .toList();
    }

    private static Optional<Bound> on(String name, StatedBound stated, VariantRecord variant) {
        return Variants.summary(variant, name)
                .map(MeasureSummary::measure)
                .or(() -> Measures.named(name))
                .map(measure -> new Bound(measure, Comparison.of(stated.sign()), stated.limit(), false));
    }

    /** Returns what the record keeps of it. */
    public StatedBound stated() {
        return new StatedBound(unnamed ? measure.plainName() : measure.name(), comparison.sign(), value);
    }

    /** Returns true if a value satisfies it. */
    public boolean isMetBy(double measured) {
        return comparison.holds(measured, value);
    }

    /** Returns true if a large enough value breaks it. */
    public boolean isUpper() {
        return comparison == Comparison.LESS || comparison == Comparison.AT_MOST || comparison == Comparison.EQUAL;
    }

    /** Returns true for {@code =} and {@code !=}. */
    public boolean isOfEquality() {
        return comparison == Comparison.EQUAL || comparison == Comparison.OTHER;
    }

    /**
     * Returns true if it asks the system to be good enough, as {@code errors < 1%} and {@code goodput > 50/s} do. Others,
     * such as {@code errors > 30%} and {@code recovered = 0}, show how bad it gets.
     */
    public boolean isDemand() {
        return measure.better() == Measure.Better.HIGHER ? !isMetBy(0) : isUpper();
    }

    /**
     * Returns true if it applies to every service, queue or workload that has the measure. That is so for a demand without
     * a name. A rate, or an exact value such as {@code deadLetters = 1}, makes sense for only one of them.
     */
    public boolean coversAll() {
        boolean exact = comparison == Comparison.EQUAL
                && value != 0
                && value != measure.unit().most();
        return unnamed
                && measure.traits().ownable()
                && isDemand()
                && measure.unit() != Measure.Unit.PER_SECOND
                && !exact;
    }

    /**
     * Returns this bound, and the same for each other service that it covers.
     *
     * @param measured names of measures that have a value
     */
    public List<Bound> covered(Collection<String> measured, MeasureCatalogue catalogue) {
        if (!coversAll()) {
            return List.of(this);
        }
        // A service that loses every request has no latency, but it has losses.
        List<String> signs = List.of(measure.name(), measure.traits().leavesOut());
        Stream<Bound> others = measured.stream()
                .filter(name -> signs.stream().anyMatch(sign -> name.endsWith("." + sign)))
                .flatMap(name -> catalogue.named(name).stream())
                .filter(own -> signs.contains(own.plainName()))
                .filter(own -> !QueueMeasures.isCountedElsewhere(own, measured::contains))
                .map(Measure::owner)
                .filter(owner -> !owner.isEmpty())
                .distinct()
                .flatMap(owner -> catalogue.named(owner + "." + measure.name()).stream())
                .map(own -> new Bound(own, comparison, value, true));
        return Stream.concat(Stream.of(this), others).toList();
    }
}
