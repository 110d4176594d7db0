package dev.drydock.check.explore;

import dev.drydock.protocol.NodeId;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * What a mutable object holds at one moment, as a value. It is read field by field, so that a law needs neither {@code
 * equals} nor a way to copy it. Transient fields are caches, and are left out.
 */
final class Contents {

    /** Reports a part that cannot be read. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;

        Unreadable(String what) {
            super(what, null, false, false);
        }
    }

    /** Deeper structures would overflow the stack. */
    private static final int MAX_DEPTH = 500;

    private static final ClassValue<Boolean> IS_VALUE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isValue(type);
        }
    };

    /** Null for a class that does not let its fields be read. */
    private static final ClassValue<Field[]> FIELDS = new ClassValue<>() {
        @Override
        protected Field[] computeValue(Class<?> type) {
            return fields(type, false);
        }
    };

    private final Object[] parts;
    private final int hash;

    private Contents(List<Object> parts) {
        this.parts = parts.toArray();
        this.hash = Arrays.hashCode(this.parts);
    }

    static Contents of(Object object) throws Unreadable {
        return of(object, mutable -> {});
    }

    /** Also reports every object in it that could change. */
    static Contents of(Object object, Consumer<Object> mutable) throws Unreadable {
        return new Reader(mutable).whole(object);
    }

    /** Returns the static or the other fields of a class, without transient ones; null if they cannot be read. */
    static Field[] fields(Class<?> type, boolean statics) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                if (Modifier.isStatic(modifiers) == statics && !Modifier.isTransient(modifiers)) {
                    if (!field.trySetAccessible()) {
                        return null;
                    }
                    fields.add(field);
                }
            }
        }
        return fields.toArray(Field[]::new);
    }

    static Object get(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Whether objects of a class never change, and {@code equals} compares them. That holds for Drydock's own with it. */
    private static boolean isValue(Class<?> type) {
        String name = type.getName();
        if (name.startsWith("dev.drydock.") && !type.isRecord()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals("equals")) {
                    return true;
                }
            }
        }
        return Enum.class.isAssignableFrom(type)
                || type == NodeId.class
                || name.matches("java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double|Class)"
                        + "|java\\.(math|time)\\.\\w+|java\\.util\\.(UUID|Optional(Int|Long|Double))");
    }

    private static final class Reader {
        private final Consumer<Object> mutable;
        private final List<Object> path = new ArrayList<>();
        private List<Object> parts = new ArrayList<>();

        Reader(Consumer<Object> mutable) {
            this.mutable = mutable;
        }

        Contents whole(Object object) throws Unreadable {
            List<Object> outer = parts;
            parts = new ArrayList<>();
            read(object);
            Contents contents = new Contents(parts);
            parts = outer;
            return contents;
        }

        @SuppressWarnings("ReferenceEquality") // A cycle leads back to the very object.
        private void read(Object object) throws Unreadable {
            if (object == null || IS_VALUE.get(object.getClass())) {
                parts.add(object);
                return;
            }
            for (int place = path.size() - 1; place >= 0; place--) {
                if (path.get(place) == object) {
                    parts.add(Reader.class);
                    parts.add(place);
                    return;
                }
            }
            if (path.size() == MAX_DEPTH) {
                throw new Unreadable("objects that are nested more than " + MAX_DEPTH + " deep");
            }
            path.add(object);
            if (object.getClass().isArray()) {
                mutable.accept(object);
                array(object);
            } else if (FIELDS.get(object.getClass()) != null
                    && !object.getClass().getName().startsWith("java.")) {
                fields(object);
            } else {
                library(object);
            }
            path.removeLast();
        }

        private void fields(Object object) throws Unreadable {
            parts.add(object.getClass());
            for (Field field : FIELDS.get(object.getClass())) {
                if (!Modifier.isFinal(field.getModifiers())) {
                    mutable.accept(object);
                }
                read(get(field, object));
            }
        }

        /** Leaves out the unused end, which is most of many arrays. */
        private void array(Object array) throws Unreadable {
            int used = Array.getLength(array);
            parts.add(array.getClass());
            parts.add(used);
            if (array instanceof Object[] objects) {
                while (used > 0 && objects[used - 1] == null) {
                    used--;
                }
            } else if (array instanceof long[] numbers) {
                while (used > 0 && numbers[used - 1] == 0) {
                    used--;
                }
            }
            parts.add(used);
            for (int place = 0; place < used; place++) {
                read(Array.get(array, place));
            }
        }

        /** Reads an object of Java's library through its methods. */
        private void library(Object object) throws Unreadable {
            switch (object) {
                case Optional<?> optional -> {
                    parts.add(Optional.class);
                    read(optional.orElse(null));
                    return;
                }
                case Comparator<?> order
                when order.getClass().getName().startsWith("java.") -> {
                    parts.add(order.getClass());
                    return;
                }
                case Map<?, ?> map ->
                    elements(map.entrySet(), map instanceof SequencedMap<?, ?> || hasOrder(map.keySet()));
                case Collection<?> all -> elements(all, !(all instanceof Set<?> set) || hasOrder(set));
                case Map.Entry<?, ?> entry -> {
                    read(entry.getKey());
                    read(entry.getValue());
                }
                case BitSet bits -> parts.add(bits.clone());
                case AtomicReference<?> reference -> read(reference.get());
                case CharSequence text -> parts.add(text.toString());
                case Number number -> parts.add(number.toString());
                case AtomicBoolean flag -> parts.add(flag.get());
                default -> {
                    if (object.getClass() != Object.class) {
                        throw new Unreadable("a " + object.getClass().getName());
                    }
                }
            }
            mutable.accept(object);
        }

        /** An unmodifiable view shows the order of its set only in its spliterator. */
        private static boolean hasOrder(Set<?> set) {
            return set.size() < 2
                    || set instanceof SequencedSet<?>
                    || set.spliterator().hasCharacteristics(Spliterator.ORDERED);
        }

        private void elements(Collection<?> all, boolean ordered) throws Unreadable {
            parts.add(Collection.class);
            parts.add(all.size());
            Set<Contents> unordered = new HashSet<>();
            for (Object element : all) {
                if (ordered) {
                    read(element);
                } else {
                    unordered.add(whole(element));
                }
            }
            if (!unordered.isEmpty()) {
                parts.add(unordered);
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Contents contents && hash == contents.hash && Arrays.equals(parts, contents.parts);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
