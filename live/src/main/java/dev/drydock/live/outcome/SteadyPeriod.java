package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.Role;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveCounters.Counted;
import dev.drydock.record.LiveCounters.Period;
import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the {@link Period} of a trial in which its group worked undisturbed, and what was counted in it. */
public final class SteadyPeriod {

    /** Processor time comes in ticks of 10 ms, so a shorter time says too little. */
    private static final long SHORTEST_NANOS = 1_000_000_000L;

    /** The reading that is requested at the end of the load arrives a little after it. */
    private static final long LATE_NANOS = 100_000_000L;

    private final TrialData data;
    private final long from;
    private final long to;

    private SteadyPeriod(TrialData data, long from, long to) {
        this.data = data;
        this.from = from;
        this.to = to;
    }

    /**
     * Returns the period of a trial; empty if no operation succeeded in it, or a node was not read twice.
     *
     * @param generators the usage of the load generators
     * @param cores of the machine
     */
    public static Optional<Period> of(int variant, TrialData data, List<Usage> generators, MachineUse use, int cores) {
        long start = data.window().warmupNanos();
        long end = data.actions().stream()
                .filter(action -> action.what() != ControllerAction.What.REMARK)
                .mapToLong(action -> action.nanos() - data.beganNanos())
                .filter(time -> time >= 0)
                .reduce(data.window().endNanos(), Math::min);
        LongStream changes = data.events().stream()
                .filter(event -> event.what() == LiveEvent.What.ROLE || event.what() == LiveEvent.What.STARTED)
                .mapToLong(event -> event.nanos() - data.beganNanos());
        long[] cuts = LongStream.concat(LongStream.of(start, end), changes)
                .filter(time -> time >= start && time <= end)
                .sorted()
                .toArray();
        return IntStream.range(1, cuts.length)
                .mapToObj(i -> new SteadyPeriod(data, cuts[i - 1], cuts[i]))
                .max(Comparator.comparingLong(period -> period.to - period.from))
                .flatMap(longest -> longest.period(variant, generators, use, cores));
    }

    private Optional<Period> period(int variant, List<Usage> generators, MachineUse use, int cores) {
        List<Operation> operations = data.operations().orElse(List.of()).stream()
                .map(TrialData.Attempted::operation)
                .toList();
        long[] latencies = operations.stream()
                .filter(each -> each.outcome() == Outcome.OK && contains(each.completedNanos()))
                .mapToLong(Operation::latencyNanos)
                .sorted()
                .toArray();
        List<Counted> nodes = counted(data.nodes().stream(), data.counted());
        if (latencies.length == 0 || nodes.size() < data.nodes().size()) {
            return Optional.empty();
        }
        List<CounterReading> ofGenerators = generators.stream()
                .map(used -> new CounterReading(
                        data.beganNanos() + used.timeNanos(),
                        used.process(),
                        new TreeMap<>(Map.of(LiveCounters.PROCESSOR, used.processorNanos()))))
                .toList();
        return Optional.of(new Period(
                variant,
                data.number(),
                from,
                to,
                cores,
                cores * use.busyShare().orElse(0),
                operations.stream()
                        .filter(each -> contains(each.intendedNanos()))
                        .count(),
                latencies.length,
                latencies[latencies.length / 2],
                nodes,
                counted(generators.stream().map(Usage::process).distinct(), ofGenerators)));
    }

    private boolean contains(long time) {
        return time >= from && time < to;
    }

    private List<Counted> counted(Stream<String> processes, List<CounterReading> readings) {
        return processes.flatMap(process -> rise(process, readings).stream()).toList();
    }

    private Optional<Counted> rise(String process, List<CounterReading> all) {
        long latest = to == data.window().endNanos() ? to + LATE_NANOS : to;
        List<CounterReading> readings = all.stream()
                .filter(each ->
                        each.process().equals(process) && each.counters().containsKey(LiveCounters.PROCESSOR))
                .filter(each -> each.nanos() - data.beganNanos() >= from && each.nanos() - data.beganNanos() <= latest)
                .sorted(Comparator.comparingLong(CounterReading::nanos))
                .toList();
        if (readings.stream().anyMatch(SteadyPeriod::hasSyncs)) {
            // A busy store does not always deliver its metrics in time.
            readings = readings.stream().filter(SteadyPeriod::hasSyncs).toList();
        }
        long nanos = readings.isEmpty()
                ? 0
                : readings.getLast().nanos() - readings.getFirst().nanos();
        if (nanos < SHORTEST_NANOS) {
            return Optional.empty();
        }
        Map<String, Long> before = readings.getFirst().counters();
        SortedMap<String, Long> rise = new TreeMap<>(readings.getLast().counters());
        rise.replaceAll((name, count) -> count - before.getOrDefault(name, 0L));
        return Optional.of(new Counted(process, leads(process), nanos, rise));
    }

    private static boolean hasSyncs(CounterReading reading) {
        return reading.counters().containsKey(LiveCounters.SYNCS);
    }

    private boolean leads(String process) {
        return data.events().stream()
                .filter(event ->
                        event.what() == LiveEvent.What.ROLE && event.process().equals(process))
                .filter(event -> event.nanos() - data.beganNanos() <= from)
                .max(Comparator.comparingLong(LiveEvent::nanos))
                .filter(event -> event.detail().equals(Role.LEADER.name()))
                .isPresent();
    }
}
