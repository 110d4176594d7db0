package dev.drydock.scenario.run;

import dev.drydock.record.course.MachineLoads;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.Variant;
import java.util.List;

/** Decides how many trials of each variant the record keeps with their course over time, which is most of its size. */
final class KeptTrials {
    /** The number for a single variant, and the max for a sweep. */
    static final int MOST = 20;

    /** Points of time series that a sweep may have in its record, beyond those of the first trials: about 8 MB. */
    private static final long POINTS = 50_000;

    /** The rest of a trial's record takes as much space as this number of points. */
    private static final int REST = 40;

    private KeptTrials() {}

    /** Returns the number for these variants; at least 1, and as many as are written for Prometheus. */
    static int of(List<Variant> variants) {
        if (variants.size() == 1) {
            return MOST;
        }
        int monitored =
                variants.getFirst().scenario().monitor().map(Monitoring::trials).orElse(1);
        long fitting = POINTS / (points(variants) + (long) REST * variants.size());
        return (int) Math.min(MOST, Math.max(monitored, fitting));
    }

    /** Returns the points in the time series of one trial of each variant. */
    static long points(List<Variant> variants) {
        long points = 0;
        for (Variant variant : variants) {
            Scenario scenario = variant.scenario();
            points += scenario.durationNanos() / scenario.measure().intervalNanos();
            if (Shards.of(scenario).isPresent()) {
                // The tracks of a machine take about half a point for each of their intervals.
                int machines = Shards.machines(scenario);
                points += machines * MachineLoads.columns(machines) / 2;
            }
        }
        return points;
    }
}
