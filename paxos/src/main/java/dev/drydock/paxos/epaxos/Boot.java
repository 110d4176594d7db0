package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosRecord.Checkpointed;
import dev.drydock.paxos.epaxos.EPaxosRecord.InstanceChanged;
import dev.drydock.paxos.epaxos.EPaxosState.Rounds;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.collection.LongMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Starts a replica from its journal. It keeps its promises and acceptances, executes the committed commands again, and
 * resumes the instances that it leads.
 */
final class Boot {
    private final Execution execution;
    private final PreAcceptance preAcceptance;
    private final Acceptance acceptance;
    private final Timeouts timeouts;
    private final QuorumChoice choice;

    Boot(
            Execution execution,
            PreAcceptance preAcceptance,
            Acceptance acceptance,
            Timeouts timeouts,
            QuorumChoice choice) {
        this.execution = execution;
        this.preAcceptance = preAcceptance;
        this.acceptance = acceptance;
        this.timeouts = timeouts;
        this.choice = choice;
    }

    /** Returns the state of a replica before its journal is read. */
    static EPaxosState empty(Start start) {
        Replicas replicas = new Replicas(start.self(), start.members());
        return new EPaxosState(
                replicas,
                Spaces.empty(replicas.size()),
                Conflicts.none(replicas.size()),
                LongMap.empty(),
                LongMap.empty(),
                Waits.NONE,
                Checkpoints.none(replicas),
                new Rounds(0, Deps.none(replicas.size())),
                Thrift.NONE);
    }

    void start(Step step, Start start) {
        if (start.condition() == Start.Condition.CORRUPT) {
            // Promises and acceptances that others rely on may be lost. If the replica went on, it could break any of
            // them.
            step.effects()
                    .halt("the journal of " + start.self()
                            + " is corrupt: promises or acceptances that it had acknowledged may be missing");
            return;
        }
        if (step.replicas().place() < 0) {
            step.effects().halt(start.self() + " is not a member of its group, and an EPaxos group takes none in");
            return;
        }
        replay(step, start);
        timeouts.startTimers(step);
        choice.start(step);
    }

    private void replay(Step step, Start start) {
        Map<Instance, InstanceState> kept = new TreeMap<>();
        TreeSet<Instance> executed = new TreeSet<>();
        for (JournalRecord record : start.journal()) {
            switch ((EPaxosRecord) record) {
                case Checkpointed first -> {
                    restore(step, first);
                    first.checkpoint().beyond().stream().map(Commit::instance).forEach(executed::add);
                }
                case InstanceChanged changed -> kept.put(changed.instance(), changed.state());
            }
        }
        kept.forEach((instance, state) -> keep(step, instance, state));
        // Instances that need no execution come first, so that they are not executed as dependencies of others.
        kept.forEach((instance, state) -> {
            if (state.noOp() || executed.contains(instance) || isInCheckpoint(step, instance)) {
                markExecuted(step, instance);
            }
        });
        kept.keySet().forEach(instance -> resume(step, instance));
    }

    private void resume(Step step, Instance instance) {
        InstanceState state = step.state().instance(instance);
        boolean led = instance.replica().equals(step.replicas().self())
                && state.promised().equals(Ballot.NONE);
        if (state.isCommitted()) {
            execution.onReplayed(step, instance);
        } else if (led && state.status() == Status.PRE_ACCEPTED) {
            preAcceptance.resume(step, instance, state.attributes());
        } else if (led && state.status() == Status.ACCEPTED) {
            acceptance.resume(step, instance);
        }
    }

    private static boolean isInCheckpoint(Step step, Instance instance) {
        return instance.number() <= step.state().space(instance).executed();
    }

    private static void restore(Step step, Checkpointed first) {
        step.effects().restore(first.checkpoint().machine());
        EPaxosState state = step.state().withConflicts(first.checkpoint().conflicts());
        for (int place = 0; place < step.replicas().size(); place++) {
            long executed = first.checkpoint().executed().at(place);
            long trimmed = first.trimmed().at(place);
            state = state.withSpace(place, new Space(LongMap.empty(), executed, executed, executed, executed, trimmed));
        }
        step.become(state.withCheckpoints(state.checkpoints()
                .written(first.checkpoint())
                .persisted(step.replicas().self())));
    }

    private static void keep(Step step, Instance instance, InstanceState state) {
        if (instance.number() > step.state().space(instance).trimmed()) {
            step.put(instance, state.isExecuted() ? state.notExecuted() : state);
            step.heardOf(state.attributes().deps());
        }
    }

    private static void markExecuted(Step step, Instance instance) {
        InstanceState known = step.state().space(instance).get(instance.number());
        if (known == null || !known.isCommitted()) {
            return;
        }
        int place = step.place(instance);
        step.put(instance, known.executedAs(0));
        known.command()
                .ifPresent(command -> step.become(step.state()
                        .withConflicts(
                                known.noOp()
                                        ? step.state().conflicts().noOp(place, instance.number(), command)
                                        : step.state().conflicts().executed(place, instance.number(), command))));
    }

    /** Whether a node is another replica of this group, so that its messages are accepted. */
    static boolean isPeer(EPaxosState state, NodeId node) {
        return state.replicas().place(node) >= 0;
    }
}
