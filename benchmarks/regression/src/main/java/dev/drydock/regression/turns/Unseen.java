package dev.drydock.regression.turns;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what the turns of some benchmarks cannot show. */
final class Unseen {
    private final Set<String> reset = new LinkedHashSet<>();
    private final Set<String> withoutBytes = new LinkedHashSet<>();
    private final Set<String> withoutResults = new LinkedHashSet<>();

    /** Notes that a benchmark runs fixtures of an iteration in each turn. A single shot is as long as with JMH alone. */
    synchronized void resetsInEachTurn(Benchmark benchmark) {
        if (!benchmark.mode().equals("ss")) {
            reset.add(CommonBenchmarks.label(benchmark));
        }
    }

    /** Notes that forks were ended before JMH had their results. */
    synchronized void lacksResults(Benchmark benchmark) {
        withoutResults.add(CommonBenchmarks.label(benchmark));
    }

    /** Evaluates the turns of the last processes. */
    synchronized void update(Benchmark benchmark, List<ProcessTurn> turns) {
        if (turns.stream().anyMatch(turn -> !turn.warmup() && Double.isNaN(turn.bytes()))) {
            withoutBytes.add(CommonBenchmarks.label(benchmark));
        }
    }

    /** Returns sentences for the user. */
    synchronized List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!reset.isEmpty()) {
            notes.add("Not checked for " + CommonBenchmarks.some(List.copyOf(reset))
                    + ": costs that take longer than a turn to build up, because fixtures of an iteration run in each turn."
                    + " Longer turns show them: -r 2s -i 5");
        }
        if (!withoutBytes.isEmpty()) {
            notes.add("Not checked for " + CommonBenchmarks.some(List.copyOf(withoutBytes))
                    + ": bytes of turns in which other threads worked for a fixture, or ended on a Java before 21");
        }
        if (!withoutResults.isEmpty()) {
            notes.add("JMH's own results lack the forks that were cut short, of "
                    + CommonBenchmarks.some(List.copyOf(withoutResults)));
        }
        return notes;
    }
}
