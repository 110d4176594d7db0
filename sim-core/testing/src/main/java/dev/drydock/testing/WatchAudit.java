package dev.drydock.testing;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Shows that a law misses nothing by watching only some parts of a state. If it is called for a step that it does not
 * watch, it must find no violation and remember the same as before.
 *
 * <p>Correct protocols break no law, so the audit also makes up steps. Each puts one component of the state, or of a
 * record in it, back to an earlier value.
 *
 * @param law its fields are its memory, except the transient ones. Records count as immutable
 * @param watches whether the law is called for a step from one state to another
 * @param stepped calls the law
 * @param <S> the state of one node
 */
public record WatchAudit<S>(Object law, BiPredicate<S, S> watches, BiFunction<S, S, Optional<String>> stepped) {

    /**
     * Calls the law for a step, whether it watches it or not, and returns its answer.
     *
     * @throws AssertionError if the law should have watched the step
     */
    public Optional<String> step(S before, S after) {
        if (watches.test(before, after)) {
            return stepped.apply(before, after);
        }
        requireNoEffect(before, after, "a step");
        return Optional.empty();
    }

    /**
     * Tries made-up steps that the law does not watch.
     *
     * @param now the state of the node that the law has seen last
     * @param earlier an earlier state of the same node
     * @throws AssertionError if the law should have watched one of them
     */
    @SuppressWarnings("unchecked") // a mixture has the class of the original
    public void probe(S now, S earlier) {
        for (Mixture mixture : mixtures("state", now, earlier)) {
            if (!watches.test(now, (S) mixture.value())) {
                requireNoEffect(now, (S) mixture.value(), "a change of " + mixture.path());
            }
        }
    }

    /** Returns a copy of what an object holds, as nested lists, which can be compared with a later copy. */
    public static Object memory(Object holder) {
        if (holder instanceof Map<?, ?> map) {
            return List.of(memory(map.keySet()), memory(map.values()));
        }
        if (holder instanceof Collection<?> all) {
            return all.stream().map(WatchAudit::memory).toList();
        }
        List<Object> parts = new ArrayList<>();
        if (holder != null && holder.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(holder); i++) {
                parts.add(memory(Array.get(holder, i)));
            }
            return parts;
        }
        if (holder == null || holder instanceof Record || holder instanceof Enum || !isOurs(holder.getClass())) {
            return holder;
        }
        for (Class<?> type = holder.getClass(); isOurs(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    parts.add(memory(read(field, holder)));
                }
            }
        }
        return parts;
    }

    private void requireNoEffect(S before, S after, String step) {
        Object remembered = memory(law);
        Optional<String> violation = stepped.apply(before, after);
        if (violation.isPresent() || !Objects.equals(memory(law), remembered)) {
            throw new AssertionError(law.getClass().getSimpleName() + " does not watch " + step + ", but "
                    + violation.map(sentence -> "finds: " + sentence).orElse("remembers it") + "\nbefore: " + before
                    + "\nafter: " + after);
        }
    }

    private record Mixture(String path, Object value) {}

    /** Returns the other value, and every copy of a record that has one component, at any depth, of the other. */
    private static List<Mixture> mixtures(String path, Object value, Object other) {
        if (Objects.equals(value, other)) {
            return List.of();
        }
        List<Mixture> mixtures = new ArrayList<>(List.of(new Mixture(path, other)));
        if (value instanceof Record && value.getClass().isInstance(other)) {
            try {
                addMixedComponents(path, value, other, mixtures);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot copy " + path, e);
            }
        }
        return mixtures;
    }

    private static void addMixedComponents(String path, Object value, Object other, List<Mixture> mixtures)
            throws ReflectiveOperationException {
        Class<?> type = value.getClass();
        RecordComponent[] components = type.getRecordComponents();
        Constructor<?> constructor = type.getDeclaredConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = read(type.getDeclaredField(components[i].getName()), value);
        }
        for (int i = 0; i < values.length; i++) {
            String name = components[i].getName();
            for (Mixture part : mixtures(path + "." + name, values[i], read(type.getDeclaredField(name), other))) {
                Object[] mixed = values.clone();
                mixed[i] = part.value();
                create(constructor, mixed).ifPresent(copy -> mixtures.add(new Mixture(part.path(), copy)));
            }
        }
    }

    /** Returns a new record; empty if it refuses these components. */
    private static Optional<Object> create(Constructor<?> constructor, Object[] components)
            throws ReflectiveOperationException {
        try {
            return Optional.of(constructor.newInstance(components));
        } catch (InvocationTargetException refused) {
            return Optional.empty();
        }
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.drydock.");
    }

    private static Object read(Field field, Object holder) {
        try {
            field.setAccessible(true);
            return field.get(holder);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
