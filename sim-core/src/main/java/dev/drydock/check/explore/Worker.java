package dev.drydock.check.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What one thread of a search works with. */
final class Worker<S> {

    /** A move that breaks the law with this number. */
    record Breach(int state, int move, int law) {}

    /** The successors of a block of states, in the order of their moves. */
    static final class Found {
        final States states = new States();
        final List<Breach> breaches = new ArrayList<>();
        /** Three numbers for each state: its fingerprint, that of its nodes, and its parent with the move. */
        long[] details = new long[3 << 6];

        /** Whether each is the first with its fingerprint. */
        boolean[] isNew = new boolean[1 << 6];

        int steps;
        /** Those of {@link Moves#deeds}. */
        int deeds;

        /** Adds the fingerprints that belong to one part of a set, and notes which were new. */
        void sift(Seen seen, int part, int parts) {
            for (int state = 0; state < states.size(); state++) {
                if (Seen.partOf(details[3 * state], parts) == part && seen.add(details[3 * state])) {
                    isNew[state] = true;
                }
            }
        }
    }

    final Moves<S> moves;
    final Prints prints;

    /** Fingerprints of recent successors in this block. Neighbouring states share many. */
    private final long[] recent = new long[1 << 12];

    private int parent;

    Worker(Moves<S> moves, Prints prints) {
        this.moves = moves;
        this.prints = prints;
    }

    void expand(States block, Found found) {
        found.states.clear();
        found.breaches.clear();
        found.steps = 0;
        Arrays.fill(found.isNew, false);
        Arrays.fill(recent, 0);
        moves.deeds = 0;
        Moves.Visitor visitor = () -> keep(found);
        for (int state = 0; state < block.size(); state++) {
            parent = block.first + state;
            moves.visit(block.numbers, block.start(state), block.length(state), visitor);
        }
        found.deeds = moves.deeds;
    }

    private void keep(Found found) {
        found.steps++;
        int memory = moves.next[Moves.MEMORY];
        if (memory < 0) {
            found.breaches.add(new Breach(parent, moves.number, memory));
            return;
        }
        long print = prints.of(moves);
        int slot = (int) print & (recent.length - 1);
        if (recent[slot] == print) {
            return;
        }
        recent[slot] = print;
        int place = 3 * found.states.size();
        if (place == found.details.length) {
            found.details = Arrays.copyOf(found.details, 2 * place);
            found.isNew = new boolean[2 * found.isNew.length];
        }
        found.details[place] = print;
        found.details[place + 1] = prints.ofNodes;
        found.details[place + 2] = ((long) parent << 32) | moves.number;
        found.states.add(moves.next, 0, moves.length);
    }
}
