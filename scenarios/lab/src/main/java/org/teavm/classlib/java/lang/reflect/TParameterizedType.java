package org.teavm.classlib.java.lang.reflect;

/** A type with arguments, such as {@code Optional<Long>}. */
public interface TParameterizedType extends TType {
    TType[] getActualTypeArguments();

    TType getRawType();
}
