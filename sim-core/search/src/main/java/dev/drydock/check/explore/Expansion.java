package dev.drydock.check.explore;

/**
 * Finds the successors of one block of states. The thread that expands a block creates this and its {@link Moves}, so that
 * what two threads write never shares a cache line.
 */
final class Expansion implements Moves.Visitor {
    private final Moves<?> moves;
    private final Prints prints;
    private final Successors found;

    /** Fingerprints of recent successors. Neighbouring states share many. */
    private final long[] recent = new long[1 << 11];

    private int parent;
    private int steps;

    Expansion(Moves<?> moves, Prints prints, Successors found) {
        this.moves = moves;
        this.prints = prints;
        this.found = found;
    }

    void expand(States block) {
        found.clear();
        for (int state = 0; state < block.size(); state++) {
            parent = block.first + state;
            moves.visit(block.numbers, block.start(state), block.length(state), this);
        }
        found.steps = steps;
        found.deeds = moves.deeds;
    }

    @Override
    public void visit() {
        steps++;
        int memory = moves.next[Moves.MEMORY];
        if (memory < 0) {
            found.breaches.add(new Successors.Breach(parent, moves.number, memory));
            return;
        }
        long print = prints.of(moves);
        int slot = (int) print & (recent.length - 1);
        if (recent[slot] != print) {
            recent[slot] = print;
            found.add(moves, print, prints.ofNodes, ((long) parent << 32) | moves.number);
        }
    }
}
