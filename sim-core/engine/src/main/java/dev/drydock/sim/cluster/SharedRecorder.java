package dev.drydock.sim.cluster;

import dev.drydock.protocol.LargeValue;
import dev.drydock.record.Action;
import dev.drydock.record.Disruption;
import dev.drydock.record.Operation;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.record.course.Disturbances;
import dev.drydock.record.course.OperationStats;
import dev.drydock.record.course.ShardAnswers;
import dev.drydock.record.course.TimelineRecorder;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.FaultObserver;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.OperationObserver;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.function.Supplier;

/** Records what belongs to no single group: the operations of all clients, and the faults. */
final class SharedRecorder implements OperationObserver, FaultObserver {
    /** The timeline of the trial. */
    final TimelineRecorder course = new TimelineRecorder();

    /** Null without clients. */
    final OperationStats operations;

    /** Null unless there are clients, and several shards. */
    final ShardAnswers answers;

    /** Null without shards. */
    Shards shards;

    /** Of all groups, with the events of their containers and machines. */
    final Disturbances disturbances;

    private final Simulation simulation;
    private final Tracing tracing;
    private final long giveUpNanos;

    SharedRecorder(ClusterSpec spec, Simulation simulation, Tracing tracing) {
        this.simulation = simulation;
        this.tracing = tracing;
        this.disturbances = new Disturbances(spec.measure().durationNanos());
        this.giveUpNanos = spec.workload().map(WorkloadSpec::giveUpNanos).orElse(0L);
        this.operations =
                spec.workload().isPresent() ? new OperationStats(spec.measure().window(), spec.clientPlaces()) : null;
        int count = spec.division().shards();
        this.answers = operations != null && count > 1
                ? new ShardAnswers(
                        count, spec.measure().window(), spec.measure().startsRunning())
                : null;
        if (operations != null && spec.measure().startsRunning()) {
            operations.markRunning();
        }
    }

    @Override
    public void invoked(int shard, int site) {
        if (shards != null) {
            shards.invoked(shard, site);
        }
        if (answers != null) {
            answers.invoked(shard, simulation.now());
        }
    }

    @Override
    public Runnable began(String what, Disruption disruption, boolean cuts) {
        disturbed();
        disturbances.add(simulation.now());
        int band = course.open(simulation.now(), what, disruption);
        traced(What.FAULT, what);
        return () -> {
            disturbances.add(simulation.now());
            course.close(simulation.now(), band);
            traced(What.HEAL, what);
        };
    }

    @Override
    public void ended(int shard, int answerer, Operation operation, int attempts, Supplier<String> delay) {
        if (shards != null && answerer >= 0) {
            shards.answeredBy(shard, answerer);
        }
        if (answers != null) {
            answers.ended(shard, simulation.now(), operation);
        }
        operations.ended(simulation.now(), operation, attempts, delay);
        operations.limitMemory(simulation.now() - giveUpNanos, disturbances.lastOfLoad());
        tracing.hash().fold(operation.completedNanos());
        tracing.hash().fold(operation.outcome().name());
        String value = switch (operation.action()) {
            case Action.Read read -> read.value().orElse("");
            case Action.Write write -> write.value();
            case Action.Cas cas -> cas.value();
        };
        tracing.hash().foldText(LargeValue.size(value), LargeValue.hashInFull(value));
    }

    @Override
    public void traced(What what, String text) {
        tracing.tell(what, "-", "-", text);
    }

    @Override
    public void remarked(String text) {
        course.add(simulation.now(), TimelineEvent.Kind.REMARK, "-", 0, text);
        traced(What.REMARK, text);
    }

    /** Notes that answers after the load may be due to the quiet ending alone. */
    void markRescued() {
        operations.markRescued();
        if (answers != null) {
            answers.markRescued();
        }
    }

    /** Records the start of a fault. */
    void disturbed() {
        if (operations != null && !simulation.inPrelude()) {
            operations.startFault(simulation.now());
        }
    }
}
