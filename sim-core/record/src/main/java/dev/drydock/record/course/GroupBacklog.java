package dev.drydock.record.course;

import dev.drydock.record.FaultBand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides after a trial whether the backlog of a group's open loop kept growing, and no fault or spike explains that.
 *
 * @param lastingRate per second, at which the arrivals would go on; empty if it is not known
 * @param queues see {@link LoadCourse#endsQueueing}
 */
public record GroupBacklog(
        OperationStats operations, List<FaultBand> faults, Optional<Double> lastingRate, boolean queues, long end) {

    /**
     * Adds the measure, and returns the faults together with the spike.
     *
     * @param spikes finds a spike that is over by the end of the load, given which rates were too much for the group
     */
    public List<FaultBand> measure(
            Function<DoublePredicate, Optional<FaultBand>> spikes, Map<String, Double> measures) {
        List<Long> starts = starts();
        Optional<FaultBand> spike =
                spikes.apply(rate -> starts.stream().anyMatch(start -> operations.fallsShortOf(rate, start)));
        operations.measureOverload(
                starts,
                Stream.concat(excuses(starts.getLast()).stream(), spike.stream())
                        .toList(),
                measures);
        return Stream.concat(faults.stream(), spike.stream()).toList();
    }

    /** Returns 0, and the times from which a fault left too little capacity for good. */
    private List<Long> starts() {
        return Stream.concat(
                        Stream.of(0L),
                        faults.stream()
                                .filter(fault ->
                                        stays(fault) && fault.disruption().slowsNodes())
                                .map(FaultBand::fromNanos)
                                .filter(start -> lastingRate.isEmpty() || fallsShort(start)))
                .sorted()
                .toList();
    }

    /**
     * Returns the faults that may explain a backlog. One that stays is part of the capacity, unless operations wait for what it took away, such as
     * a quorum. Brief ones do not explain a throughput that is too low all the time.
     */
    private List<FaultBand> excuses(long start) {
        List<FaultBand> excuses = faults.stream()
                .filter(fault -> !stays(fault) || !(queues || fault.disruption().slowsNodes()))
                .toList();
        long covered = excuses.stream()
                .mapToLong(fault -> Math.max(0, Math.min(end, fault.untilNanos()) - Math.max(start, fault.fromNanos())))
                .sum();
        return queues && fallsShort(start) && covered < (end - start) / 10 ? List.of() : excuses;
    }

    private boolean fallsShort(long since) {
        return lastingRate.filter(rate -> operations.fallsShortOf(rate, since)).isPresent();
    }

    private boolean stays(FaultBand fault) {
        return fault.untilNanos() >= end;
    }
}
