package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.invariant.Evidence;
import dev.drydock.paxos.invariant.News;
import dev.drydock.paxos.log.LogEvidence;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.collection.LongMap;
import java.util.Optional;

/** Shows the invariants what they need from a node. */
final class SynodEvidence implements Evidence<SynodState, Ballot, Value> {

    @Override
    public void started(SynodState state, News<Ballot, Value> news) {
        compare(LongMap.empty(), state.instances(), news);
        LogEvidence.started(state.log(), news);
    }

    @Override
    public void stepped(SynodState before, SynodState after, News<Ballot, Value> news) {
        compare(before.instances(), after.instances(), news);
        LogEvidence.stepped(before.log(), after.log(), news);
    }

    private static void compare(LongMap<Instance> before, LongMap<Instance> after, News<Ballot, Value> news) {
        after.forEachReplacement(before, (slot, old, now) -> {
            if (now == null) {
                return;
            }
            Acceptor<Value> earlier = (old == null ? Instance.FRESH : old).acceptor();
            Acceptor<Value> acceptor = now.acceptor();
            if (old == null || !acceptor.promisedBallot().equals(earlier.promisedBallot())) {
                news.promise(slot, acceptor.promisedBallot());
            }
            if (!acceptor.acceptedBallot().equals(earlier.acceptedBallot())) {
                news.accept(
                        slot,
                        acceptor.acceptedBallot(),
                        acceptor.acceptedValue().orElseThrow());
            }
        });
    }

    @Override
    public long snapshotSlot(SynodState state) {
        return state.log().decided().snapshot().slot();
    }

    @Override
    public Optional<ClientRequest> request(Value value) {
        return LogEvidence.request(value);
    }
}
