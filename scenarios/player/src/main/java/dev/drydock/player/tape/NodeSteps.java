package dev.drydock.player.tape;

import java.util.Arrays;

/** The steps of one node, in order. */
public final class NodeSteps {
    /** The state is kept after one input in this number. */
    private static final int KEPT_EVERY = 64;

    private int[] steps = new int[64];
    private int size;
    private int inputsSinceKept;

    /** Counts an input; true if the state after it should be kept. */
    boolean keepsAfterInput() {
        inputsSinceKept = (inputsSinceKept + 1) % KEPT_EVERY;
        return inputsSinceKept == 0;
    }

    void add(int step) {
        if (size == steps.length) {
            steps = Arrays.copyOf(steps, 2 * size);
        }
        steps[size++] = step;
    }

    /** Their number. */
    public int size() {
        return size;
    }

    /** The number, in the whole run, of the node's step with this number. */
    public int get(int place) {
        return steps[place];
    }

    /** The number of this node's steps that have happened at a position. */
    public int before(int position) {
        int place = Arrays.binarySearch(steps, 0, size, position);
        return place < 0 ? -place - 1 : place;
    }
}
