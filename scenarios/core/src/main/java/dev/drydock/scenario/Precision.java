package dev.drydock.scenario;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.scenario.text.MeasureSynonyms;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The required precision of some measures: trials are added until half the width of the confidence interval of each
 * mean, relative to the mean, is at most its bound in every variant.
 *
 * @param bounds maximum relative half width by measure, above 0; empty if the number of trials is fixed
 * @param maxTrials of each variant; no trials are added beyond it
 */
public record Precision(Map<String, Double> bounds, int maxTrials) {
    /** A fixed number of trials. */
    public static final Precision NONE = new Precision(Map.of(), 1_000);

    public Precision {
        bounds = Collections.unmodifiableMap(new LinkedHashMap<>(bounds));
        bounds.forEach((name, bound) -> {
            if (!(bound > 0)) {
                throw new IllegalArgumentException("the precision of " + name + " must be above 0, such as 2%");
            }
        });
    }

    /**
     * Returns this precision.
     *
     * @throws IllegalArgumentException if it names a measure that the catalogue lacks
     */
    public Precision checked(MeasureCatalogue measures) {
        for (String name : bounds.keySet()) {
            if (measures.meant(name).isEmpty()) {
                throw new IllegalArgumentException(MeasureSynonyms.unknown(
                        name, measures.all().stream().map(Measure::name).toList()));
            }
        }
        return this;
    }

    /** True if a precision is set for at least one measure. */
    public boolean isAsked() {
        return !bounds.isEmpty();
    }
}
