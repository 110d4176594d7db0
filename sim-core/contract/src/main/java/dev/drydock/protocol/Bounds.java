package dev.drydock.protocol;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/**
 * A range of numbers.
 *
 * @param open whether {@code least} itself is excluded
 * @param openAbove whether {@code most} itself is excluded
 */
public record Bounds(double least, boolean open, double most, boolean openAbove) {
    public static final Bounds NONE = atLeast(Double.NEGATIVE_INFINITY);

    /** Ranges of each record's components, cached because reading annotations is slow. */
    private static final ClassValue<List<Bounds>> OF_COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Bounds> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).map(Bounds::of).toList();
        }
    };

    public static Bounds atLeast(double least) {
        return new Bounds(least, false, Double.POSITIVE_INFINITY, false);
    }

    /** Returns the range declared by a component's annotations. */
    public static Bounds of(RecordComponent component) {
        About about = component.getAnnotation(About.class);
        boolean share = about != null && about.unit() == About.Unit.SHARE;
        Range range = component.getAnnotation(Range.class);
        if (range == null) {
            return share ? new Bounds(0, false, 1, false) : NONE;
        }
        boolean open = range.above() > range.min();
        boolean openAbove = range.below() < range.max();
        double least = open ? range.above() : range.min();
        double most = openAbove ? range.below() : range.max();
        return new Bounds(share ? Math.max(0, least) : least, open, share && most > 1e300 ? 1 : most, openAbove);
    }

    /**
     * Checks a record's values, and the elements of lists, against the ranges of its components.
     *
     * @param parts the values of all components, in order
     * @throws InputException if a value is out of range
     */
    public static void check(Class<? extends Record> type, Object... parts) {
        List<Bounds> all = OF_COMPONENTS.get(type);
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] instanceof List<?> elements) {
                for (Object each : elements) {
                    all.get(i).check(type, i, each);
                }
            } else {
                all.get(i).check(type, i, parts[i]);
            }
        }
    }

    private void check(Class<? extends Record> type, int index, Object part) {
        OptionalDouble number = number(part);
        if (number.isPresent() && !contains(number.getAsDouble())) {
            RecordComponent component = type.getRecordComponents()[index];
            DoubleFunction<String> print = print(component);
            throw new InputException(
                    name(component) + " must be " + text(print) + ", not " + print.apply(number.getAsDouble()));
        }
    }

    /** The name of a component in scenario files: its key, or its name without {@code Nanos} at the end. */
    public static String name(RecordComponent component) {
        About about = component.getAnnotation(About.class);
        if (about != null && !about.key().isEmpty()) {
            return about.key();
        }
        String name = component.getName();
        return name.endsWith("Nanos") ? name.substring(0, name.length() - "Nanos".length()) : name;
    }

    private static DoubleFunction<String> print(RecordComponent component) {
        About about = component.getAnnotation(About.class);
        if (about != null && (about.unit() == About.Unit.SHARE || about.unit() == About.Unit.LOAD)) {
            return share -> plain(share * 100) + "%";
        }
        if (about != null && about.unit() == About.Unit.PER_SECOND) {
            return rate -> plain(rate) + "/s";
        }
        boolean time =
                component.getType() == Duration.class || component.getName().endsWith("Nanos");
        return time ? nanos -> plain(nanos / 1e9) + "s" : Bounds::plain;
    }

    /** Returns a number as it is and a duration in nanoseconds; empty for any other value. */
    public static OptionalDouble number(Object value) {
        return switch (value) {
            case Number number -> OptionalDouble.of(number.doubleValue());
            case Duration time -> OptionalDouble.of((double) time.toNanos());
            case OptionalDouble optional -> optional;
            case OptionalLong optional ->
                optional.isPresent() ? OptionalDouble.of((double) optional.getAsLong()) : OptionalDouble.empty();
            case Optional<?> optional -> optional.map(Bounds::number).orElse(OptionalDouble.empty());
            default -> OptionalDouble.empty();
        };
    }

    /** Returns true if the number is in the range. NaN and infinity are only in an unlimited range. */
    public boolean contains(double number) {
        return equals(NONE)
                || (Double.isFinite(number)
                        && (open ? number > least : number >= least)
                        && (openAbove ? number < most : number <= most));
    }

    /** Describes the range for messages: {@code at least 1}, {@code between 0% and 100%}. */
    public String text(DoubleFunction<String> print) {
        String lower = (open ? "above " : "at least ") + print.apply(least);
        if (!Double.isFinite(most)) {
            return lower;
        }
        String upper = (openAbove ? "below " : "at most ") + print.apply(most);
        if (!Double.isFinite(least)) {
            return upper;
        }
        return open || openAbove
                ? lower + " and " + upper
                : "between " + print.apply(least) + " and " + print.apply(most);
    }

    private static String plain(double number) {
        return Double.isFinite(number)
                ? new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString()
                : Double.toString(number);
    }
}
