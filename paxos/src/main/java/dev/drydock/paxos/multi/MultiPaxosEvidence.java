package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.invariant.Evidence;
import dev.drydock.paxos.invariant.News;
import dev.drydock.paxos.multi.log.Log;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.protocol.ClientRequest;
import java.util.Optional;

/**
 * Shows the family's invariants what they need from a node. A leader accepts a request by proposing it, so its own
 * proposals count as requested.
 */
final class MultiPaxosEvidence implements Evidence<MultiPaxosState, Ballot, Value> {

    @Override
    public void started(MultiPaxosState state, News<Ballot, Value> news) {
        news.promise(News.ALL_SLOTS, state.promisedBallot());
        compare(Log.empty(), state, news);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // what is the same object has not changed
    public void stepped(MultiPaxosState before, MultiPaxosState after, News<Ballot, Value> news) {
        if (!after.promisedBallot().equals(before.promisedBallot())) {
            news.promise(News.ALL_SLOTS, after.promisedBallot());
        }
        if (after.log() != before.log()) {
            compare(before.log(), after, news);
        }
    }

    private void compare(Log before, MultiPaxosState after, News<Ballot, Value> news) {
        Log log = after.log();
        log.open().forEachChange(before.open(), (slot, proposal) -> {
            news.accept(slot, proposal.ballot(), proposal.value());
            if (proposal.ballot().proposer() == after.self().number()) {
                request(proposal.value()).ifPresent(news::ask);
            }
        });
        for (long slot = 1 + Math.max(before.decided(), log.trimmed()); slot <= log.decided(); slot++) {
            news.learn(slot, log.get(slot));
        }
    }

    @Override
    public long snapshotSlot(MultiPaxosState state) {
        return state.log().trimmed();
    }

    @Override
    public Optional<ClientRequest> request(Value value) {
        return value instanceof Value.Command command ? Optional.of(command.request()) : Optional.empty();
    }
}
