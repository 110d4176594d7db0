package dev.drydock.live.calibration;

import java.util.List;

/** A time that is fitted by simulating the measured loads. */
public enum CostKey {
    REQUEST("nodes.cpu.perRequest"),
    /** A node sends about as many messages as it receives, so no run separates the two. */
    MESSAGE("nodes.cpu.perMessage"),
    ENTRY("nodes.cpu.perEntry"),
    KIB("nodes.cpu.perKiB"),
    BATCH("nodes.cpu.perSync"),
    /** The mean. */
    SYNC("nodes.disk.sync"),
    /** The time in which the disk writes a KiB. */
    DISK_KIB("nodes.disk.bandwidth"),
    /** What each message takes beyond the scenario's network, including the time in clients and relays. */
    DELAY("network.jitter");

    private final String path;

    CostKey(String path) {
        this.path = path;
    }

    /** Returns the keys of a scenario that get its value. */
    List<String> paths() {
        return this == MESSAGE ? List.of(path, "nodes.cpu.perSend") : List.of(path);
    }
}
