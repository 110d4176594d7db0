package dev.drydock.scenario.recount;

import dev.drydock.check.running.StaleReadsCheck;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.TrialRecordBuilder;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each read of the history with all writes of its key. */
final class StaleReadsRecount implements Recount {

    @Override
    public List<String> measures() {
        return List.of("staleReads", "staleness\\..*");
    }

    @Override
    public int scenarios() {
        return 8;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        TrialOutcome outcome = Trials.run(spec, seed, 1);
        List<Long> stale = new ArrayList<>();
        int reads = 0;
        for (List<Operation> ofKey : outcome.history().operations().stream()
                .filter(each -> each.outcome() == Outcome.OK)
                .collect(Collectors.groupingBy(each -> each.action().key()))
                .values()) {
            List<Operation> writes = ofKey.stream()
                    .filter(each -> !(each.action() instanceof Action.Read))
                    .toList();
            for (Operation read : ofKey) {
                if (read.action() instanceof Action.Read && read.intendedNanos() >= counted.warmup) {
                    reads++;
                    long stored = value(read).isEmpty()
                            ? -1
                            : Stream.concat(
                                            writes.stream(),
                                            ofKey.stream().sorted(Comparator.comparingLong(Operation::completedNanos)))
                                    .filter(each -> value(each).equals(value(read)))
                                    .findFirst()
                                    .orElseThrow()
                                    .completedNanos();
                    writes.stream()
                            .filter(write -> write.invokedNanos() > stored)
                            .map(write -> read.invokedNanos() - write.completedNanos())
                            .filter(time -> time > 0)
                            .reduce(Math::max)
                            .ifPresent(stale::add);
                }
            }
        }
        if (reads > 0) {
            counted.ratio("staleReads", stale.size(), reads);
            counted.figures("staleness", stale.isEmpty() ? List.of(0L) : stale, "mean", "p50", "p99", "max");
        }

        // The runner adds these measures after a trial.
        SortedMap<String, Double> measures = new TreeMap<>();
        StaleReadsCheck.of(outcome.history(), counted.warmup).measure(measures);
        return TrialRecordBuilder.builder(outcome.record()).measures(measures).build();
    }

    private static Optional<String> value(Operation operation) {
        return switch (operation.action()) {
            case Action.Read read -> read.value();
            case Action.Write write -> Optional.of(write.value());
            case Action.Cas cas -> Optional.of(cas.value());
        };
    }
}
