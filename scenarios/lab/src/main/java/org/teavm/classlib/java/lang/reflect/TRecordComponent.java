package org.teavm.classlib.java.lang.reflect;

import dev.drydock.lab.jdk.Annotated;
import dev.drydock.lab.jdk.Records;
import java.lang.annotation.Annotation;
import java.util.List;

/** A component of a record, as far as scenario files and JSON need it. */
public final class TRecordComponent {
    private final String[] row;
    private final TMethod accessor;

    private TRecordComponent(String[] row, TMethod accessor) {
        this.row = row;
        this.accessor = accessor;
    }

    /** Stand-in for the method of {@link Class}. */
    public static TRecordComponent[] getRecordComponents(Class<?> type) {
        List<String[]> rows = Records.components(type);
        TRecordComponent[] components = new TRecordComponent[rows.size()];
        for (int i = 0; i < components.length; i++) {
            components[i] = new TRecordComponent(rows.get(i), accessor(type, rows.get(i)[0]));
        }
        return components;
    }

    private static TMethod accessor(Class<?> type, String name) {
        try {
            return (TMethod) (Object) type.getDeclaredMethod(name);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type.getName() + "." + name + " cannot be called by its name", e);
        }
    }

    public String getName() {
        return row[0];
    }

    public Class<?> getType() {
        return (Class<?>) (Object) accessor.getReturnType();
    }

    public TType getGenericType() {
        return row[1].indexOf('<') < 0 ? (TType) (Object) getType() : TGenericType.of(row[1]);
    }

    public TMethod getAccessor() {
        return accessor;
    }

    @SuppressWarnings("unchecked") // It was made for this type.
    public <A extends Annotation> A getAnnotation(Class<A> type) {
        return (A) Annotated.of(row, type);
    }

    public boolean isAnnotationPresent(Class<? extends Annotation> type) {
        return getAnnotation(type) != null;
    }

    @Override
    public String toString() {
        return row[1] + " " + row[0];
    }
}
