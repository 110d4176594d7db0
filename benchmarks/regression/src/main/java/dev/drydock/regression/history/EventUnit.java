package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives all times of a benchmark one unit. A comparison divides times by their events only if both builds count them. A build that
 * does not is taken to have those of its baseline, or else of the first build that does.
 */
final class EventUnit {

    private final Map<String, Double> events = new HashMap<>();
    private double first;
    private boolean perEvent;

    /** Takes note of a result, and returns the factor that makes its newer build's times those of one event. */
    double add(Comparison builds, ComparedBenchmark result) {
        double alone = result.onlyNew().getOrDefault(ProcessTurn.EVENTS, 0.0);
        first = first > 0 ? first : alone;
        double old = events.getOrDefault(builds.oldBuild(), first);
        Count count = result.counts().getOrDefault(ProcessTurn.EVENTS, new Count(old, alone > 0 ? alone : old));
        if (Math.min(count.before(), count.after()) <= 0) {
            return 1;
        }
        events.putIfAbsent(builds.oldBuild(), count.before());
        events.put(builds.newBuild(), count.after());
        perEvent |= count.before() != count.after();
        return alone > 0 ? old / alone : 1;
    }

    /** Returns true if the number of events differs between builds. */
    boolean isPerEvent() {
        return perEvent;
    }
}
