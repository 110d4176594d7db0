package dev.drydock.sim.cluster;

import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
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
        List<Long> starts = starts(arrivals);
        Optional<FaultBand> spike = Saturation.spike(
                arrivals, end - 1, rate -> starts.stream().anyMatch(start -> fallsShortOf(rate, start)));
        store.recorder.operations.measureOverload(
                starts,
                Stream.concat(excuses(arrivals, starts.getLast()).stream(), spike.stream())
                        .toList(),
                measures);
        boolean storm = hadStorm();
        if (storm) {
            store.causes.blameStorm();
        }
        LoadCourse load = store.causes.load;
        boolean collapsed = load.endsCollapsed(
                storm
                        ? List.of()
                        : Stream.concat(faults.stream(), spike.stream()).toList(),
                end);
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

    /** Returns 0, and the times from which a fault left too little capacity for good. */
    private List<Long> starts(ArrivalSpec arrivals) {
        Optional<Double> rate = Saturation.lastingRate(arrivals, end);
        return Stream.concat(
                        Stream.of(0L),
                        faults.stream()
                                .filter(fault ->
                                        stays(fault) && fault.disruption().slowsNodes())
                                .map(FaultBand::fromNanos)
                                .filter(start -> rate.isEmpty() || fallsShortOf(rate.get(), start)))
                .sorted()
                .toList();
    }

    /**
     * Returns the faults that may explain a backlog. One that stays is part of the capacity, unless operations wait for what it took away, such as
     * a quorum. Brief ones do not explain a throughput that is too low all the time.
     */
    private List<FaultBand> excuses(ArrivalSpec arrivals, long start) {
        boolean queues = store.causes.load.endsQueueing();
        List<FaultBand> excuses = faults.stream()
                .filter(fault -> !stays(fault) || !(queues || fault.disruption().slowsNodes()))
                .toList();
        long covered = excuses.stream()
                .mapToLong(fault -> Math.max(0, Math.min(end, fault.untilNanos()) - Math.max(start, fault.fromNanos())))
                .sum();
        boolean tooSlow = queues
                && Saturation.lastingRate(arrivals, end)
                        .filter(rate -> fallsShortOf(rate, start))
                        .isPresent();
        return tooSlow && covered < (end - start) / 10 ? List.of() : excuses;
    }

    private boolean fallsShortOf(double perSecond, long since) {
        return store.recorder.operations.fallsShortOf(perSecond, since);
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
