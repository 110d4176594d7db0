package dev.drydock.protocol.hash;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Shuffles short lists with any source of random numbers. */
public final class Shuffle {
    private Shuffle() {}

    /**
     * Returns a new list of these items in random order.
     *
     * @param below draws a number from 0 to a bound, which is excluded
     */
    public static <T> List<T> of(List<T> items, IntUnaryOperator below) {
        List<T> order = new ArrayList<>();
        items.forEach(item -> order.add(below.applyAsInt(order.size() + 1), item));
        return order;
    }
}
