package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.GroupModel.number;
import static dev.drydock.scenario.recount.GroupModel.read;

import dev.drydock.protocol.JournalRecord;
import dev.drydock.sim.disk.Device;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.node.SimNode;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what the hardware of nodes is doing. It must be asked after each event. */
final class NodeActivity {

    /** A resource is used to this share until the next event, but at most until a time of the trial. */
    record Use(double share, long until) {
        static Use of(double share) {
            return new Use(share, Long.MAX_VALUE);
        }

        double between(long from, long to) {
            return share * (double) Math.max(0, Math.min(to, until) - from);
        }
    }

    private final GroupTrial trial;
    private final Map<List<Object>, Double> writes = new HashMap<>();

    NodeActivity(GroupTrial trial) {
        this.trial = trial;
    }

    Use cpu(SimNode<?, ?> node) {
        Object thread = read(node, "processor", "thread");
        return thread == null ? until(number(node, "processor", "freeAt")) : Use.of(hasWork(thread) ? pace(thread) : 0);
    }

    Use cpuWait(SimNode<?, ?> node) {
        Object thread = read(node, "processor", "thread");
        return Use.of(thread != null && hasWork(thread) ? 1 - pace(thread) : 0);
    }

    private static boolean hasWork(Object thread) {
        return read(thread, "computing");
    }

    private static double pace(Object thread) {
        return read(thread, "group", "pace");
    }

    Use card(SimNode<?, ?> node) {
        Object[] cards = read(node, "network", "bandwidth", "cards");
        return Use.of(cards.length > 0 && number(cards[node.index()], "busyCount") > 0 ? 1 : 0);
    }

    Use link(Object link) {
        return until(number(link, "trunk", "freeAt"));
    }

    Use disk(SimNode<?, ?> node) {
        return Use.of(read(node.disk().device(), "first") == null ? 0 : 1);
    }

    Use diskCapacity(SimNode<?, ?> node) {
        Device device = node.disk().device();
        return Use.of(
                disk(node).share() == 0
                        ? 0
                        : writes.computeIfAbsent(
                                List.of(device, device.syncs(), number(device, "writingSince")),
                                any -> unsavable(device)));
    }

    /** Returns the share of a write, which has just begun, that its bytes take; 1 if it may not grow. */
    private double unsavable(Device device) {
        DiskSpec spec = trial.spec.disk();
        if (!spec.groupCommit()
                && (number(device, "sharers") > 1
                        || !GroupModel.<Deque<?>>read(device, "first", "ends").isEmpty())) {
            return 1;
        }
        double bytes = 0;
        for (Disk disk : GroupModel.<List<Disk>>read(device, "batch")) {
            List<JournalRecord> journal = read(disk, "journal");
            for (long record = disk.durable(); record < number(disk, "underWay"); record++) {
                bytes += journal.get((int) (record - number(disk, "dropped"))).bytes();
            }
        }
        double slowness = read(device, "factor");
        double nanos = Math.floor(bytes * 1e9 / (double) spec.bytesPerSecond().orElse(Long.MAX_VALUE));
        return slowness * nanos / (double) Math.max(1, number(device, "writtenAt") - number(device, "writingSince"));
    }

    private Use until(long ofNodes) {
        return new Use(1, ofNodes - trial.ofNodes.now() + trial.simulation.now());
    }
}
