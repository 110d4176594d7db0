package dev.drydock.sim.service.cause;

import java.util.Arrays;

/** Amounts by blame: the time of one request, or its repetitions. The object is reused. */
public final class Trail {
    private RequestBlame[] blames = new RequestBlame[4];
    private long[] amounts = new long[4];
    private int size;

    /** Empties it. */
    public Trail clear() {
        size = 0;
        return this;
    }

    /** Adds an amount. */
    @SuppressWarnings("ReferenceEquality") // There is one object for each blame.
    public void add(RequestBlame blame, long amount) {
        for (int i = 0; i < size; i++) {
            if (blames[i] == blame) {
                amounts[i] += amount;
                return;
            }
        }
        if (size == blames.length) {
            blames = Arrays.copyOf(blames, 2 * size);
            amounts = Arrays.copyOf(amounts, 2 * size);
        }
        // A read is cheaper than writing an unchanged reference, which the garbage collector has to note.
        if (blames[size] != blame) {
            blames[size] = blame;
        }
        amounts[size++] = amount;
    }

    /** Adds all of another trail. */
    public void add(Trail other) {
        for (int i = 0; i < other.size; i++) {
            add(other.blames[i], other.amounts[i]);
        }
    }

    /** Returns the blame with the largest amount; null if there is none. */
    public RequestBlame largest() {
        int largest = 0;
        for (int i = 1; i < size; i++) {
            largest = amounts[i] > amounts[largest] ? i : largest;
        }
        return size == 0 ? null : blames[largest];
    }

    int size() {
        return size;
    }

    RequestBlame blame(int index) {
        return blames[index];
    }

    long amount(int index) {
        return amounts[index];
    }
}
