package dev.drydock.scenario.run;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Trials that are planned together: some further ones of each variant, either one variant after the other or all in turn. */
final class Round implements Iterable<Round.Slot> {
    private final int[] first;
    private final int[] counts;
    private final int stride;
    private final boolean inTurn;

    /**
     * A trial of a run.
     *
     * @param variant from 0
     * @param number from 1
     */
    record Slot(int variant, int number) {}

    /**
     * @param done number of earlier trials of each variant
     * @param wanted number of trials of each variant after the round
     */
    Round(List<Integer> done, List<Integer> wanted, Shard shard, boolean inTurn) {
        this.first = new int[wanted.size()];
        this.counts = new int[wanted.size()];
        this.stride = shard.count();
        this.inTurn = inTurn;
        long before = 0;
        for (int i = 0; i < first.length; i++) {
            int more = wanted.get(i) - done.get(i);
            int start = shard.first(before);
            first[i] = done.get(i) + start;
            counts[i] = more < start ? 0 : (more - start) / stride + 1;
            before += more;
        }
    }

    long size() {
        long size = 0;
        for (int count : counts) {
            size += count;
        }
        return size;
    }

    @Override
    public Iterator<Slot> iterator() {
        return new Iterator<>() {
            private long left = size();
            private int variant;
            private int step;

            @Override
            public boolean hasNext() {
                return left > 0;
            }

            @Override
            public Slot next() {
                if (left-- <= 0) {
                    throw new NoSuchElementException();
                }
                while (step >= counts[variant]) {
                    nextVariant();
                }
                Slot slot = new Slot(variant, first[variant] + step * stride);
                if (inTurn) {
                    nextVariant();
                } else {
                    step++;
                }
                return slot;
            }

            private void nextVariant() {
                variant = (variant + 1) % counts.length;
                step = !inTurn ? 0 : variant == 0 ? step + 1 : step;
            }
        };
    }
}
