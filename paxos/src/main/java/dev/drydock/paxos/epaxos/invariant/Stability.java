package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.EPaxosState;
import dev.drydock.paxos.epaxos.InstanceState;
import dev.drydock.paxos.epaxos.Space;
import dev.drydock.paxos.epaxos.invariant.Changes.Change;
import dev.drydock.protocol.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Stability: for any replica, the set of committed commands at any time is a subset of the committed commands at any later
 * time (section 4.2); and an acceptor's ballots never decrease. While a replica runs, its executed instances stay
 * executed, and each {@link Space} keeps its invariant. Remembers nothing.
 */
final class Stability extends InstanceLaw {

    Stability(Changes changes) {
        super("Stability", changes);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only saves comparisons
    public Optional<String> stepped(NodeId node, EPaxosState before, EPaxosState after) {
        for (int place = 0; place < after.replicas().size(); place++) {
            Space old = before.space(place);
            Space now = after.space(place);
            if (now == old) {
                continue;
            }
            if (now.executed() < old.executed()) {
                return Optional.of(
                        node + " undid the execution of " + after.replicas().instance(place, now.executed() + 1));
            }
            if (now.trimmed() > now.executed()
                    || now.executed() > now.committed()
                    || now.committed() > Math.min(now.known(), now.highest())) {
                return Optional.of(
                        "of the instances of " + after.replicas().all().get(place) + ", " + node
                                + " has dropped " + now.trimmed() + ", executed " + now.executed() + ", committed "
                                + now.committed() + ", known " + now.known() + " and seen " + now.highest());
            }
        }
        return super.stepped(node, before, after);
    }

    @Override
    Optional<String> check(NodeId node, EPaxosState state, List<Change> changes) {
        for (Change change : changes) {
            if (change.after() == null) {
                if (change.number() > state.space(change.place()).trimmed()) {
                    return Optional.of(node + " forgot " + change.instance());
                }
            } else if (change.before() != null) {
                Optional<String> broken = broken(change.before(), change.after());
                if (broken.isPresent()) {
                    return Optional.of("in " + change.instance() + ", " + node + " " + broken.get());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> broken(InstanceState before, InstanceState after) {
        if (before.promised().isAfter(after.promised()) || before.accepted().isAfter(after.accepted())) {
            return Optional.of("lowered its ballot");
        }
        if (after.accepted().isAfter(after.promised())) {
            return Optional.of("accepted in a ballot that it had not promised");
        }
        if (before.isCommitted() && !(after.isCommitted() && before.value().equals(after.value()))) {
            return Optional.of("changed a committed value");
        }
        return Optional.empty();
    }

    @Override
    void forget(Deps instances) {}

    @Override
    int remembered() {
        return 0;
    }
}
