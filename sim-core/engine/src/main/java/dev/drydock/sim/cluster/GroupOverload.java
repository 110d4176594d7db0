package dev.drydock.sim.cluster;

import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.course.LoadCourse;
import dev.drydock.record.course.OperationStats;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.Saturation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides after a trial whether a group with open-loop clients has no steady state, and whether resends are the cause. */
record GroupOverload(ClusterSpec spec, Store<?, ?> store, List<FaultBand> faults, long end) {

    void measure(Map<String, Double> measures) {
        ArrivalSpec arrivals = spec.workload().orElseThrow().starts();
        if (arrivals instanceof ArrivalSpec.Closed || arrivals instanceof ArrivalSpec.Paced) {
            return;
        }
        measureBacklog(arrivals, measures);
        boolean storm = hadStorm();
        if (storm) {
            store.causes.blameStorm();
        }
        LoadCourse load = store.causes.load;
        boolean collapsed = load.endsCollapsed()
                && (storm || faults.stream().noneMatch(fault -> !stays(fault) && load.mayExplainCollapse(fault)));
        boolean oneNodeDidAll = store.groups.size() == 1
                && store.shown.destination.answeringNodes() == 1
                && measures.getOrDefault(Measures.LOST_OPERATIONS, 1.0) == 0;
        if (collapsed || (oneNodeDidAll && store.shown.containers == null && saturatesOneNode(arrivals))) {
            measures.put(Measures.OVERLOADED, 1.0);
        }
    }

    /** A fault that stays is part of the capacity, unless operations wait for what it took away, such as a quorum. */
    private void measureBacklog(ArrivalSpec arrivals, Map<String, Double> measures) {
        OperationStats operations = store.recorder.operations;
        List<FaultBand> excuses = new ArrayList<>();
        List<Long> starts = new ArrayList<>(List.of(0L));
        for (FaultBand fault : faults) {
            if (stays(fault) && fault.disruption().slowsNodes()) {
                starts.add(fault.fromNanos());
            } else if (!stays(fault) || !store.causes.load.endsQueueing()) {
                excuses.add(fault);
            }
        }
        Saturation.spike(arrivals, end - 1, operations::fallsShortOf).ifPresent(excuses::add);
        operations.measureOverload(starts, excuses, measures);
    }

    private boolean stays(FaultBand fault) {
        return fault.untilNanos() >= end;
    }

    /**
     * The load of calling services depends on the answers. The capacity is not known for containers, slowed nodes, and
     * proposers that all compete for each slot.
     */
    private boolean hadStorm() {
        return store.causes.load.hasFutileResends()
                && spec.callers().isEmpty()
                && store.shown.containers == null
                && (store.causes.condition().hasLeaders()
                        || store.protocol.tuning().conflicts())
                && store.groups.stream()
                        .noneMatch(group -> group.destination.diagnosis().wasSlowedAfter(end - 1))
                && store.causes.load.isStorm(OperationCost.of(store), store.lastDisturbance());
    }

    /** Returns true if the requests and their replies alone use up the processor of one node. */
    private boolean saturatesOneNode(ArrivalSpec arrivals) {
        double perNano = arrivals.meanPerSecond().orElse(0.0) / 1e9;
        List<Distribution> parts = Stream.of(spec.cpu().perRequest(), spec.cpu().perSend())
                .flatMap(Optional::stream)
                .toList();
        double cores = Math.min(1, spec.cpu().sharedMillicores().orElse(1000) / 1000.0);
        double load = perNano * parts.stream().mapToDouble(Distribution::mean).sum() / cores;
        return parts.stream().anyMatch(work -> Saturation.isCertain(arrivals, work, load));
    }
}
