package dev.drydock.paxos.multi;

import dev.drydock.paxos.multi.MultiPaxosMessage.TakeOver;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.membership.Configuration;
import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Operator;
import dev.drydock.paxos.multi.role.Operator.Handover;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.protocol.collection.OperatorRequests;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Handles operators' requests: changes of members, by a command in the log that takes effect alpha slots later ("Paxos
 * Made Simple", section 3), and leadership transfers.
 */
final class Operators {
    private static final Reply DONE = new Reply.Answered(new Administration.Done());

    private final QuorumSystem quorums;
    private final int window;
    private final Transitions transitions;

    Operators(MultiPaxosOptions options, Transitions transitions) {
        this.quorums = options.quorums();
        this.window = options.window();
        this.transitions = transitions;
    }

    MultiPaxosState onRequest(
            MultiPaxosState state, Leader leader, ClientRequest request, Effects<MultiPaxosMessage> effects) {
        if (request.command() instanceof Administration.TransferLeadership transfer) {
            return handOver(
                    state, leader, new Handover(Optional.of(request.id()), state.self(), 0), transfer.to(), effects);
        }
        List<NodeId> wanted = wanted(state.configurations(), (Administration) request.command());
        Optional<String> objection = objection(state, leader, request.id(), wanted);
        if (objection.isPresent()) {
            effects.explain(() -> LeaderReasons.refuses(objection.get()));
            effects.reply(request.id(), new Reply.Refused(objection.get()));
            return state;
        }
        // Even a request for the present members takes a slot, so that the group remembers it.
        Configuration latest = state.configurations().latest();
        boolean proposed = leader.operator().change().isPresent()
                || (latest.members().equals(wanted) && latest.requests().contains(request.id()));
        effects.explain(() -> LeaderReasons.changesMembers(wanted, proposed, window));
        Leader asked = waiting(leader, request.id(), Optional.of(wanted));
        return state.withRole(
                proposed
                        ? asked
                        : asked.withBacklog(asked.backlog()
                                .with(new Value.Reconfiguration(
                                        wanted, OperatorRequests.with(latest.requests(), request.id())))));
    }

    private static Leader waiting(Leader leader, RequestId request, Optional<List<NodeId>> members) {
        NodeMap<Long> sent = NodeMap.of(leader.peers(), 0L)
                .map((peer, none) -> leader.progressOf(peer).sent());
        return leader.withOperator(leader.operator().asking(request, members, sent));
    }

    /** Returns the requested members, in ascending order. */
    private static List<NodeId> wanted(Configurations configurations, Administration command) {
        TreeSet<NodeId> members = new TreeSet<>(configurations.latest().members());
        switch (command) {
            case Administration.ChangeMembers change -> {
                members.clear();
                members.addAll(change.members());
            }
            case Administration.AddMember add -> members.add(add.member());
            case Administration.RemoveMember remove -> members.remove(remove.member());
            case Administration.TransferLeadership transfer -> {}
        }
        return List.copyOf(members);
    }

    private Optional<String> objection(MultiPaxosState state, Leader leader, RequestId request, List<NodeId> wanted) {
        if (leader.operator().change().isEmpty() && !leader.mayServe(state.decided(), quorums)) {
            return Optional.of("the leader does not know yet what its predecessors have done; ask again");
        }
        if (OperatorRequests.haveLater(state.configurations().latest().requests(), request)) {
            return Optional.of("a later change of members has been asked for since");
        }
        if (wanted.isEmpty()) {
            return Optional.of("a group has at least one member");
        }
        if (leader.operator().change().isPresent()
                && !leader.operator().waiting().contains(request)) {
            return Optional.of("another change of members is under way; ask again");
        }
        return quorums.objection(wanted.size());
    }

    /** Takes whatever steps of the requested changes are possible. */
    MultiPaxosState proceed(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        boolean nothingToDo =
                leader.operator().waiting().isEmpty() && state.configurations().include(state.self());
        if (nothingToDo || !state.configurations().settled() || !mayForgetOldAcceptors(state, leader)) {
            return state;
        }
        Leader latest = leader;
        if (!leader.operator().waiting().isEmpty() && isDone(state, leader.operator())) {
            if (!isConfirmed(state, leader)) {
                return state;
            }
            effects.explain(() ->
                    LeaderReasons.answersOperator(leader.operator().change().isPresent()));
            effects.awaitPersisted();
            for (RequestId request : leader.operator().waiting()) {
                effects.reply(request, DONE);
            }
            latest = leader.withOperator(leader.operator().changed());
        }
        return state.configurations().include(state.self())
                ? state.withRole(latest)
                : stepDownAfterRemoval(state.withRole(latest), latest, effects);
    }

    /** Whether the members in effect are those of a request that waits, or no request asks for members. */
    private static boolean isDone(MultiPaxosState state, Operator operator) {
        Configuration current = state.configurations().latest();
        return operator.change().isEmpty()
                || (operator.change().get().equals(current.members())
                        && operator.waiting().stream().anyMatch(current.requests()::contains));
    }

    /**
     * Whether a phase-2 quorum has followed the leader since the requests arrived. A transfer to the leader itself would
     * otherwise succeed at a deposed one too.
     */
    private boolean isConfirmed(MultiPaxosState state, Leader leader) {
        NodeMap<Long> before = leader.operator().sentBefore();
        return quorums.isPhase2Quorum(
                state.configurations().current(),
                node -> node.equals(state.self())
                        || leader.progressOf(node).answered() > before.get(node).orElse(leader.sequence()));
    }

    /**
     * Whether the old acceptors are no longer needed: a phase-2 quorum of the new ones durably knows everything that
     * the old ones have chosen, so that every later phase 1 finds it. Only then is the operator answered.
     */
    private boolean mayForgetOldAcceptors(MultiPaxosState state, Leader leader) {
        long lastOfOld = state.configurations().latest().from() - 1;
        return lastOfOld == 0
                || quorums.isPhase2Quorum(
                        state.configurations().current(),
                        node -> node.equals(state.self())
                                || leader.progressOf(node).decided() >= lastOfOld);
    }

    /** Steps down after the leader has been removed from the acceptors. */
    private MultiPaxosState stepDownAfterRemoval(
            MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        effects.explain(LeaderReasons::leavesAfterRemoval);
        effects.send(mostAdvanced(state, leader).orElseThrow(), new TakeOver(state.promisedBallot()));
        return transitions.toFollower(state, state, effects);
    }

    private MultiPaxosState handOver(
            MultiPaxosState state,
            Leader leader,
            Handover by,
            Optional<NodeId> to,
            Effects<MultiPaxosMessage> effects) {
        RequestId request = by.request().orElseThrow();
        if (leader.operator().handover().flatMap(Handover::request).equals(by.request())) {
            effects.explain(() -> "is making this transfer already, and answers when it ends");
            return state;
        }
        Optional<NodeId> heir = to.or(() -> mostAdvanced(state, leader));
        if (heir.isEmpty() || !state.configurations().include(heir.get())) {
            String who = heir.map(node -> node + " is no member").orElse("there is no other member");
            effects.explain(() -> LeaderReasons.refuses(who + " that could lead"));
            effects.reply(request, new Reply.Refused(who + " that could lead"));
            return state;
        }
        if (heir.get().equals(state.self())) {
            effects.explain(() -> "leads already, and tells the operator so once a quorum confirms it");
            return state.withRole(waiting(leader, request, Optional.empty()));
        }
        if (leader.operator().handover().isPresent()) {
            effects.explain(() -> LeaderReasons.refuses("the leadership is being handed over already"));
            effects.reply(request, new Reply.Refused("the leadership is being handed over already; ask again"));
            return state;
        }
        effects.explain(() -> LeaderReasons.handsOver(heir.get()));
        effects.send(heir.get(), new TakeOver(state.promisedBallot()));
        // From here on acceptors may ignore this leader's lease, since the request may reach them at any later time.
        return state.withRole(leader.withOperator(
                        leader.operator().with(Optional.of(new Handover(Optional.of(request), heir.get(), 0))))
                .withLease(leader.lease().giveUp()));
    }

    private static Optional<NodeId> mostAdvanced(MultiPaxosState state, Leader leader) {
        Optional<NodeId> best = Optional.empty();
        for (NodeId node : state.configurations().current()) {
            boolean further = !node.equals(state.self())
                    && (best.isEmpty() || accepted(leader, node) > accepted(leader, best.get()));
            best = further ? Optional.of(node) : best;
        }
        return best;
    }

    private static long accepted(Leader leader, NodeId node) {
        return leader.progressOf(node).accepted().upTo();
    }

    /** Gives up a leadership transfer if this node still leads at the second check after its request. */
    Leader checkHandover(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        if (leader.operator().handover().isEmpty()) {
            return leader;
        }
        Handover handover = leader.operator().handover().get();
        if (handover.checks() == 0) {
            effects.send(handover.to(), new TakeOver(state.promisedBallot()));
            return leader.withOperator(
                    leader.operator().with(Optional.of(new Handover(handover.request(), handover.to(), 1))));
        }
        handover.request().ifPresent(id -> effects.reply(id, new Reply.Refused(handover.to() + " has not taken over")));
        return leader.withOperator(leader.operator().with(Optional.empty()));
    }
}
