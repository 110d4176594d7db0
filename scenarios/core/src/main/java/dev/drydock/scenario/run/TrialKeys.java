package dev.drydock.scenario.run;

import dev.drydock.record.TrialId;
import dev.drydock.record.files.Digest;
import dev.drydock.record.files.TrialKey;
import dev.drydock.record.files.TrialStore;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Gives the trials of a run, or of its pilot, their keys in a store. */
final class TrialKeys {
    private final long[] series;

    /** A trial with its history is stored as another one, because few runs need that. */
    private final long[] withHistory;

    TrialKeys(TrialOrders orders, Run runner, int variants) {
        series = new long[variants];
        withHistory = new long[variants];
        for (int i = 0; i < variants; i++) {
            TrialId id = orders.id(runner, i, 1);
            String name = id.run() + " " + id.pilot() + " " + id.warmupNanos();
            series[i] = hash(name);
            withHistory[i] = hash(name + " history");
        }
    }

    private static long hash(String text) {
        return HexFormat.fromHexDigitsToLong(Digest.of(text), 0, 2 * Long.BYTES);
    }

    /** Returns the series that may have trials of a variant, from 0. */
    List<Long> seriesOf(int variant) {
        return List.of(series[variant], withHistory[variant]);
    }

    /** Returns the series of all variants. */
    Set<Long> allSeries() {
        return LongStream.concat(LongStream.of(series), LongStream.of(withHistory))
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the key under which the run stores a trial. */
    TrialKey of(Round.Slot slot) {
        long[] all = TrialChecks.hasHistory(slot.variant(), slot.number()) ? withHistory : series;
        return new TrialKey(all[slot.variant()], slot.number());
    }

    /** Returns the key under which a store has the trial, also if its variant was the first of an earlier run. */
    Optional<TrialKey> in(TrialStore store, Round.Slot slot) {
        return Stream.of(of(slot), new TrialKey(withHistory[slot.variant()], slot.number()))
                .limit(slot.number() == 1 ? 2 : 1)
                .filter(key -> store.fileOf(key).isPresent())
                .findFirst();
    }
}
