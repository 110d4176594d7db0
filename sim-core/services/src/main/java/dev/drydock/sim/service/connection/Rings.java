package dev.drydock.sim.service.connection;

import java.util.Arrays;

/**
 * Circular lists of small numbers, each of which is in at most one. A list is known by its first number. These lists change
 * with every request, so their links are in one array: links in the elements would cost cache misses and write barriers.
 */
final class Rings {
    /** The list without elements. */
    static final int EMPTY = -1;

    /** For each number, its successor and then its predecessor. */
    private int[] links = {};

    /** Returns the list with an element added at its end. The element itself is that list if it is to come first. */
    int add(int first, int element) {
        if (2 * element >= links.length) {
            links = Arrays.copyOf(links, 4 * element + 16);
        }
        if (first == EMPTY) {
            join(element, element);
            return element;
        }
        join(previous(first), element);
        join(element, first);
        return first;
    }

    /** Returns the list without one of its elements. */
    int remove(int first, int element) {
        int next = next(element);
        if (next == element) {
            return EMPTY;
        }
        join(previous(element), next);
        return element == first ? next : first;
    }

    private void join(int before, int after) {
        links[2 * before] = after;
        links[2 * after + 1] = before;
    }

    int next(int element) {
        return links[2 * element];
    }

    int previous(int element) {
        return links[2 * element + 1];
    }
}
