package dev.drydock.scenario.form;

import dev.drydock.protocol.KeyRole;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A key of a map.
 *
 * @param <R> the type of the value that the map is read into
 * @param <T> the type of the key's own value
 * @param name the key as written in files
 * @param presence whether the key can be left out
 * @param whenAbsent its default; empty for keys that are required or optional
 * @param about one sentence for users
 * @param example an example value, as YAML on one line
 * @param part extracts this key's value from the value of the whole map; the inverse of reading
 * @param role that which a plug-in declares for its option
 */
public record Key<R, T>(
        String name,
        Form<T> form,
        Presence presence,
        Optional<T> whenAbsent,
        String about,
        String example,
        Function<R, Optional<T>> part,
        Optional<KeyRole> role) {
    /** Creates a key that declares no role. */
    public Key(
            String name,
            Form<T> form,
            Presence presence,
            Optional<T> whenAbsent,
            String about,
            String example,
            Function<R, Optional<T>> part) {
        this(name, form, presence, whenAbsent, about, example, part, Optional.empty());
    }

    Key<R, T> withRole(KeyRole declared) {
        return new Key<>(name, form, presence, whenAbsent, about, example, part, Optional.of(declared));
    }

    /** Returns the form of its values; a {@linkplain DeferredForm deferred} one is built now. */
    @Override
    public Form<T> form() {
        return DeferredForm.built(form);
    }

    /** Returns the key as one of a larger value, of which not every one has the part that it describes. */
    <W> Key<W, T> within(Function<W, Optional<R>> inner) {
        return new Key<>(
                name,
                form,
                presence,
                whenAbsent,
                about,
                example,
                whole -> inner.apply(whole).flatMap(part),
                role);
    }

    @SuppressWarnings("unchecked") // Both forms are of the key's values.
    Key<R, T> with(Form<?> other) {
        return new Key<>(name, (Form<T>) other, presence, whenAbsent, about, example, part, role);
    }

    /** Returns the key with another default or, if its value is a map, with other defaults of some keys in that. */
    @SuppressWarnings("unchecked") // The caller knows the type of the key's values.
    Key<R, T> defaulting(Object value) {
        if (value instanceof Map<?, ?> defaults && form() instanceof RecordForm<T> map) {
            RecordForm<T> other = map.defaulting(defaults);
            return new Key<>(
                    name, other, presence, whenAbsent.map(any -> other.byDefault()), about, example, part, role);
        }
        return new Key<>(name, form, presence, Optional.of((T) value), about, example, part, role);
    }

    /** Whether a key can be left out. */
    public enum Presence {
        /** Leaving it out is an error. */
        REQUIRED,
        /** Leaving it out selects the default. */
        DEFAULTED,
        /** Leaving it out switches the feature off. */
        OPTIONAL
    }
}
