package dev.drydock.lab.wire;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Takes the records of one class apart, and puts them together. It looks up their components only once. */
final class RecordShape {
    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return new RecordShape(type);
        }
    };

    private final Method[] accessors;
    private final Type[] types;
    private final Constructor<?> constructor;

    private RecordShape(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        accessors = new Method[components.length];
        types = new Type[components.length];
        Class<?>[] parameters = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            accessors[i] = components[i].getAccessor();
            types[i] = components[i].getGenericType();
            parameters[i] = components[i].getType();
        }
        try {
            constructor = type.getDeclaredConstructor(parameters);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static RecordShape of(Class<?> type) {
        if (!type.isRecord()) {
            throw new IllegalStateException("TrialWire needs a case for " + type.getName() + ", which is not a record");
        }
        return SHAPES.get(type);
    }

    /** Passes on the declared type and the value of each component, in order. */
    void write(Object record, BiConsumer<Type, Object> writer) {
        try {
            for (int i = 0; i < types.length; i++) {
                writer.accept(types[i], accessors[i].invoke(record));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Creates a record from a value for each declared type, in order. */
    Object read(Function<Type, Object> reader) {
        Object[] values = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            values[i] = reader.apply(types[i]);
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
