package dev.drydock.record;

import java.util.Optional;

/** Checks the values that plug-ins give for their measures. Not public API. */
public final class MeasureRange {
    private MeasureRange() {}

    /** Returns the rule that a value breaks, such as {@code the measure hits must be from 0 to 1}; empty if it is valid. */
    public static Optional<String> violation(String name, Measure.Unit unit, double value) {
        if (value >= 0 && value <= unit.most() && Double.isFinite(value)) {
            return Optional.empty();
        }
        return Optional.of("the measure " + name + " must be "
                + (unit == Measure.Unit.SHARE ? "from 0 to 1" : "finite and at least 0"));
    }
}
