package dev.drydock.live.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.LiveCounters;
import org.junit.jupiter.api.Test;

class StoreMetricsTest {

    @Test
    void etcdsCountersAreKeptAndItsGaugesAreNot() {
        assertThat(StoreMetrics.ofEtcd("""
                # TYPE etcd_disk_wal_fsync_duration_seconds histogram
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 3
                etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 5
                etcd_disk_wal_fsync_duration_seconds_sum 0.016507389
                etcd_disk_wal_fsync_duration_seconds_count 5
                etcd_network_peer_sent_bytes_total{To="a"} 1.5e+06
                etcd_network_peer_sent_bytes_total{To="b"} 7
                etcd_server_proposals_pending 0
                process_cpu_seconds_total 0.06
                """))
                .containsEntry(LiveCounters.PROCESSOR, 60_000_000L)
                .containsEntry(LiveCounters.SYNCS, 5L)
                .containsEntry(LiveCounters.SYNC_TIME, 16_507_389L)
                .containsEntry(LiveCounters.SYNCS_WITHIN + 2_000_000, 3L)
                .containsEntry("etcd_network_peer_sent_bytes_total", 1_500_007L)
                .doesNotContainKey("etcd_server_proposals_pending");
    }

    @Test
    void zooKeepersSyncsAreItsFlushes() {
        assertThat(StoreMetrics.ofZooKeeper("""
                zk_server_state\tleader
                zk_sum_fsynctime\t880
                zk_cnt_sync_processor_queue_flush_time_ms\t54
                zk_sum_sync_processor_queue_flush_time_ms\t896
                """))
                .containsEntry(LiveCounters.SYNCS, 54L)
                .containsEntry(LiveCounters.SYNC_TIME, 896_000_000L);
    }

    @Test
    void missingMetricsAreLeftOut() {
        assertThat(StoreMetrics.ofEtcd("process_cpu_seconds_total NaN\n<html>")).isEmpty();
        assertThat(StoreMetrics.ofZooKeeper("This ZooKeeper instance is not currently serving requests"))
                .isEmpty();
    }
}
