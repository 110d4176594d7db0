package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.Checkpoints;
import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.EPaxosState;
import java.util.Arrays;

/**
 * Tracks the instances that are in no replica's memory or journal, because all have executed and dropped them. A
 * replica has dropped an instance for good once the checkpoint that replaces its journal is durable.
 */
final class Dropped {
    /** By place: what each replica had dropped when it began to write its last checkpoint. */
    private Deps[] writing;

    /** By place: the same for its last durable checkpoint. */
    private Deps[] durable;

    private Deps everywhere;

    /** Records a step, and returns true if more instances have been dropped everywhere. */
    boolean grows(EPaxosState before, EPaxosState after) {
        Checkpoints old = before.checkpoints();
        Checkpoints now = after.checkpoints();
        if (old.written().isPresent() == now.written().isPresent()) {
            return false;
        }
        if (everywhere == null) {
            everywhere = Deps.none(after.replicas().size());
            durable = new Deps[everywhere.size()];
            Arrays.fill(durable, everywhere);
            writing = durable.clone();
        }
        int place = after.replicas().place();
        if (now.written().isPresent()) {
            writing[place] = after.trimmed();
            return false;
        }
        durable[place] = writing[place];
        Deps all = durable[place];
        for (Deps each : durable) {
            all = all.intersection(each);
        }
        if (all.isWithin(everywhere)) {
            return false;
        }
        everywhere = everywhere.union(all);
        return true;
    }

    /** The instances that all replicas have dropped; only after {@link #grows} has returned true. */
    Deps everywhere() {
        return everywhere;
    }

    /** Whether all replicas have dropped an instance. */
    boolean contains(int place, long number) {
        return everywhere != null && number <= everywhere.at(place);
    }
}
