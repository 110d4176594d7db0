package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Variants;
import java.util.Map;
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

    private static final Map<Measure.Unit, Map<String, Double>> UNITS = Map.of(
            Measure.Unit.NANOSECONDS,
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "min", 60e9, "h", 3600e9),
            Measure.Unit.BYTES,
            Map.of("B", 1.0, "KB", 1e3, "MB", 1e6, "GB", 1e9, "KiB", 0x1p10, "MiB", 0x1p20, "GiB", 0x1p30),
            Measure.Unit.PER_SECOND,
            Map.of("", 1.0, "/s", 1.0),
            Measure.Unit.COUNT,
            Map.of("", 1.0),
            Measure.Unit.SHARE,
            Map.of("", 1.0, "%", 0.01));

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
                        measure -> Optional.ofNullable(UNITS.get(measure.unit()).get(unit))
                                .map(factor -> new Bound(measure, sign, number * factor)));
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
