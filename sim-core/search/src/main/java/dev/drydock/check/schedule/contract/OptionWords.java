package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Transcript;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.text.TimeText;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** A protocol's options as a script's {@code group} line has them. */
public final class OptionWords {
    private static final List<Class<?>> TYPES =
            List.of(boolean.class, int.class, long.class, double.class, String.class, Duration.class, TimeRange.class);

    private OptionWords() {}

    /** Returns a word such as {@code preVote=false} for each option that differs from its default. */
    public static List<String> changed(Record defaults, Record options) {
        return changed(defaults, options, OptionWords::plain);
    }

    /**
     * Returns a word for each option that differs from its default.
     *
     * @param others writes, without spaces, a value that has a unit, or a type that the contract does not allow
     */
    public static List<String> changed(
            Record defaults, Record options, BiFunction<RecordComponent, Object, String> others) {
        RecordComponent[] components = options.getClass().getRecordComponents();
        Object[] usual = Records.values(defaults);
        Object[] values = Records.values(options);
        return IntStream.range(0, values.length)
                .filter(place -> !Objects.equals(usual[place], values[place]))
                .mapToObj(
                        place -> Bounds.name(components[place]) + "=" + text(components[place], values[place], others))
                .toList();
    }

    private static String text(
            RecordComponent option, Object value, BiFunction<RecordComponent, Object, String> others) {
        About about = option.getAnnotation(About.class);
        boolean hasUnit = about != null && about.unit() != About.Unit.NONE;
        return hasUnit || !isAllowed(option.getType()) ? others.apply(option, value) : plain(option, value);
    }

    /** Whether the contract allows options of a type. */
    static boolean isAllowed(Class<?> type) {
        return TYPES.contains(type) || type.isEnum();
    }

    private static String plain(RecordComponent option, Object value) {
        return switch (value) {
            case Duration time -> TimeText.wholeArgument(time.toNanos());
            case Long nanos when option.getName().endsWith("Nanos") -> TimeText.wholeArgument(nanos);
            case TimeRange(long min, long max) ->
                TimeText.wholeArgument(min) + (min == max ? "" : ".." + TimeText.wholeArgument(max));
            case Enum<?> constant -> Transcript.word(constant.name());
            case Double number
            when Double.isFinite(number) -> BigDecimal.valueOf(number).toPlainString();
            // A space would end the word.
            case String text ->
                '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace(" ", "\\x20") + '"';
            case null, default -> String.valueOf(value);
        };
    }
}
