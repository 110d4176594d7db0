package dev.drydock.paxos;

import java.util.List;

/** Operations on the short immutable lists in the states of nodes. */
public final class Lists {
    private Lists() {}

    /** Returns an immutable list with one more element at its end. */
    @SuppressWarnings("unchecked") // it holds only elements
    public static <E> List<E> plus(List<E> list, E element) {
        int size = list.size();
        if (size < 2) {
            return size == 0 ? List.of(element) : List.of(list.get(0), element);
        }
        Object[] longer = new Object[size + 1];
        for (int place = 0; place < size; place++) {
            longer[place] = list.get(place);
        }
        longer[size] = element;
        return (List<E>) List.of(longer);
    }

    /** Returns an immutable list with another element at an index, {@code 0 <= index < list.size()}. */
    @SuppressWarnings("unchecked") // it holds only elements
    public static <E> List<E> with(List<E> list, int index, E element) {
        if (list.size() == 1) {
            return List.of(element);
        }
        Object[] changed = list.toArray();
        changed[index] = element;
        return (List<E>) List.of(changed);
    }
}
