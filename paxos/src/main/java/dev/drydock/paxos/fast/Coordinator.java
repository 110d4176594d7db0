package dev.drydock.paxos.fast;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Lists;
import dev.drydock.paxos.fast.FastMessage.SlotVote;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;
import dev.drydock.protocol.collection.NodeMap;
import java.util.List;

/** The node's role as a coordinator, besides those of acceptor, proposer and learner. */
public sealed interface Coordinator {

    /** The node is not a coordinator. */
    record None() implements Coordinator {}

    /** The node is in phase 1 of its ballot. */
    record Preparing(Ballot ballot, List<Promised> promises) implements Coordinator {

        /** Returns this with one more promise. Duplicates count once. */
        Preparing with(Promised promise) {
            if (has(promise.acceptor())) {
                return this;
            }
            return new Preparing(ballot, Lists.plus(promises, promise));
        }

        List<NodeId> promisers() {
            return promises.stream().map(Promised::acceptor).toList();
        }

        boolean has(NodeId acceptor) {
            return promises.stream().anyMatch(promise -> promise.acceptor().equals(acceptor));
        }
    }

    /** An acceptor's reply in phase 1b; see {@link FastMessage.Promise}. */
    record Promised(NodeId acceptor, long lastApplied, List<SlotVote> votes) {}

    /**
     * The node has finished phase 1, and its ballot is the highest that it knows.
     *
     * @param anyFrom the first slot of the fast round
     * @param proposals its own proposals for undecided slots, in a classic round or after a collision
     * @param heard the nodes that have sent something since the last heartbeat
     * @param up the nodes that had sent something before the last heartbeat, or have since
     * @param seen the last slot of which anything was known at the last heartbeat
     */
    record Leading(
            Ballot ballot,
            long anyFrom,
            LongMap<Proposal> proposals,
            NodeMap<Boolean> heard,
            NodeMap<Boolean> up,
            long seen)
            implements Coordinator {

        /** Returns a coordinator that has just opened its fast round, and assumes that all nodes are up. */
        static Leading opened(Ballot ballot, long anyFrom, List<NodeId> members) {
            NodeMap<Boolean> all = NodeMap.of(members, true);
            return new Leading(ballot, anyFrom, LongMap.empty(), all, all, 0);
        }

        Leading with(LongMap<Proposal> changed) {
            return new Leading(ballot, anyFrom, changed, heard, up, seen);
        }

        Leading hearing(NodeId node) {
            return heard.get(node).orElse(true)
                    ? this
                    : new Leading(ballot, anyFrom, proposals, heard.with(node, true), up.with(node, true), seen);
        }

        /** Starts a heartbeat interval. Nodes that sent nothing in the last one are assumed to be down. */
        Leading afterHeartbeat(NodeId self, long lastSeen) {
            NodeMap<Boolean> nobody = heard.map((node, was) -> node.equals(self));
            return new Leading(ballot, anyFrom, proposals, nobody, heard, lastSeen);
        }
    }

    /** The coordinator's proposal for a slot: its cval ("Fast Paxos", section 2.1). */
    record Proposal(Round round, Value value) {}
}
