package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.verdict.Bound;

/** Puts a bound into words. */
public final class WrittenBound {
    private WrittenBound() {}

    /** States a bound in words, such as {@code less than 400 ms}. */
    public static String words(Bound bound) {
        Measure.Unit unit = bound.measure().unit();
        String limit = unit == Measure.Unit.NANOSECONDS
                ? Quantities.plainTime(Math.round(bound.value()))
                : Quantities.format(bound.value(), unit).replaceFirst("(\\.\\d*[1-9])0+\\b", "$1");
        return switch (bound.comparison()) {
            case LESS -> "less than " + limit;
            case AT_MOST -> "at most " + limit;
            case MORE -> "more than " + limit;
            case AT_LEAST -> "at least " + limit;
            case OTHER -> "anything but " + limit;
            case EQUAL -> limit;
        };
    }
}
