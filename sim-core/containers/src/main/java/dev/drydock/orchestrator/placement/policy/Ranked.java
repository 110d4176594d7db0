package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.Fleet;
import java.util.SortedMap;

/** Picks the highest-ranked machine, the first of equals; ranks do not depend on the container to place. */
final class Ranked implements Picker {
    private final FreeTree tree;
    private final FreeTree.Rank rank;

    Ranked(Fleet fleet, FreeTree.Rank rank) {
        this.tree = new FreeTree(fleet, rank);
        this.rank = rank;
    }

    @Override
    public int pick(Demand demand, Randomness random) {
        return tree.best(demand.requests());
    }

    @Override
    public void changed(int machine) {
        tree.changed(machine);
    }

    @Override
    public SortedMap<String, Double> scores(Demand demand, Fleet fleet, int machine) {
        return OneByOne.score(rank.of(fleet, machine));
    }
}
