package dev.drydock.record;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An immutable list whose elements need not be in memory, so that records take it without making a copy. */
public abstract class LargeList<E> extends AbstractList<E> implements RandomAccess {
    /** For subclasses. */
    protected LargeList() {}

    /** Returns the list itself if it is one of these, otherwise an immutable copy. */
    static <E> List<E> immutable(List<E> list) {
        return list instanceof LargeList<E> ? list : List.copyOf(list);
    }
}
