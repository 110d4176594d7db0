package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.UnitTable;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Variants;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the bound in the text of an expectation, such as {@code p99(write) < 400ms}, and puts it into words. */
public final class WrittenBound {
    /** Its groups are the figure and the kind of operation, or the name; the sign, the number, the unit. */
    private static final Pattern EXPECTATION = Pattern.compile(
            "(?:(\\w+)\\(([\\w.-]+)\\)|([\\w.-]+))\\s*(<=|>=|!=|==?|<|>)\\s*" + "(\\d+(?:\\.\\d+)?)\\s*([a-zA-Zµ%/]*)");

    private WrittenBound() {}

    /**
     * Reads the bound from an expectation; empty if it has none, or one that is written in an unusual way. If it covers
     * several services, the result is about the one that decided.
     */
    public static Optional<Bound> of(String expectation, VariantRecord variant) {
        Matcher parts = EXPECTATION.matcher(expectation);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String written = parts.group(1) == null ? parts.group(3) : parts.group(2) + "." + parts.group(1);
        String name = variant.expectations().stream()
                .filter(each -> each.text().equals(expectation) && each.grounds() != null)
                .map(each -> each.grounds().measure())
                .findFirst()
                .orElse(written);
        Bound.Comparison comparison = Bound.Comparison.of(parts.group(4));
        double number = Double.parseDouble(parts.group(5));
        String unit = parts.group(6);
        return Variants.summary(variant, name)
                .map(MeasureSummary::measure)
                .or(() -> Measures.named(name))
                .flatMap(measure -> size(unit, measure.unit())
                        .map(factor -> new Bound(measure, comparison, number * factor, false)));
    }

    /** Returns the size of a unit; empty if such a measure cannot have it. A rate without a unit is per second. */
    private static Optional<Double> size(String written, Measure.Unit measured) {
        UnitTable kind = switch (measured) {
            case NANOSECONDS -> UnitTable.DURATION;
            case BYTES -> UnitTable.SIZE;
            case PER_SECOND -> written.isEmpty() ? UnitTable.NUMBER : UnitTable.RATE;
            case COUNT, SHARE -> UnitTable.NUMBER;
        };
        String unit = written.equals("min") ? "m" : written;
        return UnitTable.of(unit)
                .filter(found -> found == kind && (measured != Measure.Unit.COUNT || unit.isEmpty()))
                .map(found -> found.value(BigDecimal.ONE, unit));
    }

    /** States a bound in words, such as {@code less than 400 ms}. */
    public static String words(Bound bound) {
        Measure.Unit unit = bound.measure().unit();
        String limit = unit == Measure.Unit.NANOSECONDS
                ? Quantities.plainTime(Math.round(bound.value()))
                : Quantities.format(bound.value(), unit);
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
