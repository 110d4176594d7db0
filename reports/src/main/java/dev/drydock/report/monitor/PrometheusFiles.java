package dev.drydock.report.monitor;

import dev.drydock.record.files.MonitorFiles;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.PrettyJson;
import java.util.List;
import java.util.Map;

/** Prometheus' configuration, and the file with its targets. */
public final class PrometheusFiles {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private PrometheusFiles() {}

    /**
     * A process that serves metrics.
     *
     * @param address its host and port
     */
    public record Target(String address, Map<String, String> labels) {}

    /** Writes a configuration that scrapes nothing, for a simulated run. */
    static void writeWithoutTargets(MonitorFiles files, long intervalNanos) {
        files.write(
                MonitorFiles.CONFIGURATION,
                "# " + MonitorFiles.MARK + ". A simulated run has no targets: load " + MonitorFiles.OPENMETRICS
                        + " with promtool.\n" + global(intervalNanos));
    }

    /**
     * Writes a configuration that scrapes these targets. Prometheus notices by itself when the targets and the token change.
     *
     * @param token empty without targets
     */
    public static void write(MonitorFiles files, long intervalNanos, List<Target> targets, String token) {
        files.write(
                MonitorFiles.CONFIGURATION,
                "# " + MonitorFiles.MARK + ". The targets and the token are those of the trial that is running.\n"
                        + global(intervalNanos)
                        + "scrape_configs:\n"
                        + "  - job_name: " + RunLabels.JOB + "\n"
                        + "    authorization: { credentials_file: " + MonitorFiles.TOKEN + " }\n"
                        + "    file_sd_configs: [ { files: [ " + MonitorFiles.TARGETS
                        + " ], refresh_interval: 1s } ]\n");
        files.writeToken(token);
        List<Map<String, Object>> groups = targets.stream()
                .map(target -> JsonMap.of("targets", List.of(target.address()), "labels", target.labels()))
                .toList();
        files.write(MonitorFiles.TARGETS, PrettyJson.of(groups) + "\n");
    }

    private static String global(long intervalNanos) {
        return "global: { scrape_interval: " + duration(intervalNanos) + ", scrape_timeout: "
                + duration(Math.min(intervalNanos, 10 * SECOND)) + " }\n";
    }

    /** Formats a duration as Prometheus and Grafana read it, rounded up to milliseconds. */
    static String duration(long nanos) {
        return nanos % SECOND == 0 ? nanos / SECOND + "s" : Math.ceilDiv(nanos, MILLI) + "ms";
    }
}
