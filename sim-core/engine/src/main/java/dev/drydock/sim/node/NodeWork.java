package dev.drydock.sim.node;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Message;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;

/** What the processor of a node has done. Work is counted where it takes effect, apart from the code that times it. */
public final class NodeWork {
    /** An item has up to this many times, each of which is rounded down to a nanosecond. */
    private static final int ROUNDINGS = 4;

    private final NodeProcessor processor;
    private long requests;
    private long messages;
    private long sends;
    private long applied;
    /** The nanoseconds of work that went ahead of the queue, and of the backlogs that crashes have dropped. */
    private double ahead;

    private double dropped;

    private double entries;
    private double entriesSquared;
    private double kib;
    private double kibSquared;
    private double leastFactor = 1;

    NodeWork(NodeProcessor processor) {
        this.processor = processor;
    }

    /** Returns for how long it has computed so far. */
    public long busyNanos() {
        return processor.worked();
    }

    /** Returns how many entries it has applied, including duplicates. */
    public long applied() {
        return applied;
    }

    /** Returns for how long it has had work, but was throttled or waited for a core. */
    public long lostNanos() {
        return processor.lost();
    }

    /** Returns the least time that its finished work needs at these costs, with this number of syncs. */
    public double neededNanos(CpuSpec cpu, long syncs) {
        double queued = least(cpu.perRequest(), requests)
                + least(cpu.perMessage(), messages)
                + least(cpu.perSend(), sends)
                + least(cpu.perSync(), syncs)
                + least(cpu.perApply(), applied)
                + LeastTime.of(cpu.perEntry(), entries, entriesSquared)
                + LeastTime.of(cpu.perKiB(), kib, kibSquared);
        // What goes ahead delays only later arrivals, so it may overlap with the backlog.
        return leastFactor * queued
                - Math.min(ahead, dropped + processor.busyFor())
                - ROUNDINGS * (requests + messages + sends + applied + syncs);
    }

    private static double least(Optional<Distribution> time, long count) {
        return LeastTime.of(time, (double) count, (double) count);
    }

    void handled(Object input) {

        if (input instanceof ClientRequest) {
            requests++;
        } else {
            messages++;
        }
        if (processor.costs != null) {
            moved(input);
        }
    }

    void sent(Object message) {
        sends++;
        moved(message);
    }

    private void moved(Object content) {
        int bytes = content instanceof ClientRequest request
                ? request.bytes()
                : content instanceof ClientReply reply ? reply.bytes() : ((Message) content).bytes();
        double carried = content instanceof Message message ? message.carriedEntries() : 0;
        kib += bytes / 1024.0;
        kibSquared += bytes / 1024.0 * bytes / 1024.0;
        entries += carried;
        entriesSquared += carried * carried;
    }

    void applies() {
        applied++;
    }

    void wentFirst(long nanos) {
        ahead += (double) nanos;
    }

    void runsAt(double factor) {
        leastFactor = Math.min(leastFactor, factor);
    }

    void goesDown() {
        dropped += (double) processor.busyFor();
    }
}
