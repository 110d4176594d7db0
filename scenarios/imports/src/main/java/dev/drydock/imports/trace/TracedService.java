package dev.drydock.imports.trace;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What traces show of one service. */
final class TracedService {
    final String name;
    final List<Request> requests = new ArrayList<>();
    final Map<Flaw, Integer> flaws = new EnumMap<>(Flaw.class);

    /** Services that it called without waiting. */
    final Set<String> asynchronous = new TreeSet<>();

    boolean callsItself;

    /** Whether it has spans of its own. */
    boolean instrumented;

    /** Whether any of them has the kind server. */
    boolean marksServers;

    /** Whether any of them has a parent in another service. */
    boolean called;

    TracedService(String name) {
        this.name = name;
    }

    void count(Flaw flaw) {
        flaws.merge(flaw, 1, Integer::sum);
    }

    /**
     * Returns the round trip of the network, in nanoseconds. It is the first decile of the time outside the server's span,
     * because that time also includes waiting for a thread.
     */
    long network() {
        long[] times = requests.stream()
                .mapToLong(request -> request.outside)
                .filter(time -> time >= 0)
                .sorted()
                .toArray();
        return times.length == 0 ? 0 : times[times.length / 10];
    }

    /** Returns the time that its requests stand for; 0 unless they start over more than these nanoseconds. */
    double secondsIfOver(long period) {
        LongSummaryStatistics starts =
                requests.stream().mapToLong(request -> request.start).summaryStatistics();
        long own = starts.getMax() - starts.getMin();
        return own > period ? own / 1e9 * requests.size() / (requests.size() - 1) : 0;
    }

    /** Returns the requests whose times count: the sound ones, or all if none is. */
    List<Request> timed() {
        List<Request> sound = requests.stream().filter(request -> request.sound).toList();
        return sound.isEmpty() ? requests : sound;
    }
}
