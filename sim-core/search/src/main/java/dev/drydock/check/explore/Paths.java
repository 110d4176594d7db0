package dev.drydock.check.explore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Numbers the states of a search from 0, and remembers for each the state and the move that first led to it. */
final class Paths {
    /** Numbers must fit into an int. */
    static final int MAX_STATES = 2_000_000_000;

    private static final int CHUNK = 1 << 14;

    private final List<int[]> parents = new ArrayList<>();
    private final List<char[]> moves = new ArrayList<>();
    private int size;

    /** Adds a state. The first has no parent. */
    void add(int parent, int move) {
        if (size % CHUNK == 0) {
            parents.add(new int[CHUNK]);
            moves.add(new char[CHUNK]);
        }
        parents.getLast()[size % CHUNK] = parent;
        moves.getLast()[size % CHUNK] = (char) move;
        size++;
    }

    int size() {
        return size;
    }

    long bytes() {
        return 6L * CHUNK * parents.size();
    }

    /** Returns the moves from the first state to this one. */
    List<Integer> to(int state) {
        List<Integer> way = new ArrayList<>();
        for (int each = state; each > 0; each = parents.get(each / CHUNK)[each % CHUNK]) {
            way.add((int) moves.get(each / CHUNK)[each % CHUNK]);
        }
        Collections.reverse(way);
        return way;
    }
}
