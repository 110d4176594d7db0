package dev.drydock.raft;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Administration.AddMember;
import dev.drydock.protocol.Administration.ChangeMembers;
import dev.drydock.protocol.Administration.RemoveMember;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.raft.log.LogEntry.ConfigurationEntry;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.membership.Watch;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks;
import dev.drydock.raft.role.LeaderTasks.MemberChange;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Changes the members of the group (§6, dissertation chapter 4), one configuration at a time. */
final class Reconfiguration {
    private final Transitions transitions;
    private final Replication replication;
    private final Transfer transfer;
    private final CatchingUp catchingUp;
    private final NextConfiguration nextConfiguration;
    private final PermanentLearners permanent;

    Reconfiguration(RaftOptions options, Transitions transitions, Replication replication, Transfer transfer) {
        this.transitions = transitions;
        this.replication = replication;
        this.transfer = transfer;
        this.catchingUp = new CatchingUp(options, transitions);
        this.nextConfiguration = new NextConfiguration(options);
        this.permanent = PermanentLearners.of(options);
    }

    RaftState onRequest(
            RaftState state, Leader leader, RequestId request, Administration command, Effects<RaftMessage> effects) {
        List<NodeId> target = target(state.configuration(), leader.tasks(), command);
        Optional<MemberChange> underWay = leader.tasks().change();
        if (target.isEmpty()) {
            Reasons.refuse(request, "a group has at least one member", effects);
            return state;
        }
        if (state.configuration().isLaterThan(request)) {
            Reasons.refuse(request, "a later change of members has been asked for since", effects);
            return state;
        }
        if (underWay.isPresent() && !underWay.get().request().equals(request)) {
            Reasons.refuse(
                    request,
                    "another change of members is "
                            + (underWay.get().refusal().isPresent()
                                    ? "being undone"
                                    : "under way, to " + underWay.get().target()),
                    effects);
            return state;
        }
        if (underWay.isPresent()) {
            effects.explain(() -> "is making this change already, and answers when it is committed");
            return state;
        }
        effects.explain(() -> "will change the members to " + Reasons.names(target)
                + (mayAppend(state) ? "" : " once the last change and an entry of its own term are committed")
                + " (Raft §6)");
        Optional<NodeId> removed =
                command instanceof RemoveMember remove ? Optional.of(remove.member()) : Optional.empty();
        LeaderTasks changing =
                leader.tasks().withChange(Optional.of(new MemberChange(request, target, removed, Optional.empty())));
        return advance(state.withRole(leader.withTasks(changing)), effects);
    }

    /** Returns the voters that a command asks for. Learners that may still become voters count as members. */
    private List<NodeId> target(Configuration configuration, LeaderTasks tasks, Administration command) {
        TreeSet<NodeId> target = new TreeSet<>(configuration.voters());
        for (NodeId learner : configuration.learners()) {
            if (!permanent.has(configuration, learner)
                    && tasks.watch(learner).filter(Watch::hasFailed).isEmpty()) {
                target.add(learner);
            }
        }
        switch (command) {
            case ChangeMembers change -> {
                target.clear();
                target.addAll(change.members());
            }
            case AddMember add -> target.add(add.member());
            case RemoveMember remove -> target.remove(remove.member());
            case Administration.TransferLeadership other ->
                throw new IllegalArgumentException("this is not about members: " + other);
        }
        return List.copyOf(target);
    }

    RaftState onCatchUpTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        return advance(state.withRole(catchingUp.onTimeout(state, leader, effects)), effects);
    }

    /** Takes the next step of a change if one is possible. */
    RaftState advance(RaftState state, Effects<RaftMessage> effects) {
        if (!(state.role() instanceof Leader leader) || isQuiet(state, leader) || isQuietWithLearners(state, leader)) {
            return state;
        }
        Leader tracked = catchingUp.giveUp(state, catchingUp.track(state, leader, effects));
        if (!mayAppend(state)) {
            return state.withRole(tracked);
        }
        Leader released = answerIfDone(state, releaseRemoved(state, tracked, effects), effects);
        RaftState settled = state.withRole(released);
        Configuration current = state.configuration();
        if (!current.isJoint() && !current.isVoter(state.self())) {
            return stepDownAfterRemoval(settled, released, effects);
        }
        if (released.tasks().handover().isPresent()) {
            return settled;
        }
        Optional<Configuration> next = nextConfiguration.after(current, released.tasks(), state.self());
        return next.isPresent()
                ? append(settled, released, next.get(), effects)
                : settled.withRole(answerIfFailed(released, effects));
    }

    /** Whether there is nothing to do but replicate to voters and permanent learners. */
    private boolean isQuietWithLearners(RaftState state, Leader leader) {
        Configuration current = state.configuration();
        return leader.tasks().isIdle()
                && !current.isJoint()
                && current.isVoter(state.self())
                && permanent.areAllLearners(current)
                && leader.progress().size()
                        == current.voters().size() + current.learners().size() - 1;
    }

    /** Whether there is nothing to do but replicate to voters. */
    static boolean isQuiet(RaftState state, Leader leader) {
        // Every other member is a follower, so this number also shows that the leader is a voter.
        return leader.progress().size() == state.membership().configurations().plainVoters() - 1
                && leader.tasks().isIdle();
    }

    /**
     * Whether the leader may append a configuration: the latest one must be committed (dissertation §4.1), and so must
     * an entry of the leader's own term. Without the second condition, two leaders could each change the same old
     * configuration, and their results need not overlap (the correction of July 2015 on the raft-dev list).
     */
    static boolean mayAppend(RaftState state) {
        return state.membership().configurations().latestIndex() <= state.commitIndex()
                && Commitment.knowsCommitIndex(state);
    }

    /**
     * Appends a configuration and uses it at once (§6). Removed members keep receiving the log until it is committed.
     */
    RaftState append(RaftState state, Leader leader, Configuration next, Effects<RaftMessage> effects) {
        effects.explain(() -> "uses the new members at once, even before entry "
                + (state.log().lastIndex() + 1) + " is committed: " + Reasons.members(next) + " (Raft §6)");
        TreeSet<NodeId> followers = new TreeSet<>(next.everyone());
        followers.addAll(state.configuration().everyone());
        followers.remove(state.self());
        List<NodeId> learners = next.learners();
        LeaderTasks tasks = leader.tasks().watchingOnly(List.copyOf(followers));
        for (NodeId follower : followers) {
            if (!learners.contains(follower) && tasks.watch(follower).isPresent()) {
                tasks = tasks.with(tasks.watch(follower).get().withCatchUp(Optional.empty()));
            }
        }
        Leader changing = leader.withTasks(tasks)
                .withFollowers(List.copyOf(followers), state.log().lastIndex());
        RaftState appended =
                replication.append(state, changing, new ConfigurationEntry(state.currentTerm(), next), effects);
        return appended.withRole(catchingUp.track(appended, (Leader) appended.role(), effects));
    }

    /**
     * Sends removed members a last heartbeat, from which they learn that their removal is committed, so that they stop
     * starting elections.
     */
    private Leader releaseRemoved(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        List<NodeId> present = state.configuration().peersOf(state.self());
        if (leader.progress().size() == present.size()) {
            return leader;
        }
        effects.explain(() -> "tells those that have left the group, so that they start no elections (Raft §6)");
        LeaderTasks tasks = leader.tasks().watchingOnly(present);
        for (NodeId follower : leader.progress().nodes()) {
            if (!present.contains(follower)) {
                Progress last = leader.progress().get(follower).orElseThrow();
                tasks = tasks.removed(replication
                        .sendHeartbeat(state, follower, last, effects)
                        .sent());
            }
        }
        return leader.withTasks(tasks).withFollowers(present, state.log().lastIndex());
    }

    /** A leader that is not in the new configuration steps down once it is committed (§6, dissertation §4.2.2). */
    private RaftState stepDownAfterRemoval(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        effects.explain(() -> "steps down: it has led the change that removes itself, and that is committed (Raft §6)");
        answerIfFailed(leader, effects);
        leader.progress().map((peer, progress) -> replication.sendHeartbeat(state, peer, progress, effects));
        transfer.askSuccessor(state, leader, effects);
        return transitions.toFollower(state, state.currentTerm(), Optional.empty(), effects);
    }

    private Leader answerIfDone(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        Optional<MemberChange> change = leader.tasks().change();
        if (change.isEmpty()
                || change.get().refusal().isPresent()
                || !nextConfiguration.fulfills(state.configuration(), change.get(), leader.tasks())) {
            return leader;
        }
        effects.explain(
                () -> "has changed the members to " + Reasons.names(change.get().target()) + " (Raft §6)");
        effects.reply(change.get().request(), new Reply.Answered(new Administration.Done()));
        return leader.withTasks(leader.tasks().withChange(Optional.empty()));
    }

    /** A failure is certain only when no step is left: a later leader would promote a newcomer whose removal is not committed. */
    private static Leader answerIfFailed(Leader leader, Effects<RaftMessage> effects) {
        Optional<MemberChange> change = leader.tasks().change();
        if (change.flatMap(MemberChange::refusal).isEmpty()) {
            return leader;
        }
        Reasons.refuse(change.get().request(), change.get().refusal().get(), effects);
        return leader.withTasks(leader.tasks().withChange(Optional.empty()));
    }
}
