package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.UnitTable;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Variants;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bound in an expectation such as {@code p99(write) < 400ms}.
 *
 * @param sign the comparison
 * @param value in the unit of the measure
 */
public record Bound(Measure measure, String sign, double value) {
    /** Its groups are the figure and the kind of operation, or the name; the sign, the number, the unit. */
    private static final Pattern EXPECTATION = Pattern.compile(
            "(?:(\\w+)\\(([\\w.-]+)\\)|([\\w.-]+))\\s*(<=|>=|!=|==?|<|>)\\s*" + "(\\d+(?:\\.\\d+)?)\\s*([a-zA-Zµ%/]*)");

    /** Reads the bound from an expectation; empty if it has none, or one that is written in an unusual way. */
    public static Optional<Bound> of(String expectation, VariantRecord variant) {
        Matcher parts = EXPECTATION.matcher(expectation);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = parts.group(1) == null ? parts.group(3) : parts.group(2) + "." + parts.group(1);
        String sign = parts.group(4).replace("==", "=");
        double number = Double.parseDouble(parts.group(5));
        String unit = parts.group(6);
        return Variants.summary(variant, name)
                .map(MeasureSummary::measure)
                .or(() -> Measures.named(name))
                .flatMap(
                        measure -> size(unit, measure.unit()).map(factor -> new Bound(measure, sign, number * factor)));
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

    /** Returns true if a value satisfies it. */
    public boolean isMetBy(double mean) {
        return sign.equals("!=")
                ? mean != value
                : mean == value ? sign.endsWith("=") : sign.startsWith(mean < value ? "<" : ">");
    }

    /** States the bound in words, such as {@code less than 400 ms}. */
    public String words() {
        String limit = measure.unit() == Measure.Unit.NANOSECONDS
                ? Quantities.plainTime(Math.round(value))
                : Quantities.format(value, measure.unit());
        return switch (sign) {
            case "<" -> "less than " + limit;
            case "<=" -> "at most " + limit;
            case ">" -> "more than " + limit;
            case ">=" -> "at least " + limit;
            case "!=" -> "anything but " + limit;
            default -> limit;
        };
    }
}
