package dev.drydock.sim.disk;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A disk that holds one node's journal. Without write and sync latency and without a bandwidth, a disk is instant and
 * loses nothing.
 */
public record DiskSpec(
        @About(
                value = "Latency of a write to the journal, without the time for its bytes. Default: none.",
                example = "50us")
        Optional<Distribution> write,

        @About(
                value = "Time to make written data durable. Default: none.",
                example = "{ lognormal: { median: 1ms, p99: 8ms } }")
        Optional<Distribution> sync,

        @About(
                value = "Bytes per second. Default: unlimited.",
                key = "bandwidth",
                example = "500MB/s",
                unit = Unit.BYTES_PER_SECOND)
        @Range(min = 1)
        OptionalLong bytesPerSecond,

        @About(
                value = "Size of the disk; a write that does not fit halts the node. Default: unlimited.",
                key = "capacity",
                example = "10GiB",
                unit = Unit.BYTES)
        @Range(min = 1)
        OptionalLong capacityBytes,

        @About(
                value = "Whether a node sends nothing while its disk writes, not even heartbeats, as in etcd. A leader"
                        + " whose disk stalls is then replaced.",
                byDefault = "false")
        boolean blocking,

        @About(
                value =
                        "Whether one sync covers all appends that wait. If false, a node syncs for each message from"
                                + " another node alone, as in hashicorp/raft; clients' requests that wait are still one append.",
                byDefault = "true")
        boolean groupCommit) {

    /** Every write is durable at once. */
    public static final DiskSpec INSTANT =
            new DiskSpec(Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty());

    public DiskSpec {
        Bounds.check(DiskSpec.class, write, sync, bytesPerSecond, capacityBytes, blocking, groupCommit);
    }

    /** Creates a disk with group commit. */
    public DiskSpec(
            Optional<Distribution> write,
            Optional<Distribution> sync,
            OptionalLong bytesPerSecond,
            OptionalLong capacityBytes,
            boolean blocking) {
        this(write, sync, bytesPerSecond, capacityBytes, blocking, true);
    }

    /** Creates a disk that does not block its node. */
    public DiskSpec(
            Optional<Distribution> write,
            Optional<Distribution> sync,
            OptionalLong bytesPerSecond,
            OptionalLong capacityBytes) {
        this(write, sync, bytesPerSecond, capacityBytes, false);
    }

    /** True if writes take no time. */
    public boolean instant() {
        return write.isEmpty() && sync.isEmpty() && bytesPerSecond.isEmpty();
    }
}
