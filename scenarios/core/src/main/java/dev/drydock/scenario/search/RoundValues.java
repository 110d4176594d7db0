package dev.drydock.scenario.search;

import dev.drydock.record.Amount;
import dev.drydock.record.SearchRecord.Side;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Round values of a key, for a search that wants one good value and not the exact boundary. */
public final class RoundValues {
    /** A value may be off by this share to be round. */
    private static final double TOLERANCE = 0.21;

    /** The search ends when a good and a bad value differ by no more than this share of the smaller. */
    private static final double RESOLUTION = 0.7;

    private static final List<Scale> TIMES =
            Stream.of("s", "ms", "us").map(unit -> new Scale(unit, false)).toList();

    private final Scale scale;
    private final Amount start;

    /**
     * @param start the key's value, above 0
     * @param whole true if the key takes no fractions
     */
    public RoundValues(String start, boolean whole) {
        this.scale = new Scale(Scale.unitOf(start), whole);
        this.start = Amount.parse(start).orElseThrow();
    }

    /** Returns a value near a multiple of the start. A whole number stays above 0, and a share does not cross 100 %. */
    public String times(double factor) {
        double exact = scale.number(start).doubleValue() * factor;
        if (start.kind() == Amount.Kind.SHARE && start.value() < 1) {
            exact = Math.min(exact, 1 / scale.size());
        }
        return text(Scale.near(scale.whole() ? Math.max(1, Math.rint(exact)) : exact, TOLERANCE * exact));
    }

    /** Searches from a good value back towards the start, and returns the good values, the nearest to the start first. */
    public List<String> nearest(String good, Predicate<String> isGood) {
        BigDecimal from = scale.number(start);
        Bisection bisection =
                new Bisection(scale, value -> Look.of(isGood.test(text(value)) ? Side.MEETS : Side.BREAKS, ""));
        bisection.roughly(from, scale.number(Amount.parse(good).orElseThrow()), RESOLUTION);
        return bisection.points().entrySet().stream()
                .filter(point -> point.getValue().side() == Side.MEETS)
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(value -> value.subtract(from).abs()))
                .map(this::text)
                .toList();
    }

    private String text(BigDecimal number) {
        if (start.kind() != Amount.Kind.NANOSECONDS) {
            return scale.text(number);
        }
        Amount time = Amount.parse(scale.text(number)).orElseThrow();
        Scale fitting = TIMES.stream()
                .filter(unit -> unit.size() <= time.value())
                .findFirst()
                .orElse(scale);
        return fitting.text(fitting.number(time));
    }
}
