package dev.drydock.check.schedule.guided;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a {@link GuidedSearch} has tried. Events that a schedule repeats to reach its starting point are not counted again.
 *
 * @param schedules number of schedules
 * @param events number of events in them
 * @param acknowledgedWrites number of writes that clients saw succeed; without any, a search proves little
 * @param answeredReads number of reads that were answered
 * @param signatures number of different abstract states; a lower bound, since they are counted by their hashes
 * @param faults how often each kind of fault happened; has every kind that was possible, and no other
 * @param halts how often a node stopped itself although its journal was intact
 */
public record Coverage(
        long schedules,
        long events,
        long acknowledgedWrites,
        long answeredReads,
        long signatures,
        Map<Fault, Long> faults,
        long halts) {

    public Coverage {
        faults = Collections.unmodifiableMap(new TreeMap<>(faults));
    }
}
