package dev.drydock.live.http;

import dev.drydock.record.LiveOverheads.OfWork;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The answer to {@code /control/measured}.
 *
 * @param sampled durations
 * @param counters totals since the run began, by name; durations are in nanoseconds
 * @param overheads of a server's work
 */
public record ProcessMeasures(List<Sampled> sampled, SortedMap<String, Long> counters, List<OfWork> overheads) {
    /** Creates the answer of a process that times no work. */
    public ProcessMeasures(List<Sampled> sampled, SortedMap<String, Long> counters) {
        this(sampled, counters, List.of());
    }

    public ProcessMeasures {
        sampled = List.copyOf(sampled);
        counters = new TreeMap<>(counters);
        overheads = List.copyOf(overheads);
    }
}
