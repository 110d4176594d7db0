package dev.drydock.sim.cluster;

import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.course.GroupBacklog;
import dev.drydock.record.course.LoadCourse;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.Saturation;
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
        LoadCourse load = store.causes.load;
        List<FaultBand> disturbances = new GroupBacklog(
                        store.recorder.operations,
                        faults,
                        Saturation.lastingRate(arrivals, end),
                        load.endsQueueing(),
                        end)
                .measure(tooMuch -> Saturation.spike(arrivals, end - 1, tooMuch), measures);
        boolean storm = hadStorm();
        if (storm) {
            store.causes.blameStorm();
        }
        boolean collapsed = load.endsCollapsed(storm ? List.of() : disturbances, end);
        boolean oneNodeDidAll = store.groups.size() == 1
                && store.shown.destination.answeringNodes() == 1
                && measures.getOrDefault(Measures.LOST_OPERATIONS, 1.0) == 0;
        // If the load is too much for any leader, it does not matter how or since when the operations were lost.
        boolean leaderFailed =
                store.groups.size() == 1 && !store.protocol.provider().servesAnywhere() && load.endsFailing(0);
        if (collapsed
                || ((oneNodeDidAll || leaderFailed) && store.shown.containers == null && saturatesOneNode(arrivals))) {
            measures.put(Measures.OVERLOADED, 1.0);
        }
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

    /** Returns true if the requests, their replies and applying the writes alone use up the processor of one node. */
    private boolean saturatesOneNode(ArrivalSpec arrivals) {
        double load = arrivals.meanPerSecond().orElse(0.0) / 1e9 * OperationCost.least(store);
        return Stream.of(
                        spec.cpu().perRequest(),
                        spec.cpu().perSend(),
                        spec.cpu().perApply())
                .flatMap(Optional::stream)
                .anyMatch(work -> Saturation.isCertain(arrivals, work, load));
    }
}
