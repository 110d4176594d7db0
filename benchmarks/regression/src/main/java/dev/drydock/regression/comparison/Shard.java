package dev.drydock.regression.comparison;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One of several runners that share a suite. They take its benchmarks in rotation, so that the parameters of a slow one are
 * spread over all of them.
 *
 * @param number from 1
 */
public record Shard(int number, int count) {
    /** The whole suite. */
    public static final Shard ALL = new Shard(1, 1);

    public Shard {
        if (number < 1 || number > count) {
            throw new IllegalArgumentException("a shard must be from 1 to " + count + ", not " + number);
        }
    }

    /** Returns this runner's part of a list that is in the same order for all. */
    <T> List<T> of(List<T> all) {
        return IntStream.range(0, all.size())
                .filter(i -> i % count == number - 1)
                .mapToObj(all::get)
                .toList();
    }
}
