package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accepted;
import dev.drydock.paxos.multi.MultiPaxosMessage.Promise;
import dev.drydock.paxos.multi.MultiPaxosRecord.AcceptedValues;
import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.log.Proposal;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.membership.Configuration;
import dev.drydock.paxos.multi.role.Backlog;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.OpenBatch;
import dev.drydock.paxos.multi.role.Phase1;
import dev.drydock.paxos.multi.role.Progress;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.WriteToken;
import java.util.ArrayList;
import java.util.List;

/** The leader: assigns values to slots, and finds out when they are chosen ("Paxos Made Simple", section 3). */
final class Leading {
    private final MultiPaxosOptions options;
    private final QuorumSystem quorums;
    private final Transitions transitions;
    private final Learner learner;
    private final Replication replication;
    private final Operators operators;
    private final Reads reads;
    private final QuorumChoice choice;

    Leading(MultiPaxosOptions options, Transitions transitions, Learner learner) {
        this.options = options;
        this.quorums = options.quorums();
        this.transitions = transitions;
        this.learner = learner;
        this.replication = new Replication(options);
        this.operators = new Operators(options, transitions);
        this.reads = new Reads(options, replication);
        this.choice = new QuorumChoice(options, replication);
    }

    /** Starts to lead after phase 1: proposes the values that phase 1 found, then those of clients. */
    MultiPaxosState begin(MultiPaxosState state, Phase1 phase1, Effects<MultiPaxosMessage> effects) {
        Leader leader = Leader.elected(
                state.self(), phase1.dropThrough(state.decided()), state.configurations(), state.decided() + 1);
        effects.explain(() -> LeaderReasons.begins(state, phase1));
        MultiPaxosState elected = transitions.become(state, state, leader, effects);
        transitions.restartQuorumCheckTimer(effects);
        return proceed(heartbeat(elected, leader, effects), effects);
    }

    /** Proposes a client's command for the next free slot, or queues it until the window allows it. */
    MultiPaxosState onWrite(
            MultiPaxosState state, Leader leader, ClientRequest request, Effects<MultiPaxosMessage> effects) {
        if (leader.backlog().size() + leader.lastSlot() - state.decided() >= options.maxPending()) {
            effects.explain(() -> LeaderReasons.refuses(request));
            effects.reply(
                    request.id(),
                    new Reply.Refused("the leader has " + options.maxPending() + " writes under way (maxPending)"));
            return state;
        }
        Value value = new Value.Command(request);
        if (!options.batchDelay().isZero()) {
            return addToBatch(state, leader, value, effects);
        }
        if (isNext(state, leader)) {
            List<Value> values = List.of(value);
            effects.explain(() -> LeaderReasons.proposes(leader.lastSlot() + 1, values, leader));
            return propose(state, leader, values, leader.backlog(), effects);
        }
        Leader more = leader.withBacklog(leader.backlog().with(value));
        MultiPaxosState filled = fill(state.withRole(more), more, effects);
        if (filled.role() instanceof Leader after && after.backlog().size() > 0) {
            effects.explain(() -> LeaderReasons.waitsForWindow(state, after, options.window()));
        }
        return filled;
    }

    /** Holds a value back until its batch fills a message or the window, or the first of the batch has waited long enough. */
    private MultiPaxosState addToBatch(
            MultiPaxosState state, Leader leader, Value value, Effects<MultiPaxosMessage> effects) {
        OpenBatch batch = leader.batch().with(value);
        Leader more =
                leader.with().backlog(leader.backlog().with(value)).batch(batch).build();
        if (batch.values() >= Math.min(options.maxValuesPerMessage(), options.window())
                || batch.bytes() >= options.maxBytesPerMessage()) {
            effects.cancelTimer(MultiPaxosTimer.BATCH);
            return closeBatch(state, more, effects);
        }
        if (batch.values() == 1) {
            long delay = options.batchDelay().toNanos();
            effects.setTimer(MultiPaxosTimer.BATCH, delay, delay);
        }
        effects.explain(() -> LeaderReasons.fillsBatch(batch.values()));
        return state.withRole(more);
    }

    /** Proposes the values that were held back, as far as the window allows. */
    MultiPaxosState closeBatch(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        effects.explain(() -> LeaderReasons.closesBatch(leader.batch().values()));
        Leader closed = leader.withBatch(OpenBatch.NONE);
        return fill(state.withRole(closed), closed, effects);
    }

    /** True if {@link #fill} would propose a new command at once and alone, so that it need not pass the backlog. */
    private boolean isNext(MultiPaxosState state, Leader leader) {
        long slot = leader.lastSlot() + 1;
        return leader.backlog().size() == 0
                && isCaughtUp(state, leader)
                && slot > leader.phase1().decided()
                && slot <= limit(state, leader);
    }

    /** True if no slots wait for the values that phase 1 found, or for a change of acceptors to take effect. */
    private static boolean isCaughtUp(MultiPaxosState state, Leader leader) {
        long slot = leader.lastSlot() + 1;
        return slot > leader.recoveredSlot()
                && slot >= state.configurations().latest().from();
    }

    /** Returns the last slot that the window and phase 1 allow. */
    private long limit(MultiPaxosState state, Leader leader) {
        return Math.min(state.decided() + options.window(), coveredThrough(state, leader));
    }

    MultiPaxosState onRead(
            MultiPaxosState state, Leader leader, ClientRequest request, Effects<MultiPaxosMessage> effects) {
        return reads.needsLog(state, leader)
                ? onWrite(state, leader, request, effects)
                : proceed(reads.onRead(state, leader, request, effects), effects);
    }

    MultiPaxosState onAdministration(
            MultiPaxosState state, Leader leader, ClientRequest request, Effects<MultiPaxosMessage> effects) {
        return proceed(operators.onRequest(state, leader, request, effects), effects);
    }

    /**
     * Counts a late promise for the slots that phase 1 does not cover yet. For the others it is not needed, and could revive
     * a command that the leader has already acted against. If it covers all, new acceptors will be asked when they are known.
     */
    MultiPaxosState onPromise(
            MultiPaxosState state, Leader leader, NodeId from, Promise promise, Effects<MultiPaxosMessage> effects) {
        long covered = Math.max(coveredThrough(state, leader), leader.lastSlot());
        if (covered == Long.MAX_VALUE) {
            return proceed(state, effects);
        }
        List<Acceptance> needed = promise.accepted().stream()
                .filter(each -> each.slot() > covered)
                .toList();
        return proceed(
                state.withRole(leader.withPromises(leader.phase1().with(from, promise.decided(), needed))), effects);
    }

    /** Counts an acceptor's reply. */
    MultiPaxosState onAccepted(
            MultiPaxosState state, Leader leader, NodeId from, Accepted reply, Effects<MultiPaxosMessage> effects) {
        if (leader.progress().get(from).isEmpty()) {
            return state;
        }
        Progress learned = leader.progressOf(from)
                .answered(reply.sequence(), reply.firstSlot(), reply.lastSlot(), reply.decided());
        Leader updated =
                choice.afterReply(state, leader.withProgress(leader.progress().with(from, learned)), effects);
        MultiPaxosState proceeded = proceed(count(state.withRole(updated), updated, effects), effects);
        return proceeded.role() instanceof Leader latest
                        && latest.progress().get(from).isPresent()
                ? proceeded.withRole(replication.sendValues(proceeded, latest, from, effects))
                : proceeded;
    }

    /** Counts the leader's own acceptances, which are durable. */
    MultiPaxosState onPersisted(MultiPaxosState state, Leader leader, long token, Effects<MultiPaxosMessage> effects) {
        long durable = WriteToken.index(token);
        if (WriteToken.term(token) != state.promisedBallot().round() || durable <= leader.durableSlot()) {
            return state;
        }
        Leader updated = leader.withDurable(durable, Math.max(durable, leader.awaitedSlot()));
        if (durable < leader.lastSlot()) {
            updated = awaitDisk(state, updated, effects);
        }
        return proceed(count(state.withRole(updated), updated, effects), effects);
    }

    private static Leader awaitDisk(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        effects.notifyPersisted(WriteToken.of(state.promisedBallot().round(), leader.lastSlot()));
        return leader.withDurable(leader.durableSlot(), leader.lastSlot());
    }

    /** A value is chosen once a phase-2 quorum of its slot's acceptors has accepted it. */
    private MultiPaxosState count(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        long slot = state.decided();
        while (slot < leader.lastSlot() && isChosen(state, leader, slot + 1)) {
            slot++;
        }
        if (slot == state.decided()) {
            effects.explain(() -> LeaderReasons.countsAnswer(state, leader));
            return state;
        }
        long last = slot;
        effects.explain(() -> LeaderReasons.isChosen(state, leader, last));
        return learner.decideAccepted(state, slot, effects);
    }

    private boolean isChosen(MultiPaxosState state, Leader leader, long slot) {
        return quorums.isPhase2Quorum(
                state.configurations().at(slot),
                node -> node.equals(state.self())
                        ? leader.durableSlot() >= slot
                        : leader.progressOf(node).accepted().contains(slot));
    }

    /** Takes whatever steps a leader can take after new information. */
    MultiPaxosState proceed(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        if (!(state.role() instanceof Leader leader)) {
            return state;
        }
        MultiPaxosState latest = state;
        Leader current = leader;
        if (state.decided() > leader.lastSlot()) {
            current = current.proposed(state.decided(), current.backlog());
        }
        if (!state.configurations().equals(leader.configurations())) {
            if (!state.configurations().latest().equals(leader.configurations().latest())
                    && leader.backlog().changesMembers()) {
                effects.explain(
                        () -> "steps down: another leader has changed the members, and its own change would undo that");
                return transitions.toFollower(state, state, effects);
            }
            current = current.reconfigured(state.self(), state.configurations());
            Campaigns.prepare(state, current.phase1(), Ballot.NONE, effects);
        }
        latest = operators.proceed(latest.withRole(current), current, effects);
        return latest.role() instanceof Leader still
                ? reads.advance(fill(latest, still, effects), this, effects)
                : latest;
    }

    /** Proposes values for as many slots as the window and phase 1 allow. */
    MultiPaxosState fill(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        long first = leader.lastSlot() + 1;
        long settledFrom = state.configurations().latest().from();
        int due = leader.backlog().size() - leader.batch().values();
        if (due == 0 && isCaughtUp(state, leader)) {
            return state;
        }
        long limit = limit(state, leader);
        if (first > limit || leader.phase1().decided() >= first) {
            return state;
        }
        List<Value> values = new ArrayList<>();
        while (first + values.size() <= Math.min(limit, leader.recoveredSlot())) {
            // v is the value of the highest-numbered proposal among the responses (section 2.2). If there is none, the
            // gap is filled with a command that leaves the state unchanged (section 3).
            values.add(leader.phase1()
                    .heard()
                    .get(first + values.size())
                    .map(Proposal::value)
                    .orElse(new Value.NoOp()));
        }
        int taken = (int) Math.min(due, limit - first + 1 - values.size());
        values.addAll(leader.backlog().first(taken));
        // Fills the slots up to where a change of acceptors takes effect, even if no commands arrive.
        while (first + values.size() < Math.min(limit + 1, settledFrom)) {
            values.add(new Value.NoOp());
        }
        if (values.isEmpty()) {
            return state;
        }
        effects.explain(() -> LeaderReasons.proposes(first, values, leader));
        return propose(state, leader, values, leader.backlog().without(taken), effects);
    }

    /** Returns the last slot for which a phase-1 quorum of its acceptors has promised. */
    private long coveredThrough(MultiPaxosState state, Leader leader) {
        for (Configuration configuration : state.configurations().inOrder()) {
            if (!leader.phase1().covers(configuration.members(), quorums)) {
                return configuration.from() - 1;
            }
        }
        return Long.MAX_VALUE;
    }

    /** Phase 2a. The leader sends before it writes, so that its disk and those of the acceptors work in parallel. */
    private MultiPaxosState propose(
            MultiPaxosState state,
            Leader leader,
            List<Value> values,
            Backlog left,
            Effects<MultiPaxosMessage> effects) {
        long first = leader.lastSlot() + 1;
        MultiPaxosState proposed = state.withLog(state.log().accept(state.promisedBallot(), first, values));
        Leader sent = choice.afterProposal(leader.proposed(first + values.size() - 1, left));
        sent = replication.sendValues(proposed, sent, effects);
        effects.persist(new AcceptedValues(state.promisedBallot(), state.decided(), first, values));
        return proposed.withRole(sent.awaitsDisk() ? sent : awaitDisk(proposed, sent, effects));
    }

    MultiPaxosState onHeartbeatTimeout(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        effects.explain(() -> LeaderReasons.heartbeat(state));
        if (!leader.phase1().covers(state.configurations(), quorums)) {
            Campaigns.prepare(state, leader.phase1(), Ballot.NONE, effects);
        }
        if (state.decided() < leader.phase1().decided()) {
            learner.ask(state, leader.phase1().source().orElseThrow(), effects);
        }
        return heartbeat(state, leader, effects);
    }

    private MultiPaxosState heartbeat(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        transitions.restartHeartbeatTimer(effects);
        return options.reads() == ReadMode.LEASE
                ? reads.heartbeatWithReading(state, leader, effects)
                : choice.afterHeartbeats(state.withRole(replication.sendHeartbeats(state, leader, effects)), effects);
    }

    MultiPaxosState onOwnRowTimeout(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        return state.withRole(choice.onOwnRowTimeout(state, leader, effects));
    }

    MultiPaxosState onClockReading(
            MultiPaxosState state, Leader leader, long nanos, Effects<MultiPaxosMessage> effects) {
        MultiPaxosState read = reads.onClockReading(state, leader, nanos, effects);
        return proceed(leader.lease().heartbeatDue() ? choice.afterHeartbeats(read, effects) : read, effects);
    }

    /**
     * Steps down if no phase-2 quorum has replied for a leader timeout, so that a node that can serve may lead. Likewise if the
     * acceptor that reported chosen values has sent none for that long: a new phase 1 can do without it.
     */
    MultiPaxosState onLeaderTimeout(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        if (leader.phase1().laggedAt() == state.decided()) {
            effects.explain(() -> "steps down: it cannot get the chosen values that an acceptor has reported");
            return transitions.toFollower(state, state, effects);
        }
        boolean answered = quorums.isPhase2Quorum(
                state.configurations().current(),
                node -> node.equals(state.self()) || leader.progressOf(node).active());
        effects.explain(() -> LeaderReasons.staysLeader(answered));
        if (!answered) {
            return transitions.toFollower(state, state, effects);
        }
        transitions.restartQuorumCheckTimer(effects);
        Leader looked = leader.withProgress(leader.progress().map((peer, progress) -> progress.inactive()))
                .withPhase1(leader.phase1().checked(state.decided()));
        return state.withRole(operators.checkHandover(state, looked, effects));
    }
}
