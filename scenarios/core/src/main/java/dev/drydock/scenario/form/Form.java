package dev.drydock.scenario.form;

import dev.drydock.scenario.text.YamlValue;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The form of a value in a scenario file.
 *
 * @param <T> the type of the values read; immutable, with {@code equals}
 */
public interface Form<T> {

    /** Reads the value; empty when it is wrong, in which case the errors are noted in the document. */
    Optional<T> read(YamlValue value);

    /** Converts the value to a tree of maps, lists, texts, numbers and booleans that reads back to an equal value. */
    Object print(T value);

    /**
     * Returns the JSON Schema (draft 7) of the form; parts shared with other forms are put into {@code definitions}.
     */
    Map<String, Object> schema(SchemaDefinitions definitions);

    /** Describes the expected value, for messages: {@code a duration such as 150ms}. */
    String expected();

    /** True if a key without a value is valid: a map in which every key is optional. */
    default boolean acceptsNothing() {
        return false;
    }

    /**
     * The same form for another type. {@code to} may throw an IllegalArgumentException, whose message is shown to the
     * user.
     */
    default <U> Form<U> as(Function<? super T, ? extends U> to, Function<? super U, ? extends T> from) {
        return new Mapped<>(this, to, from);
    }

    /** A form whose values are converted by a pair of functions. */
    record Mapped<T, U>(Form<T> form, Function<? super T, ? extends U> to, Function<? super U, ? extends T> from)
            implements Form<U> {
        @Override
        public Optional<U> read(YamlValue value) {
            Optional<T> read = form.read(value);
            try {
                return read.map(to);
            } catch (IllegalArgumentException e) {
                return value.mistake(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public Object print(U value) {
            return form.print(from.apply(value));
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            return form.schema(definitions);
        }

        @Override
        public String expected() {
            return form.expected();
        }

        @Override
        public boolean acceptsNothing() {
            return form.acceptsNothing();
        }
    }
}
