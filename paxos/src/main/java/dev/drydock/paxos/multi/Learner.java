package dev.drydock.paxos.multi;

import dev.drydock.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.drydock.paxos.multi.MultiPaxosMessage.Decided;
import dev.drydock.paxos.multi.MultiPaxosRecord.ChosenValues;
import dev.drydock.paxos.multi.MultiPaxosRecord.DecidedSlots;
import dev.drydock.paxos.multi.log.Log;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.paxos.multi.role.Follower;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import java.util.List;
import java.util.Optional;

/**
 * The learner: finds out which values are chosen, executes them in the order of their slots, and fetches missing ones
 * ("Paxos Made Simple", sections 2.3 and 3). Nodes that lag request old values themselves, so that an acceptor that is
 * down costs the leader no memory.
 */
final class Learner {
    private final MultiPaxosOptions options;
    private final Transitions transitions;
    private final Snapshotting snapshotting;
    private final Batches batches;

    Learner(MultiPaxosOptions options, Transitions transitions, Snapshotting snapshotting) {
        this.options = options;
        this.transitions = transitions;
        this.batches = new Batches(options);
        this.snapshotting = snapshotting;
    }

    /** Marks the values accepted for all slots up to this one as chosen, and executes them. */
    MultiPaxosState decideAccepted(MultiPaxosState state, long slot, Effects<MultiPaxosMessage> effects) {
        return slot <= state.decided() ? state : execute(state, state.log().chooseAccepted(slot), effects);
    }

    /** Learns chosen values from another node. Skips those that are known already. */
    MultiPaxosState learn(
            MultiPaxosState state, long firstSlot, List<Value> values, Effects<MultiPaxosMessage> effects) {
        long next = state.decided() + 1;
        if (firstSlot > next || firstSlot + values.size() <= next) {
            return state;
        }
        List<Value> news = values.subList((int) (next - firstSlot), values.size());
        MultiPaxosState aware = state;
        if (isContradicted(state, news)) {
            effects.explain(MultiPaxosReasons::isContradicted);
            aware = transitions.toFollower(state, state, effects);
        }
        effects.persist(new ChosenValues(next, news));
        return execute(aware, aware.log().choose(news), effects);
    }

    /**
     * Whether a chosen value differs from this leader's proposal. Then a higher ballot has succeeded. The leader must
     * not report those slots as decided in its own ballot, because acceptors would take its own proposals to be chosen.
     */
    private static boolean isContradicted(MultiPaxosState state, List<Value> chosen) {
        if (!(state.role() instanceof Leader leader)) {
            return false;
        }
        for (int i = 0; i < chosen.size(); i++) {
            long slot = state.decided() + 1 + i;
            if (slot <= leader.lastSlot() && !state.log().value(slot).equals(Optional.of(chosen.get(i)))) {
                return true;
            }
        }
        return false;
    }

    /** Executes the chosen commands. A command is executed once the commands of all earlier slots are (section 3). */
    private MultiPaxosState execute(MultiPaxosState before, Log log, Effects<MultiPaxosMessage> effects) {
        boolean leads = before.role() instanceof Leader;
        Configurations configurations = before.configurations();
        for (long slot = before.decided() + 1; slot <= log.decided(); slot++) {
            switch (log.get(slot)) {
                case Value.NoOp noOp -> {}
                case Value.Command command when leads -> effects.applyAndReply(slot, command.request());
                case Value.Command command -> effects.apply(slot, command.request());
                // The acceptors of slot i + alpha are determined by the state after executing slot i (section 3).
                case Value.Reconfiguration change ->
                    configurations = configurations.with(slot + options.window(), change.members(), change.requests());
            }
        }
        MultiPaxosState executed = before.withLog(log);
        executed = applyConfigurations(before, executed, configurations, effects);
        return snapshotting.takeIfDue(executed, effects);
    }

    /** Forgets the configurations of past slots, and reports new members when their configuration takes effect. */
    private MultiPaxosState applyConfigurations(
            MultiPaxosState before,
            MultiPaxosState executed,
            Configurations known,
            Effects<MultiPaxosMessage> effects) {
        Configurations ahead = known.from(executed.decided() + 1);
        if (ahead.equals(before.configurations())) {
            return executed;
        }
        if (ahead.inOrder().get(0).from()
                != before.configurations().inOrder().get(0).from()) {
            // The old acceptors may leave only when enough of the new ones durably know everything that the old ones
            // have chosen.
            effects.persist(new DecidedSlots(executed.decided()));
            effects.note(new Note.MembersChanged(ahead.current()));
        }
        return transitions.updateMembership(executed.withConfigurations(ahead), effects);
    }

    /** Sends requested values, or a snapshot if they have been trimmed. */
    MultiPaxosState onCatchUp(MultiPaxosState state, NodeId from, CatchUp request, Effects<MultiPaxosMessage> effects) {
        effects.explain(() -> MultiPaxosReasons.sendsChosen(state, from, request));
        long first = request.firstSlot();
        if (first > state.decided() + 1) {
            // The sender knows more, perhaps that this node has become a member, and may be the only one left that
            // does.
            ask(state, from, effects);
        }
        if (first > state.decided()) {
            return state;
        }
        if (first <= state.log().trimmed()) {
            return snapshotting.sendPart(state, from, request, effects);
        }
        effects.send(from, new Decided(first, batches.of(state.log(), first, state.decided()), state.decided()));
        return state;
    }

    /**
     * Learns values that this node requested, or that another node found it to lack. Requests more if there are any.
     */
    MultiPaxosState onDecided(MultiPaxosState state, NodeId from, Decided message, Effects<MultiPaxosMessage> effects) {
        MultiPaxosState learned = learn(state, message.firstSlot(), message.values(), effects);
        effects.explain(() -> MultiPaxosReasons.learns(state, learned, from));
        if (learned.decided() == state.decided()) {
            return learned;
        }
        boolean more = message.decided() > learned.decided();
        if (more) {
            ask(learned, from, effects);
        }
        return learned.role() instanceof Follower follower
                ? learned.withRole(follower.waiting(more ? patience() : 0))
                : learned;
    }

    /**
     * Returns after how many heartbeats a follower takes its request to be lost: those of the shortest leader timeout. If it
     * asked at each, copies of the answer would fill the leader's link, and delay the answer further.
     */
    int patience() {
        return (int) Math.min(
                options.leaderTimeout().minNanos() / options.heartbeat().toNanos(), Integer.MAX_VALUE);
    }

    /** Requests the values chosen after the slots that this node knows. */
    void ask(MultiPaxosState state, NodeId from, Effects<MultiPaxosMessage> effects) {
        effects.send(from, snapshotting.request(state));
    }
}
