package dev.drydock.protocol.placement;

import dev.drydock.protocol.balance.Randomness;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/** Chooses a machine for each container. An instance serves a single fleet. */
public interface PlacementPolicy {

    /**
     * Places as many pending containers as possible with {@link Fleet#place}, each at most once.
     *
     * @param pending in the order in which they were requested
     * @param random for policies that choose at random
     * @return the number of containers placed
     */
    int place(List<Demand> pending, Fleet fleet, Randomness random);

    /**
     * Handles a change of a machine's free resources or availability that this policy did not cause by placing a
     * container.
     */
    default void changed(int machine) {}

    /**
     * Returns what the policy considers when it places a container on a machine where it fits, for users to read:
     * values by name. The value that decides first is named {@code score}; the highest wins. Empty if the policy does
     * not compare machines.
     */
    default SortedMap<String, Double> scores(Demand demand, Fleet fleet, int machine) {
        return Collections.emptySortedMap();
    }
}
