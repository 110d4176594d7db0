package dev.drydock.paxos.fast;

import dev.drydock.paxos.invariant.Evidence;
import dev.drydock.paxos.invariant.News;
import dev.drydock.paxos.log.LogEvidence;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.collection.LongMap;
import java.util.Optional;

/** Shows the invariants what they need from a node. */
final class FastEvidence implements Evidence<FastState, Round, Value> {

    @Override
    public void started(FastState state, News<Round, Value> news) {
        news.promise(News.ALL_SLOTS, Round.classic(state.acceptor().promisedBallot()));
        compare(LongMap.empty(), state.acceptor().votes(), news);
        LogEvidence.started(state.log(), news);
    }

    @Override
    public void stepped(FastState before, FastState after, News<Round, Value> news) {
        if (!after.acceptor().promisedBallot().equals(before.acceptor().promisedBallot())) {
            news.promise(News.ALL_SLOTS, Round.classic(after.acceptor().promisedBallot()));
        }
        compare(before.acceptor().votes(), after.acceptor().votes(), news);
        LogEvidence.stepped(before.log(), after.log(), news);
    }

    private static void compare(LongMap<Vote> before, LongMap<Vote> after, News<Round, Value> news) {
        after.forEachChange(before, (slot, vote) -> {
            news.promise(slot, vote.round());
            news.accept(slot, vote.round(), vote.value());
        });
    }

    @Override
    public long snapshotSlot(FastState state) {
        return state.log().decided().snapshot().slot();
    }

    @Override
    public Optional<ClientRequest> request(Value value) {
        return LogEvidence.request(value);
    }

    @Override
    public boolean isFast(Round round) {
        return round.isFast();
    }
}
