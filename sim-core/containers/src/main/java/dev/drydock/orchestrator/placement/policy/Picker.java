package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.Fleet;
import java.util.Collections;
import java.util.SortedMap;

/** Chooses the machine of one container. Each fleet has a picker of its own. */
interface Picker {
    int NO_MACHINE = -1;

    /** Returns a machine on which it fits, or {@link #NO_MACHINE} if it fits on none. */
    int pick(Demand demand, Randomness random);

    /** Called after any change of a machine, including the placing of what was picked. */
    default void changed(int machine) {}

    /** Returns the result of {@link dev.drydock.protocol.placement.PlacementPolicy#scores}. */
    default SortedMap<String, Double> scores(Demand demand, Fleet fleet, int machine) {
        return Collections.emptySortedMap();
    }

    /** Creates pickers. */
    interface Maker {
        Picker of(Fleet fleet);
    }
}
