package dev.drydock.record;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a part of what a command prints with {@code --json}: a record, a sealed type of records, or a component.
 * The output and its JSON Schema are both derived from it.
 *
 * <p>Each component is a key, in the order of the record, with or without this annotation. The key of an empty {@code
 * Optional} is left out.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Json {
    /** The description in the schema. */
    String value() default "";

    /**
     * On a component, its key if that is not its name. On a type, the name under which the schema defines it once; a
     * type without a name is described wherever it is used.
     */
    String name() default "";

    /**
     * On a sealed type, the key that tells its records apart. It comes first, and its value is the record's {@link
     * #name}, or else the name of its class in lower case with hyphens.
     */
    String tag() default "";

    /** Whether the key is left out if the value is null, false, or an empty text, list or map. */
    boolean omitEmpty() default false;

    /** Whether the value may be null. An empty {@code Optional} is then written as null. */
    boolean nullable() default false;

    /** False for a key that is always written, but that the output of earlier versions lacks. */
    boolean required() default true;

    /** Whether the keys of this record or map are written into the surrounding object. */
    boolean inline() default false;

    /** All values that this text or whole number can have; empty for any. */
    String[] oneOf() default {};

    /** How the constants of an enum are written. */
    Spelling spelling() default Spelling.LOWER_CASE;

    /** Ways to write the constant {@code NOT_CHECKED}. */
    enum Spelling {
        /** {@code not-checked} */
        LOWER_CASE,
        /** {@code NOT_CHECKED} */
        AS_DECLARED
    }
}
