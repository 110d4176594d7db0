package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.Fleet;

/** Searches the machines in a circle for the first that fits, starting at an offset from the last one chosen. */
final class CircularSearch implements Picker {
    private final Fleet fleet;
    private final FreeTree tree;
    private final int step;
    private int last;

    /** Starts at the last chosen machine with a step of 0, and at the next with 1. */
    CircularSearch(Fleet fleet, int step) {
        this.fleet = fleet;
        this.tree = new FreeTree(fleet, (of, machine) -> 0);
        this.step = step;
        this.last = -step;
    }

    @Override
    public int pick(Demand demand, Randomness random) {
        if (fleet.size() == 0) {
            return NO_MACHINE;
        }
        int machine = tree.firstAround((last + step) % fleet.size(), demand.requests());
        if (machine != NO_MACHINE) {
            last = machine;
        }
        return machine;
    }

    @Override
    public void changed(int machine) {
        tree.changed(machine);
    }
}
