package dev.drydock.record.course;

import dev.drydock.record.Bottleneck;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Exchange;
import dev.drydock.record.Population;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.Track;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Collects from the parts of a finished trial their tracks, and what became of their requests. */
public final class Recording {
    /** Follows the name of a latency in {@link #withUnanswered}, for the number of its requests with the lost ones. */
    public static final String COUNT = ".count";

    private final List<Track> tracks = new ArrayList<>();
    private final List<Bottleneck> bottlenecks = new ArrayList<>();
    private final List<Accounting> accounts = new ArrayList<>();
    private final Map<String, Double> withUnanswered = new TreeMap<>();
    private final Map<List<Object>, CauseCount> causes = new LinkedHashMap<>();
    private final Map<List<Object>, CauseMerger> mergers = new LinkedHashMap<>();
    private final List<TimeSpent> times = new ArrayList<>();
    private final Map<String, Map.Entry<Population, Outage>> outages = new LinkedHashMap<>();
    private BiFunction<String, Outage, List<TimeSpent.Part>> outageParts = (measure, outage) -> List.of();
    private RunningCheck check;
    private long omitted;
    private List<Exchange> exchanges = List.of();

    /** Adds a quantity over time. */
    public void add(Track track) {
        tracks.add(track);
    }

    /** Adds the requests that a part was offered. */
    public void add(Accounting requests) {
        accounts.add(requests);
    }

    /** Adds a service or queue that could not keep up. */
    public void add(Bottleneck bottleneck) {
        bottlenecks.add(bottleneck);
    }

    /** Adds things that met their fate for one cause. Counts of the same cause are added up, and their arguments merged. */
    public void add(CauseCount count) {
        CauseMerger merger = mergers.computeIfAbsent(count.identity(), any -> new CauseMerger());
        merger.add(count.cause(), (double) count.count());
        causes.merge(
                count.identity(),
                count,
                (first, more) -> new CauseCount(
                        first.of(),
                        first.fate(),
                        first.measure(),
                        first.cause(),
                        first.count() + more.count(),
                        first.among(),
                        Math.min(first.firstNanos(), more.firstNanos())));
    }

    /** Adds where the time of a part's requests went. */
    public void add(TimeSpent time) {
        times.add(time);
    }

    /** Returns the causes in the order in which they were added. */
    public List<CauseCount> causes() {
        return causes.values().stream()
                .map(sum -> new CauseCount(
                        sum.of(),
                        sum.fate(),
                        sum.measure(),
                        mergers.get(sum.identity()).merged(),
                        sum.count(),
                        sum.among(),
                        sum.firstNanos()))
                .toList();
    }

    /** Sets the longest outage that a measure is about. */
    void outage(Population of, String measure, Outage longest) {
        outages.put(measure, Map.entry(of, longest));
    }

    /** Sets what splits an outage along its own time. */
    void splitOutagesBy(BiFunction<String, Outage, List<TimeSpent.Part>> parts) {
        outageParts = parts;
    }

    /** Sets how many requests a latency such as {@code db.sojourn} covers, and how many it leaves out. */
    void requests(String latency, long successes, long lost) {
        if (lost > 0) {
            withUnanswered.put(latency + COUNT, (double) (successes + lost));
        }
    }

    /** Returns where the time of requests went, in the order in which it was added, and then that of outages. */
    public List<TimeSpent> times() {
        List<TimeSpent> all = new ArrayList<>(times);
        outages.forEach((measure, each) -> {
            Outage outage = each.getValue();
            List<TimeSpent.Part> parts = outageParts.apply(measure, outage);
            if (!parts.isEmpty()) {
                all.add(new TimeSpent(
                        each.getKey(), measure, parts, new TimeSpent.Example(0, outage.from(), outage.nanos())));
            }
        });
        return all;
    }

    /** Returns the services and queues that could not keep up. */
    public List<Bottleneck> bottlenecks() {
        return bottlenecks;
    }

    /** Returns the tracks in the order in which they were added. */
    public List<Track> tracks() {
        return tracks;
    }

    /** Returns the map behind {@link dev.drydock.record.TrialOutcome#withUnanswered}, to be added to. */
    public Map<String, Double> withUnanswered() {
        return withUnanswered;
    }

    /** Returns whether all requests are accounted for; empty if the trial has neither clients nor traffic. */
    public Optional<Verdict> accounted() {
        return accounts.isEmpty() ? Optional.empty() : Optional.of(Accounting.verdict(accounts));
    }

    /** Records that the history was checked while the trial ran, and how many of its operations were not kept. */
    public void checked(RunningCheck finished, long notKept) {
        check = finished;
        omitted = notKept;
    }

    /** Records the history of a workload without keys, and how many of its operations were not kept. */
    public void exchanged(List<Exchange> kept, long notKept) {
        exchanges = kept;
        omitted = notKept;
    }

    /** Returns {@link dev.drydock.record.History#exchanges}. */
    public List<Exchange> exchanges() {
        return exchanges;
    }

    /** Returns the check of the history; empty if that is still to be made. */
    public Optional<RunningCheck> check() {
        return Optional.ofNullable(check);
    }

    /** Returns {@link dev.drydock.record.History#omitted}. */
    public long omitted() {
        return omitted;
    }
}
