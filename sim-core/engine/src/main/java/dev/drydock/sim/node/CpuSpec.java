package dev.drydock.sim.node;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A processor that handles one item at a time, in the order of arrival. */
public record CpuSpec(
        @About(value = "Time to handle a message from another node. Default: none.", example = "5us")
        Optional<Distribution> perMessage,

        @About(value = "Time to handle a client's request. Default: none.", example = "5us")
        Optional<Distribution> perRequest,

        @About(value = "Time to boot after the node was down. Default: none.", example = "800ms")
        Optional<Distribution> start,

        @About(
                value = "Time to apply a committed entry, in which the node does nothing else. Default: none.",
                example = "20us")
        Optional<Distribution> perApply,

        @About(
                value = "Time to take a snapshot, in which the node does nothing else. Default: none.",
                example = "200ms")
        Optional<Distribution> perSnapshot,

        @About(
                value = "Time to restore a snapshot, received or from the node's own disk. Default: none.",
                example = "500ms")
        Optional<Distribution> perRestore,

        @About(
                value = "Bytes of state per second when a snapshot is taken or restored, on top of those times."
                        + " Default: unlimited.",
                key = "snapshotBandwidth",
                example = "100MB/s",
                unit = Unit.BYTES_PER_SECOND)
        @Range(min = 1)
        OptionalLong snapshotBytesPerSecond,

        @About(
                value = "Time to send a message to another node, or a reply to a client. Default: none.",
                example = "5us")
        Optional<Distribution> perSend,

        @About(
                value =
                        "Further time for each log entry in a message, at its sender and at its receiver. Default: none.",
                example = "2us")
        Optional<Distribution> perEntry,

        @About(value = "Further time for each KiB that a node sends or receives. Default: none.", example = "1us")
        Optional<Distribution> perKiB,

        @About(
                value = "Time to hand a batch of writes to the disk. A busy node forms larger batches. Default: none.",
                example = "300us")
        Optional<Distribution> perSync,

        @About(
                value =
                        "Cores of one machine that all nodes share; a node uses at most one. Default: each has its own.",
                key = "sharedCores",
                example = "1.5",
                unit = Unit.MILLICORES)
        @Range(min = 1)
        OptionalLong sharedMillicores) {

    /** Everything is handled at once. */
    public static final CpuSpec INSTANT = new CpuSpec(Optional.empty(), Optional.empty());

    public CpuSpec {
        Bounds.check(
                CpuSpec.class,
                perMessage,
                perRequest,
                start,
                perApply,
                perSnapshot,
                perRestore,
                snapshotBytesPerSecond,
                perSend,
                perEntry,
                perKiB,
                perSync,
                sharedMillicores);
    }

    /** Creates a processor with a core of its own, on which sending and writing take no time. */
    public CpuSpec(
            Optional<Distribution> perMessage,
            Optional<Distribution> perRequest,
            Optional<Distribution> start,
            Optional<Distribution> perApply,
            Optional<Distribution> perSnapshot,
            Optional<Distribution> perRestore,
            OptionalLong snapshotBytesPerSecond) {
        this(
                perMessage,
                perRequest,
                start,
                perApply,
                perSnapshot,
                perRestore,
                snapshotBytesPerSecond,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty());
    }

    /** Creates a processor whose state machine takes no time. */
    public CpuSpec(Optional<Distribution> perMessage, Optional<Distribution> perRequest, Optional<Distribution> start) {
        this(perMessage, perRequest, start, Optional.empty(), Optional.empty(), Optional.empty(), OptionalLong.empty());
    }

    /** True if applying entries, or taking or restoring snapshots, takes time. */
    public boolean stateMachineTakesTime() {
        return snapshotBytesPerSecond.isPresent()
                || Stream.of(perApply, perSnapshot, perRestore)
                        .anyMatch(time -> time.isPresent() && time.get().mean() > 0);
    }

    /** True if any work of a node that is up takes time. */
    public boolean takesTime() {
        return stateMachineTakesTime()
                || Stream.of(perMessage, perRequest, perSend, perEntry, perKiB, perSync)
                        .anyMatch(time -> time.isPresent() && time.get().mean() > 0);
    }

    /** True if a time is given for any work of a node that is up, even one of 0. */
    public boolean hasCosts() {
        return snapshotBytesPerSecond.isPresent()
                || Stream.of(
                                perMessage,
                                perRequest,
                                perApply,
                                perSnapshot,
                                perRestore,
                                perSend,
                                perEntry,
                                perKiB,
                                perSync)
                        .anyMatch(Optional::isPresent);
    }

    /** True if writes wait for the processor, so that none is durable at once, even on an instant disk. */
    public boolean batchesTakeTime() {
        return perSync.isPresent() && perSync.get().mean() > 0;
    }

    /** Creates a processor without a delay after a restart. */
    public CpuSpec(Optional<Distribution> perMessage, Optional<Distribution> perRequest) {
        this(perMessage, perRequest, Optional.empty());
    }
}
