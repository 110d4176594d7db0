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
    private long applying;

    /** The backlogs that crashes have dropped, in nanoseconds. */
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
                + LeastTime.of(cpu.perEntry(), entries, entriesSquared)
                + LeastTime.of(cpu.perKiB(), kib, kibSquared);
        // Applying overtakes the queue and delays only later arrivals, so the two may overlap by as much as the
        // backlog.
        double ofMachine = least(cpu.perApply(), applied);
        double overlap = Math.min(Math.min(queued, ofMachine), dropped + processor.busyFor());
        return leastFactor * (queued + ofMachine - overlap)
                - ROUNDINGS * (requests + messages + sends + applied + syncs);
    }

    private static double least(Optional<Distribution> time, long count) {
        return LeastTime.of(time, (double) count, (double) count);
    }

    void handled(Object input) {
        applied += applying;
        applying = 0;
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

    /** Counts an entry, which has been applied by the time that the node handles its next input. */
    void applies() {
        applying++;
    }

    void runsAt(double factor) {
        leastFactor = Math.min(leastFactor, factor);
    }

    void goesDown() {
        applying = 0;
        dropped += (double) processor.busyFor();
    }
}
