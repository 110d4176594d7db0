package dev.drydock.raft;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.TimeoutNow;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.role.Leader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Mistakes in changes of members and in leadership transfers. */
final class MembershipMistakes {
    private MembershipMistakes() {}

    static List<SeededMistake<RaftState, RaftMessage, RaftOptions>> all() {
        return List.of(
                RaftMistakes.of(
                        "changes-members-early",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A new leader changes the members before it has committed an entry of its own term.",
                        "A leader commits an entry of its own term before it changes the members (the correction of 2015 to Raft dissertation §4.1).",
                        MembershipMistakes::changesMembersEarly),
                RaftMistakes.of(
                        "counts-only-new-members",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "With joint consensus, a leader commits with a majority of the new members alone.",
                        "A joint configuration needs a majority of the old members and one of the new (Raft §6).",
                        step -> CommitMistakes.miscounting(
                                step,
                                "it counts only the new members",
                                (state, leader) -> state.configuration()
                                        .settled()
                                        .agreedIndex(node -> Counting.matchIndex(state, leader, node)))),
                RaftMistakes.of(
                        "counts-learners",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A leader counts the copies of learners, which have no vote.",
                        "Only voting members count toward a majority (Raft §6).",
                        step -> CommitMistakes.miscounting(
                                step,
                                "it also counts learners",
                                (state, leader) -> agreedWith(
                                        state, leader, state.configuration().learners()))),
                RaftMistakes.of(
                        "removed-leader-counts-itself",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A leader that is removing itself from the group still counts its own copy.",
                        "A leader does not count itself in a configuration that leaves it out (Raft §6).",
                        step -> CommitMistakes.miscounting(
                                step,
                                "it also counts itself, although it is no longer a member",
                                (state, leader) -> agreedWith(state, leader, List.of(state.self())))),
                RaftMistakes.of(
                        "transfers-blindly",
                        RaftMistakes.LEADER_COMPLETENESS,
                        "A leader hands over to a node that lacks entries, and the voters do not check that node's log.",
                        "A leader brings its successor's log up to date, and the successor must win a normal election (Raft dissertation §3.10).",
                        MembershipMistakes::transfersBlindly));
    }

    private static RaftState changesMembersEarly(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        RaftState correct = step.preview();
        if (!(correct.role() instanceof Leader leader)
                || Commitment.knowsCommitIndex(correct)
                || correct.membership().configurations().latestIndex() > correct.commitIndex()) {
            return step.take();
        }
        RaftOptions options = step.options();
        Optional<Configuration> changed =
                new NextConfiguration(options).after(correct.configuration(), leader.tasks(), correct.self());
        if (changed.isEmpty()) {
            return step.take();
        }
        // To an operator's request, the correct leader says that it will wait.
        RaftState next = (step.input() instanceof Input.Request<RaftMessage> ? step.silent() : step).take();
        step.explain(() ->
                "changes the members by mistake: no entry of its term " + next.currentTerm() + " is committed yet");
        Transitions transitions = new Transitions(options);
        return new Reconfiguration(
                        options, transitions, new Replication(options, transitions), new Transfer(options, transitions))
                .append(next, leader, changed.get(), step.effects());
    }

    /** Returns the highest index that as many nodes have as a majority of the voters, counting these nodes too. */
    private static long agreedWith(RaftState state, Leader leader, List<NodeId> extra) {
        Configuration configuration = state.configuration();
        List<NodeId> counted = new ArrayList<>(configuration.voters());
        extra.stream().filter(node -> !configuration.isVoter(node)).forEach(counted::add);
        if (configuration.isJoint() || counted.size() == configuration.voters().size()) {
            return 0;
        }
        counted.sort(Comparator.comparingLong(node -> -Counting.matchIndex(state, leader, node)));
        return Counting.matchIndex(
                state, leader, counted.get(configuration.voters().size() / 2));
    }

    private static RaftState transfersBlindly(MistakenStep<RaftState, RaftMessage, RaftOptions> step) {
        if (step.message() instanceof RequestVote request && request.leadershipTransfer()) {
            return VoteMistakes.judgingLogs(step, last -> true);
        }
        RaftState next = step.take();
        if (step.input() instanceof Input.Request<RaftMessage> request
                && request.request().command() instanceof Administration.TransferLeadership
                && next.role() instanceof Leader leader) {
            leader.tasks().handover().filter(handover -> !handover.asked()).ifPresent(handover -> {
                step.explain(() -> "asks " + handover.to() + " to start an election at once by mistake: "
                        + handover.to() + " has not confirmed the whole log");
                step.effects().send(handover.to(), new TimeoutNow(next.currentTerm(), next.self()));
            });
        }
        return next;
    }
}
