package dev.drydock.record.monitor;

import java.util.List;
import java.util.OptionalLong;

/**
 * What a run writes for Prometheus and Grafana. It changes no result.
 *
 * @param scrapeIntervalNanos time between two samples, in whole milliseconds; empty to choose it by the size of the run
 * @param startMillis the moment that time 0 of each trial becomes, since 1970; empty for some hours before the run
 * @param trials number of trials of each variant that are written as OpenMetrics
 */
public record Monitoring(OptionalLong scrapeIntervalNanos, OptionalLong startMillis, int trials, List<Output> write) {
    public static final Monitoring DEFAULTS =
            new Monitoring(OptionalLong.empty(), OptionalLong.empty(), 1, List.of(Output.values()));

    /** The interval of live scrapes, and the shortest that is chosen for a record. */
    public static final long USUAL_INTERVAL_NANOS = 1_000_000_000L;

    /** What can be written. */
    public enum Output {
        OPENMETRICS("openmetrics"),
        CONFIGURATION("prometheus.yml"),
        DASHBOARD("dashboard.json");

        private final String word;

        Output(String word) {
            this.word = word;
        }

        /** Returns its name in scenario files. */
        public String word() {
            return word;
        }
    }

    public Monitoring {
        write = List.copyOf(write);
    }

    /** Returns the time between two scrapes of a live run. */
    public long liveIntervalNanos() {
        return scrapeIntervalNanos.orElse(USUAL_INTERVAL_NANOS);
    }
}
