package dev.drydock.course.raft;

import dev.drydock.jvm.rewrite.RestorableCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * How to read the parts of an object of one class, and how to put them back into the same object.
 *
 * @param fields those that hold its first parts
 * @param reader returns a new array, or null if this object cannot be read
 */
record Shape(Kind kind, List<Field> fields, Function<Object, Object[]> reader, BiConsumer<Object, Object[]> writer) {
    /** In the order in which objects are restored. */
    enum Kind {
        /** Never changes, and has {@code equals}. */
        VALUE,
        /** Always has the same parts, though they may change. */
        FIXED,
        /** Refers to no other object; its parts are copies. */
        LEAF,
        /** Has its parts in fields or in an array. */
        PLAIN,
        /** May hash its parts, so it is restored after them. */
        COLLECTION,
        /** Has a comparator, which may read other collections. */
        SORTED,
        /** May show another collection, so it is restored last. */
        VIEW
    }

    private static final ClassValue<Shape> ALL = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            Class<?> base = type;
            for (; isStudents(base); base = base.getSuperclass()) {
                Arrays.stream(base.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .forEach(fields::add);
            }
            if (base == type) {
                return JavaShapes.of(type);
            }
            return base == Object.class || Modifier.isAbstract(base.getModifiers())
                    ? ofFields(fields)
                    : get(base).with(fields);
        }
    };

    Shape(Kind kind, Function<Object, Object[]> reader, BiConsumer<Object, Object[]> writer) {
        this(kind, List.of(), reader, writer);
    }

    static Shape ofClass(Class<?> type) {
        return ALL.get(type);
    }

    static Shape of(Object object) {
        return object == null || object instanceof Integer ? JavaShapes.VALUE : ALL.get(object.getClass());
    }

    /** Fields also lead to classes of the surrounding program: Maven and IDEs put their own in {@code System.out}. */
    private static boolean isStudents(Class<?> type) {
        return !type.isArray() && RestorableCode.isCopy(type);
    }

    /** The fields may be static. */
    static Shape ofFields(List<Field> list) {
        Field[] fields = list.toArray(Field[]::new);
        Field.setAccessible(fields, true);
        return new Shape(
                list.stream().allMatch(Shape::isFinal) ? Kind.FIXED : Kind.PLAIN,
                List.copyOf(list),
                owner -> read(fields, owner),
                (owner, parts) -> write(fields, owner, parts));
    }

    static String nameOf(Field field) {
        return field.getDeclaringClass().getName().replace('$', '.') + "." + field.getName();
    }

    static boolean isFinal(Field field) {
        return Modifier.isFinal(field.getModifiers());
    }

    private static Object[] read(Field[] fields, Object owner) {
        Object[] parts = new Object[fields.length];
        try {
            for (int place = 0; place < fields.length; place++) {
                parts[place] = fields[place].get(owner);
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        return parts;
    }

    private static void write(Field[] fields, Object owner, Object[] parts) {
        try {
            for (int place = 0; place < fields.length; place++) {
                if (!isFinal(fields[place])) {
                    fields[place].set(owner, parts[place]);
                }
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the shape of a subclass. Its fields are written twice, since an overridden {@code add} may use and change them. */
    private Shape with(List<Field> fields) {
        Shape own = ofFields(fields);
        return new Shape(
                kind.compareTo(Kind.PLAIN) > 0 ? kind : Kind.PLAIN,
                fields,
                object -> {
                    // The serialized form of a subclass does not end with the seed.
                    Object[] inherited = object instanceof Random ? null : reader.apply(object);
                    if (inherited == null) {
                        return null;
                    }
                    Object[] parts = Arrays.copyOf(own.reader.apply(object), fields.size() + inherited.length);
                    System.arraycopy(inherited, 0, parts, fields.size(), inherited.length);
                    return parts;
                },
                (object, parts) -> {
                    own.writer.accept(object, parts);
                    writer.accept(object, Arrays.copyOfRange(parts, fields.size(), parts.length));
                    own.writer.accept(object, parts);
                });
    }
}
