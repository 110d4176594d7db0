package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.membership.Watch;
import dev.drydock.raft.role.LeaderTasks;
import dev.drydock.raft.role.LeaderTasks.MemberChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans a change of members: chooses the next configuration on the way to the requested one. */
final class NextConfiguration {
    private final MembershipChange way;
    private final PermanentLearners permanent;

    NextConfiguration(RaftOptions options) {
        this.way = options.membership();
        this.permanent = PermanentLearners.of(options);
    }

    /** Returns the configuration that follows a committed one; empty if there is nothing to change now. */
    Optional<Configuration> after(Configuration current, LeaderTasks tasks, NodeId self) {
        if (current.isJoint()) {
            // Once C_old,new has been committed, it is safe for the leader to create C_new (§6).
            return Optional.of(current.settled());
        }
        return demotion(current, tasks)
                .or(() -> dropFailedNewcomer(current, tasks))
                .or(() -> tasks.change()
                                .filter(change -> change.refusal().isEmpty())
                                .isPresent()
                        ? stepOf(tasks.change().get(), current, tasks, self)
                        : promotion(changeable(current.learners(), current, tasks), current, tasks));
    }

    /**
     * Returns the next step of a request, which records it. Even a request for the present members gets an entry: its commit
     * shows that they are current, and that earlier requests are outdated.
     */
    private Optional<Configuration> stepOf(MemberChange change, Configuration current, LeaderTasks tasks, NodeId self) {
        boolean unrecorded =
                current.voters().equals(change.target()) && !current.requests().contains(change.request());
        return stepToward(change.target(), current, tasks, self)
                .or(() -> Optional.of(current).filter(any -> unrecorded))
                .map(next -> next.askedBy(change.request()));
    }

    /** Whether a committed configuration fulfills a request, even if a member has been demoted since. */
    boolean fulfills(Configuration current, MemberChange change, LeaderTasks tasks) {
        return !current.isJoint()
                && current.requests().contains(change.request())
                && change.target().stream().allMatch(node -> current.isVoter(node) || current.isReturning(node))
                && leaving(change.target(), current, tasks).isEmpty();
    }

    private List<NodeId> leaving(List<NodeId> target, Configuration current, LeaderTasks tasks) {
        return changeable(minus(current.everyone(), target), current, tasks);
    }

    /** Leaves out the permanent learners that no operator has asked about. */
    private List<NodeId> changeable(List<NodeId> nodes, Configuration current, LeaderTasks tasks) {
        return nodes.stream()
                .filter(node -> !permanent.stays(current, tasks, node))
                .toList();
    }

    /** Demotes a member whose journal was corrupt to a learner ({@link Rejoining}); a permanent learner only before its promotion. */
    private Optional<Configuration> demotion(Configuration current, LeaderTasks tasks) {
        for (Watch watch : tasks.watches()) {
            NodeId node = watch.node();
            boolean marked =
                    watch.doubt().isPresent() && watch.doubt().get().mark().isPresent();
            boolean wanted = !permanent.has(current, node) || tasks.isToVote(node);
            if (marked && wanted && !watch.doubt().get().isAnsweredBy(current, node)) {
                long mark = watch.doubt().get().mark().getAsLong();
                return Optional.of(through(way, current, current.demoted(node, mark)));
            }
        }
        return Optional.empty();
    }

    /** Removes a newcomer that did not catch up. */
    private static Optional<Configuration> dropFailedNewcomer(Configuration current, LeaderTasks tasks) {
        return tasks.watches().stream()
                .filter(watch -> watch.hasFailed() && current.learners().contains(watch.node()))
                .findFirst()
                .map(watch -> current.without(watch.node()));
    }

    private Optional<Configuration> promotion(List<NodeId> learners, Configuration current, LeaderTasks tasks) {
        return learners.stream()
                .filter(learner -> isReady(learner, tasks))
                .findFirst()
                .map(learner -> through(way, current, current.promoted(learner)));
    }

    private static boolean isReady(NodeId learner, LeaderTasks tasks) {
        return tasks.watch(learner).filter(Watch::isReady).isPresent();
    }

    /** Adds all newcomers as learners first. Once they have caught up, the voters change. */
    private Optional<Configuration> stepToward(
            List<NodeId> target, Configuration current, LeaderTasks tasks, NodeId self) {
        List<NodeId> newcomers = minus(minus(target, current.voters()), current.learners());
        if (!newcomers.isEmpty()) {
            return Optional.of(current.withLearners(newcomers));
        }
        List<NodeId> learners = minus(target, current.voters());
        if (learners.stream().anyMatch(learner -> !isReady(learner, tasks))) {
            return Optional.empty();
        }
        List<NodeId> leaving = leaving(target, current, tasks);
        return way == MembershipChange.JOINT
                ? allAtOnce(target, leaving, current)
                : promotion(learners, current, tasks).or(() -> removal(leaving, current, self));
    }

    private Optional<Configuration> allAtOnce(List<NodeId> target, List<NodeId> leaving, Configuration current) {
        Configuration goal = current;
        for (NodeId learner : minus(target, current.voters())) {
            goal = goal.promoted(learner);
        }
        for (NodeId node : leaving) {
            goal = goal.without(node);
        }
        return goal.equals(current) ? Optional.empty() : Optional.of(through(way, current, goal));
    }

    /** Removes one server. The leader itself goes last, since it then steps down. */
    private static Optional<Configuration> removal(List<NodeId> leaving, Configuration current, NodeId self) {
        if (leaving.isEmpty()) {
            return Optional.empty();
        }
        List<NodeId> others = minus(leaving, List.of(self));
        return Optional.of(current.without(others.isEmpty() ? self : others.get(0)));
    }

    /** Returns the goal itself, or C_old,new on the way to it if voters change and joint consensus is configured. */
    private static Configuration through(MembershipChange way, Configuration current, Configuration goal) {
        return way == MembershipChange.JOINT && !goal.voters().equals(current.voters())
                ? goal.jointWith(current)
                : goal;
    }

    private static List<NodeId> minus(List<NodeId> nodes, List<NodeId> others) {
        List<NodeId> rest = new ArrayList<>(nodes);
        rest.removeAll(others);
        return rest;
    }
}
