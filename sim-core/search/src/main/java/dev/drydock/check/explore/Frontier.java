package dev.drydock.check.explore;

import java.util.ArrayDeque;
import java.util.Deque;

/** The states of one pass: fingerprints and paths of all, and those that wait to be expanded in full. */
final class Frontier {
    private static final int BLOCK = 256;
    private static final int MAX_SPARE = 256;

    final Seen seen = new Seen();
    final Paths paths = new Paths();

    /** No block has states of two depths. */
    private final Deque<States> blocks = new ArrayDeque<>();
    /** The latest states, which do not fill a block yet. */
    private States open = new States();
    /** Blocks that have been expanded. New ones would live long enough for the garbage collector to copy them. */
    private final Deque<States> spare = new ArrayDeque<>();

    private long taken;

    /** Adds a state that was new to {@link #seen}, with the move that led to it. */
    void add(int[] numbers, int start, int length, int parent, int move) {
        paths.add(parent, move);
        open.add(numbers, start, length);
        if (open.size() == BLOCK) {
            endLevel();
        }
    }

    /** Lets the next state begin a block. */
    void endLevel() {
        if (open.size() > 0) {
            open.first = paths.size() - open.size();
            blocks.addLast(open);
            open = spare.isEmpty() ? open.alike() : spare.pop();
        }
    }

    int blocks() {
        return blocks.size();
    }

    States take() {
        taken += blocks.getFirst().size();
        return blocks.removeFirst();
    }

    /** Takes back a block that is no longer needed. */
    void release(States block) {
        if (spare.size() < MAX_SPARE) {
            block.clear();
            spare.push(block);
        }
    }

    long waiting() {
        return paths.size() - taken;
    }
}
