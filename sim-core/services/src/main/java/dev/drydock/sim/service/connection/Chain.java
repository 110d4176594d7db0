package dev.drydock.sim.service.connection;

import java.util.ArrayList;
import java.util.List;

/** A list whose elements hold the links, so that any of them is added or removed in constant time, without allocation. */
final class Chain<T extends Chain.Link<T>> {
    private T first;
    private T last;

    /** An element, which is in at most one chain. */
    abstract static class Link<T> {
        T previous;
        T next;
    }

    void addLast(T element) {
        element.previous = last;
        element.next = null;
        if (last == null) {
            first = element;
        } else {
            last.next = element;
        }
        last = element;
    }

    /** Removes an element, which must be in this chain. */
    void remove(T element) {
        if (element.previous == null) {
            first = element.next;
        } else {
            element.previous.next = element.next;
        }
        if (element.next == null) {
            last = element.previous;
        } else {
            element.next.previous = element.previous;
        }
    }

    /** Returns null if it is empty. */
    T first() {
        return first;
    }

    /** Returns null if it is empty. */
    T last() {
        return last;
    }

    /** Returns a copy, for loops that change the chain. */
    List<T> toList() {
        List<T> all = new ArrayList<>();
        for (T element = first; element != null; element = element.next) {
            all.add(element);
        }
        return all;
    }
}
