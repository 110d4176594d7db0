package dev.drydock.protocol;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The valid values of a numeric option; durations are in nanoseconds. The constructor of the option's record enforces
 * the range with {@link Bounds#check}; scenario files and their JSON Schema use it too.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Range {
    double min() default Double.NEGATIVE_INFINITY;

    double max() default Double.POSITIVE_INFINITY;

    /** An exclusive lower bound, instead of {@link #min}. */
    double above() default Double.NEGATIVE_INFINITY;

    /** An exclusive upper bound, instead of {@link #max}. */
    double below() default Double.POSITIVE_INFINITY;
}
