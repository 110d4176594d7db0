package dev.drydock.protocol;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes an option in one sentence for users. Placed on the record component that holds the option; the key in
 * scenario files, its default and its JSON Schema are derived from it. On a type, it describes one of several kinds of
 * value, such as one kind of retry budget.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface About {
    String value();

    /**
     * The {@link #key} of a component whose value is below the key of the kind that its record includes: the servers in
     * <code>{ at: 20s, pause: s3 }</code>, which are a component of the fault and not of a pause.
     */
    String KIND = "(kind)";

    /** The key in scenario files. Defaults to the component's name without a trailing {@code Nanos}. */
    String key() default "";

    /**
     * The default, written as in a scenario file. If empty, it is taken from the record's constant {@code DEFAULTS}.
     */
    String byDefault() default "";

    /** An example value, for options that have no default. */
    String example() default "";

    /** The unit in which a number is written. */
    Unit unit() default Unit.NONE;

    /** Units of numbers. Components whose names end in {@code Nanos} are durations and need none. */
    enum Unit {
        NONE,
        /** A fraction, from 0 to 1 unless a {@link Range} says otherwise; written as a percentage. */
        SHARE,
        /** A share that may exceed the whole, as an overload does; written in percent. */
        LOAD,
        PER_SECOND,
        BYTES,
        BITS_PER_SECOND,
        BYTES_PER_SECOND,
        /** A duration in nanoseconds whose component's name does not end in {@code Nanos}. */
        NANOS,
        /** A duration in nanoseconds that may be negative. */
        SIGNED_NANOS,
        /** Parts per million. */
        PPM,
        /** Thousandths of a core; written in cores. */
        MILLICORES
    }
}
