package dev.drydock.live.system;

import dev.drydock.record.LiveCounters;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the counters of real stores from their metrics. A metric that a version lacks is left out. */
final class StoreMetrics {

    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(\\{.*})?\\s+(\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)");
    private static final Pattern BOUND = Pattern.compile("le=\"(\\d+(?:\\.\\d+)?)\"");
    private static final String ETCD_SYNC = "etcd_disk_wal_fsync_duration_seconds";

    private static final List<String> OF_ETCD = List.of(
            "process_cpu_seconds",
            "etcd_disk_wal_",
            "etcd_disk_backend_commit_",
            "etcd_server_proposals_",
            "etcd_network_peer_sent_bytes",
            "etcd_network_peer_received_bytes",
            "etcd_network_client_grpc_");

    private static final List<String> OF_ZOOKEEPER = List.of(
            "zk_packets_",
            "zk_bytes_received_count",
            "zk_proposal_count",
            "zk_commit_count",
            "zk_cnt_fsynctime",
            "zk_sum_fsynctime",
            "zk_cnt_sync_processor_queue_flush_time_ms",
            "zk_sum_sync_processor_queue_flush_time_ms");

    private StoreMetrics() {}

    /** Reads etcd's {@code /metrics}. Series that differ in their labels are added up, and seconds become nanoseconds. */
    static SortedMap<String, Long> ofEtcd(String text) {
        SortedMap<String, Long> counters = new TreeMap<>();
        for (Matcher sample : samples(text, OF_ETCD)) {
            String name = sample.group(1);
            double value = Double.parseDouble(sample.group(3));
            Matcher bound = BOUND.matcher(sample.group());
            if (name.equals(ETCD_SYNC + "_bucket") && bound.find()) {
                long nanos = Math.round(Double.parseDouble(bound.group(1)) * 1e9);
                counters.put(LiveCounters.SYNCS_WITHIN + nanos, Math.round(value));
            } else if (name.endsWith("_seconds_sum") || name.endsWith("_seconds_total")) {
                counters.merge(name.replace("_seconds", "_nanos"), Math.round(value * 1e9), Long::sum);
            } else if (name.endsWith("_count") || name.endsWith("_total")) {
                counters.merge(name, Math.round(value), Long::sum);
            }
        }
        copy(counters, "process_cpu_nanos_total", LiveCounters.PROCESSOR, 1);
        copy(counters, ETCD_SYNC + "_count", LiveCounters.SYNCS, 1);
        copy(counters, "etcd_disk_wal_fsync_duration_nanos_sum", LiveCounters.SYNC_TIME, 1);
        return counters;
    }

    /** Reads ZooKeeper's answer to {@code mntr}. */
    static SortedMap<String, Long> ofZooKeeper(String text) {
        SortedMap<String, Long> counters = new TreeMap<>();
        for (Matcher sample : samples(text, OF_ZOOKEEPER)) {
            counters.put(sample.group(1), Math.round(Double.parseDouble(sample.group(3))));
        }
        // fsynctime rounds each sync down to whole milliseconds. Flushes are differences of a clock, and right on
        // average.
        copy(counters, "zk_cnt_sync_processor_queue_flush_time_ms", LiveCounters.SYNCS, 1);
        copy(counters, "zk_sum_sync_processor_queue_flush_time_ms", LiveCounters.SYNC_TIME, 1_000_000);
        return counters;
    }

    private static List<Matcher> samples(String text, List<String> prefixes) {
        return text.lines()
                .filter(line -> prefixes.stream().anyMatch(line::startsWith))
                .map(SAMPLE::matcher)
                .filter(Matcher::matches)
                .toList();
    }

    private static void copy(Map<String, Long> counters, String from, String to, long factor) {
        if (counters.containsKey(from)) {
            counters.put(to, counters.get(from) * factor);
        }
    }
}
