package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.membership.CatchUp;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.membership.Watch;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks;
import dev.drydock.raft.role.LeaderTasks.MemberChange;
import java.util.Optional;

/**
 * Tracks how far the leader's learners have caught up, and gives up on those that are too slow (dissertation §4.2.1).
 */
final class CatchingUp {
    private final RaftOptions options;
    private final Transitions transitions;
    private final PermanentLearners permanent;

    CatchingUp(RaftOptions options, Transitions transitions) {
        this.options = options;
        this.transitions = transitions;
        this.permanent = PermanentLearners.of(options);
    }

    /** Updates the progress of every learner that is to become a voter, and starts tracking new ones. */
    Leader track(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        long lastIndex = state.log().lastIndex();
        LeaderTasks latest = leader.tasks();
        boolean begun = false;
        for (NodeId learner : state.configuration().learners()) {
            Watch watch = latest.watch(learner).orElse(Watch.of(learner));
            if (permanent.has(state.configuration(), learner) && !latest.isToVote(learner)) {
                latest = latest.with(watch.withCatchUp(Optional.empty()));
                continue;
            }
            begun |= watch.catchUp().isEmpty();
            CatchUp course = watch.catchUp().orElse(CatchUp.from(lastIndex));
            long matchIndex =
                    leader.progress().get(learner).map(Progress::matchIndex).orElse(0L);
            CatchUp further =
                    watch.doubt().isPresent() ? course : course.reached(matchIndex, lastIndex, options.catchUpRounds());
            if (watch.catchUp().isEmpty() || !further.equals(course)) {
                latest = latest.with(watch.withCatchUp(Optional.of(further)));
            }
        }
        if (begun) {
            transitions.restartCatchUpTimer(effects);
        }
        return leader.withTasks(latest);
    }

    /** Adds an election timeout to the time that each learner has taken. */
    Leader onTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        long limit = Math.max(
                1,
                options.catchUpTimeout().toNanos() / options.electionTimeout().minNanos());
        LeaderTasks latest = leader.tasks();
        boolean underWay = false;
        for (Watch watch : leader.tasks().watches()) {
            if (watch.catchUp().isPresent()) {
                latest = latest.with(
                        watch.withCatchUp(Optional.of(watch.catchUp().get().waited(limit))));
                underWay = true;
            }
        }
        if (underWay) {
            effects.explain(() -> "gives the newcomers more time to catch up with its log (Raft dissertation §4.2.1)");
            transitions.restartCatchUpTimer(effects);
        } else {
            effects.explain(() -> "waits for nobody: no newcomer is catching up with its log");
        }
        return leader.withTasks(latest);
    }

    /**
     * Gives up on learners that took too long: "The leader should abort the change" if the new server cannot catch up
     * (dissertation §4.2.1). Newcomers are removed again; a demoted member stays a learner and gets another chance.
     */
    Leader giveUp(RaftState state, Leader leader) {
        LeaderTasks latest = leader.tasks();
        Configuration configuration = state.configuration();
        for (Watch watch : leader.tasks().watches()) {
            if (watch.hasFailed()) {
                latest = fail(latest, watch.node(), configuration);
                if (isMember(configuration, watch.node())) {
                    latest = latest.with(watch.withCatchUp(
                            Optional.of(CatchUp.from(state.log().lastIndex()))));
                }
            }
        }
        return leader.withTasks(latest);
    }

    /** Whether the learner is a demoted voter or a permanent learner, rather than a newcomer. */
    private boolean isMember(Configuration configuration, NodeId learner) {
        return configuration.isReturning(learner) || permanent.has(configuration, learner);
    }

    private LeaderTasks fail(LeaderTasks tasks, NodeId late, Configuration configuration) {
        Optional<MemberChange> change = tasks.change();
        if (change.isEmpty() || !change.get().target().contains(late)) {
            return tasks;
        }
        MemberChange failed = change.get()
                .failed(late + " has not caught up with the log within catchUpTimeout ("
                        + options.catchUpTimeout().toMillis() + " ms) or catchUpRounds (" + options.catchUpRounds()
                        + "); the voters are " + configuration.voters());
        LeaderTasks latest = tasks.withChange(Optional.of(failed));
        for (Watch watch : tasks.watches()) {
            boolean newcomer = change.get().target().contains(watch.node()) && !isMember(configuration, watch.node());
            if (newcomer && watch.catchUp().isPresent()) {
                latest = latest.with(
                        watch.withCatchUp(Optional.of(watch.catchUp().get().ended(CatchUp.Outcome.FAILED))));
            }
        }
        return latest;
    }
}
