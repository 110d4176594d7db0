package dev.drydock.lab.controls;

import dev.drydock.record.Amount;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.search.RoundValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The positions of a slider: round values in the unit of the written one. */
final class Steps {
    static final List<String> FLAGS = List.of("false", "true");
    private static final List<Double> WIDE = List.of(0.1, 0.25, 0.5, 0.75, 1.5, 2.0, 4.0, 10.0);
    private static final List<Double> NARROW = List.of(0.25, 0.4, 0.6, 0.8, 1.2, 1.4, 1.7, 2.0);

    private Steps() {}

    /**
     * Returns the written values and others around the last, ascending; none unless all are flags, amounts or ranges of times.
     *
     * @param wide true for a tenth to ten times the value, false for a quarter to twice
     * @param fractions true if a number without a unit need not be whole
     */
    static List<String> around(List<String> written, boolean wide, boolean fractions) {
        if (FLAGS.containsAll(written)) {
            return FLAGS;
        }
        Map<Double, String> steps = new TreeMap<>();
        String centre = "";
        for (String value : written) {
            Optional<Amount> amount = Amount.parse(ends(value)[0]);
            if (amount.isEmpty() || (value.contains("..") && amount.get().kind() != Amount.Kind.NANOSECONDS)) {
                return List.of();
            }
            steps.put(amount.get().value(), value);
            centre = amount.get().value() > 0 ? value : centre;
        }
        if (centre.isEmpty()) {
            return List.of();
        }
        String[] ends = ends(centre);
        RoundValues round = new RoundValues(ends[0], !fractions && ends[0].matches("\\d+"));
        for (double factor : wide ? WIDE : NARROW) {
            String lower = round.times(factor);
            long upper = Math.round(number(lower) * number(ends[ends.length - 1]) / number(ends[0]) / 1_000);
            steps.putIfAbsent(
                    number(lower), ends.length == 1 ? lower : lower + ".." + Quantity.DURATION.print(1_000 * upper));
        }
        return List.copyOf(steps.values());
    }

    private static String[] ends(String value) {
        return value.split("\\.\\.", -1);
    }

    private static double number(String text) {
        return Amount.parse(text).map(Amount::value).orElse(0.0);
    }
}
