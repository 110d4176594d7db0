package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.EPaxosState;
import dev.drydock.protocol.Invariant;
import java.util.List;

/** Creates the invariants of EPaxos. */
public final class EPaxosLaws {
    private EPaxosLaws() {}

    /** Returns all of them, for one run. */
    public static List<Invariant<EPaxosState>> all() {
        Changes changes = new Changes();
        return List.of(
                new Nontriviality(changes),
                new Stability(changes),
                new Consistency(changes),
                new Visibility(changes),
                new ExecutionConsistency(changes),
                new CatchingUp(changes));
    }
}
