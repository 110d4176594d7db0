package dev.drydock.scenario.run;

/**
 * One of several equal parts of a run. The trials are dealt out like cards, one variant after the other, so that each
 * part has its share of the expensive ones.
 *
 * @param number from 1
 * @param count of all parts
 */
public record Shard(int number, int count) {
    /** Max number of parts. */
    public static final int MOST = 10_000;

    /** The whole run. */
    public static final Shard WHOLE = new Shard(1, 1);

    /** @throws IllegalArgumentException if a number is out of range */
    public Shard {
        if (number < 1 || number > count || count > MOST) {
            throw new IllegalArgumentException("a shard must be from 1 to the number of shards, which is at most "
                    + MOST + ", not " + number + "/" + count);
        }
    }

    /** Returns the number of this part's first trial in a variant that has {@code before} trials of others before it. */
    int first(long before) {
        return Math.floorMod(number - 1 - before, count) + 1;
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
