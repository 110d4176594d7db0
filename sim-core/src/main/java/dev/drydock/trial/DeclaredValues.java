package dev.drydock.trial;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureRange;
import dev.drydock.sim.measure.Part;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Holds the part of a provider to the measures that the provider has declared. */
final class DeclaredValues {
    private DeclaredValues() {}

    /**
     * Adds the measures of a part.
     *
     * @throws InputException if it sets one that is not its own, or to a value that it cannot have
     */
    static void add(PartKind<?> kind, Part part, Map<String, Double> measures) {
        kind.measures().forEach(measure -> MeasureCatalogue.removeReplaced(measure, measures));
        Map<String, Double> after = new TreeMap<>(measures);
        part.measure(after);
        after.forEach((name, value) -> {
            if (value == null || !value.equals(measures.get(name))) {
                check(kind, name, value);
                measures.put(name, value);
            }
        });
    }

    private static void check(PartKind<?> kind, String name, Double value) {
        String who = "the part " + kind.key() + " (" + kind.getClass().getName() + ")";
        Optional<Measure> declared = kind.measures().stream()
                .filter(measure -> measure.name().equals(name)
                        || (measure.traits().ownable() && name.endsWith("." + measure.name())))
                .findFirst();
        if (declared.isEmpty()) {
            throw new InputException(
                    who + " may set only the measures that its provider declares in measures(), not " + name);
        }
        MeasureRange.violation(name, declared.get().unit(), value == null ? Double.NaN : value)
                .ifPresent(rule -> {
                    throw new InputException(rule + ", but " + who + " set it to " + value
                            + "; leave it out if there is nothing to measure");
                });
    }
}
