package dev.drydock.live.outcome;

import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.History;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Cost;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.OperationStats;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Computes the outcome of a live trial in the form, and with the measures, of a simulated one. */
public final class LiveOutcome {
    /** Real systems are only asked for their roles, which shows neither their messages nor each of their elections. */
    private static final List<String> OF_REAL_NODES =
            List.of(Measures.LEADERLESS_TOTAL, Measures.LEADERLESS_LONGEST, Measures.LEADERLESS_MEAN);

    private final TrialData data;
    private final Window window;
    private final List<TimedEvent> events;
    private final CounterTotals counts;
    private final GroupCosts costs;
    private final Replay replay;
    private final List<ServiceOutcome> services = new ArrayList<>();
    private final Map<String, ServerHistory> histories = new TreeMap<>();
    private final TrialOutcome trial;

    private LiveOutcome(TrialData data) {
        this.data = data;
        this.window = data.window();
        this.events = TimedEvent.of(data);
        this.counts = CounterTotals.of(data);
        this.costs = new GroupCosts(counts, data.nodes());
        this.replay = new Replay(data, costs);
        data.services().forEach(served -> histories.put(served.service(), new ServerHistory(served, data)));
        this.trial = outcome();
    }

    /**
     * Computes the outcome. The history is not checked here, because that is done in the same way for simulated and
     * live trials.
     *
     * @throws IllegalArgumentException when the material is inconsistent
     */
    public static LiveOutcome of(TrialData data) {
        return new LiveOutcome(data);
    }

    /** Returns the record, the history and the latencies. */
    public TrialOutcome trial() {
        return trial;
    }

    /** Returns sentences about measures that are missing because of a fault, or differ from the simulator's. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        services.forEach(service -> service.note().ifPresent(notes::add));
        if (data.tenants().stream().anyMatch(use -> use.throttledPeriods() > 0)) {
            notes.add("Java's timers make every period of a limit an active one, so at a low load the share of"
                    + " throttled periods is lower than simulated.");
        }
        return notes;
    }

    /**
     * Returns the most cores that Java used in any container of the scenario besides the work that the scenario asks for;
     * empty without containers.
     */
    public OptionalDouble javaCores() {
        return data.tenants().stream()
                .map(use -> use.tenant().process())
                .filter(process -> counts.knows(process::equals, CounterReading.PROCESS))
                .mapToDouble(process ->
                        Math.max(0, javaNanos(process, window.endNanos()) - javaNanos(process, window.warmupNanos()))
                                / (window.endNanos() - window.warmupNanos()))
                .max();
    }

    private double javaNanos(String process, long time) {
        return counts.sum(process::equals, CounterReading.PROCESS, time)
                - counts.sum(process::equals, CounterReading.COMPUTED, time);
    }

    private TrialOutcome outcome() {
        events.stream().filter(event -> event.time() <= window.endNanos()).forEach(replay::replay);
        List<Ending> endings = new ArrayList<>();
        replay.ending(window.endNanos()).ifPresent(endings::add);
        for (int i = 0; i < data.services().size(); i++) {
            services.add(new ServiceOutcome(
                    data.services().get(i),
                    counts,
                    data,
                    DisplayNames.prefix(data, i),
                    histories,
                    replay.isInTrouble(window.endNanos())));
        }
        services.forEach(service -> service.ending(data.actions()).ifPresent(endings::add));
        events.stream().filter(event -> event.time() > window.endNanos()).forEach(replay::replay);
        replay.begin();
        long end = Math.max(
                window.endNanos(), events.isEmpty() ? 0 : events.getLast().time());
        SortedMap<String, Double> measures = measures();
        List<SeriesPoint> series = series();
        Recording recording = new Recording();
        replay.operations.ifPresent(operations -> operations.record(data.operationsOffered(), 0, recording));
        replay.causes.ifPresent(causes -> causes.record(replay.operations.orElseThrow(), recording));
        Map<String, RequestCauses> ofRequests = requestCauses();
        services.forEach(service -> service.record(ofRequests, recording));
        data.lists().ifPresent(lists -> lists.tracks().forEach(recording::add));
        List<Verdict> verdicts = verdicts(endings);
        recording.accounted().ifPresent(verdict -> verdicts.add(verdicts.size() - 1, verdict));
        TrialRecord record = new TrialRecord(
                data.number(),
                data.seed(),
                TraceHash.of(events),
                events.size(),
                end,
                measures,
                verdicts,
                timeline(),
                replay.course.bands(end),
                series,
                loads(),
                null,
                censored(measures),
                null,
                null,
                recording.tracks(),
                null,
                replay.falseStart,
                recording.causes(),
                recording.times());
        return new TrialOutcome(record, history(), latencies(), counted(), recording.withUnanswered());
    }

    private Map<String, RequestCauses> requestCauses() {
        Map<String, RequestCauses> causes = new TreeMap<>();
        for (TrialData.Served served : data.services()) {
            CallCauses calls = new CallCauses(
                    served,
                    causes::get,
                    operation -> replay.attempts.orElseThrow().times(operation));
            causes.put(served.service(), new RequestCauses(served, histories.get(served.service()), calls));
        }
        return causes;
    }

    /** Returns what protocols and policies counted in the measured time. */
    private Map<String, Long> counted() {
        Map<String, Long> counted = new TreeMap<>();
        for (String name : counts.after(CounterReading.COUNTED)) {
            String counter = CounterReading.COUNTED + name;
            double before = counts.sum(process -> true, counter, window.warmupNanos());
            counted.put(name, Math.round(counts.sum(process -> true, counter, window.endNanos()) - before));
        }
        return counted;
    }

    private SortedMap<String, Double> measures() {
        SortedMap<String, Double> measures = new TreeMap<>();
        if (costs.isKnown()) {
            long succeeded = replay.operations.map(OperationStats::succeeded).orElse(0L);
            costs.at(window.endNanos()).measure(costs.at(window.warmupNanos()), succeeded, measures);
            Cost.measureCommits(counted(), measures);
            measures.keySet()
                    .removeIf(name ->
                            name.equals(Measures.CHECKPOINT_BYTES) && !costs.knows(CounterReading.CHECKPOINT_BYTES));
        }
        costs.advance(window.endNanos());
        replay.leadership.measure(window.endNanos(), measures);
        keepMeasured(measures);
        data.lists().ifPresent(lists -> measures.putAll(lists.measures()));
        replay.operations.ifPresent(operations -> operations.measure(window.endNanos(), measures));
        if (!data.layout().closedLoop()) {
            replay.measureOverload(window.endNanos(), data.layout(), measures);
        }
        if (!services.isEmpty() && measures.containsKey(Measures.OVERLOADED)) {
            measures.put(Measures.OVERLOADED_OPERATIONS, measures.remove(Measures.OVERLOADED));
        }
        List<FaultBand> passing = new ArrayList<>();
        data.services().forEach(served -> passing.addAll(replay.passing(served.calls())));
        services.forEach(service -> passing.addAll(service.passing()));
        services.forEach(service -> service.measure(measures, passing));
        TenantUse.measure(data.tenants(), measures);
        return measures;
    }

    private void keepMeasured(Map<String, Double> ofNodes) {
        if (data.layout().realNodes()) {
            ofNodes.keySet().retainAll(OF_REAL_NODES);
        }
    }

    private List<TimelineEvent> timeline() {
        List<TimelineEvent> events = new ArrayList<>(replay.course.timeline());
        data.lists().ifPresent(lists -> {
            events.addAll(lists.timeline());
            events.sort(Comparator.comparingLong(TimelineEvent::timeNanos));
        });
        return events;
    }

    private SortedMap<String, Double> censored(SortedMap<String, Double> measures) {
        SortedMap<String, Double> times = new TreeMap<>();
        replay.leadership.censored(window.endNanos(), measures, times);
        keepMeasured(times);
        data.lists().ifPresent(lists -> times.putAll(lists.censored()));
        replay.operations.ifPresent(operations -> operations.censored(window.endNanos(), measures, times));
        services.forEach(service -> service.censored(times));
        return times;
    }

    private List<Verdict> verdicts(List<Ending> endings) {
        List<Verdict> verdicts = new ArrayList<>();
        replay.progress().ifPresent(verdicts::add);
        List<Miss> missing = new ArrayList<>();
        data.operations().filter(List::isEmpty).ifPresent(none -> missing.add(Miss.NO_OPERATION));
        missing.addAll(data.missing());
        replay.leadership.missing().ifPresent(missing::add);
        verdicts.add(Completeness.verdict(missing, endings));
        return verdicts;
    }

    private List<SeriesPoint> series() {
        return services.isEmpty()
                ? replay.operations.map(each -> each.series(window.endNanos())).orElse(List.of())
                : services.getFirst().series();
    }

    private List<ServerLoad> loads() {
        return services.stream().flatMap(service -> service.loads().stream()).toList();
    }

    private History history() {
        return new History(
                data.operations().orElse(List.of()).stream()
                        .map(TrialData.Attempted::operation)
                        .sorted(Comparator.comparingLong(Operation::invokedNanos))
                        .toList(),
                data.layout().clientPlaces());
    }

    private SortedMap<String, Histogram> latencies() {
        SortedMap<String, Histogram> latencies = new TreeMap<>();
        replay.operations.ifPresent(operations -> latencies.putAll(operations.latencies()));
        services.forEach(service -> service.latencies(latencies));
        return latencies;
    }
}
