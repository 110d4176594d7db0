package dev.drydock.sim.workload;

import dev.drydock.record.Conflict;
import dev.drydock.record.Operation;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Remembers which node answered each operation, which a history does not show. */
final class Answerers {
    /** By process and time of invocation, only where the node changes; empty if none answered. */
    private final Map<Integer, NavigableMap<Long, Optional<String>>> changes = new TreeMap<>();

    void add(Operation operation, Optional<String> node) {
        if (!of(operation).equals(node)) {
            changes.computeIfAbsent(operation.process(), any -> new TreeMap<>()).put(operation.invokedNanos(), node);
        }
    }

    /** Returns the node that answered an operation which has ended. */
    private Optional<String> of(Operation operation) {
        return Optional.ofNullable(changes.get(operation.process()))
                .map(own -> own.floorEntry(operation.invokedNanos()))
                .flatMap(Map.Entry::getValue);
    }

    /** Returns a check whose verdict also names the node that gave the wrong answer. */
    RunningCheck naming(RunningCheck check) {
        return new RunningCheck() {
            @Override
            public void add(List<Operation> next, List<Operation> later) {
                check.add(next, later);
            }

            @Override
            public Verdict verdict() {
                return conflict()
                        .flatMap(found -> of(found.operations().get(found.culprit())))
                        .map(node -> check.verdict().reworded(words -> words + ". The wrong answer came from " + node))
                        .orElseGet(check::verdict);
            }

            @Override
            public Optional<Conflict> conflict() {
                return check.conflict();
            }

            @Override
            public void measure(Map<String, Double> measures) {
                check.measure(measures);
            }
        };
    }
}
