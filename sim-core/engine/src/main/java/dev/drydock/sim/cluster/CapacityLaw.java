package dev.drydock.sim.cluster;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.LeastTime;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.node.SimNode;
import java.util.List;
import java.util.Optional;

/**
 * The law that no processor, card, link or disk does more than it can. The work that each has finished is priced by the scenario,
 * and must fit into the time that it counts as busy; that must fit into the time that has passed.
 */
public final class CapacityLaw {
    /** Errors of rounding that are allowed: as a share, and in nanoseconds. */
    private static final double TOLERANCE = 1e-4;

    private static final double SLACK = 1_000;

    private int checked;

    /** How it was first broken; null while it holds. */
    private String broken;

    private CapacityLaw() {}

    /** Judges nodes that started this long ago; empty if all of their resources are free. */
    static Optional<Verdict> verdict(
            ClusterSpec spec, List<? extends SimNode<?, ?>> nodes, Network network, long nanos) {
        CapacityLaw law = new CapacityLaw();
        double computed = 0;
        for (SimNode<?, ?> node : nodes) {
            law.checkNode(spec, node, network, (double) nanos);
            computed += (double) node.work().busyNanos();
        }
        if (spec.cpu().sharedMillicores().isPresent()
                && spec.group().containers().isEmpty()) {
            law.check(
                    "the shared cores", computed, spec.cpu().sharedMillicores().getAsLong() / 1e3 * nanos);
        }
        int endpoints = Bandwidth.of(network).isLimited() ? nodes.size() + network.sites() : 0;
        for (int from = 0; from < endpoints; from++) {
            for (int to = 0; to < endpoints; to++) {
                if (Bandwidth.of(network).isLimited(from, to)) {
                    law.check(
                            "a link of n" + (Math.min(from, to) + 1),
                            Bandwidth.of(network).linkNeededNanos(from, to),
                            (double) Bandwidth.of(network).linkDoneAt(from, to));
                }
            }
        }
        return law.result();
    }

    /** Judges machines that were created this long ago, by the work of all their nodes; empty if all of their resources are free. */
    public static Optional<Verdict> ofMachines(ClusterSpec spec, List<SharedMachine> machines, long nanos) {
        CapacityLaw law = new CapacityLaw();
        machines.forEach(machine -> law.checkMachine(spec, machine, (double) nanos));
        return law.result();
    }

    private void checkMachine(ClusterSpec spec, SharedMachine machine, double nanos) {
        double computed = 0;
        long syncs = 0;
        long bytes = 0;
        double factor = 1;
        for (SimNode<?, ?> node : machine.nodes()) {
            Disk disk = node.disk();
            computed += node.work().neededNanos(spec.cpu(), disk.syncs());
            syncs += disk.syncs();
            bytes += disk.writtenBytes();
            factor = Math.min(factor, disk.leastFactor());
        }
        if (spec.cpu().takesTime()) {
            double cores =
                    machine.cores() > 0 ? machine.cores() : machine.nodes().size();
            check("the cores of " + machine.name(), computed, machine.cpuNanos(), cores * nanos);
        }
        spec.network()
                .bitsPerSecond()
                .ifPresent(bits -> check(
                        "the card of " + machine.name(), machine.sentBytes() * 8e9 / bits, machine.cardNanos(), nanos));
        if (!spec.disk().instant()) {
            long writes = spec.disk().groupCommit() ? machine.diskSyncs() : syncs;
            check(
                    "the disk of " + machine.name(),
                    diskNanos(spec.disk(), writes, bytes, factor),
                    machine.diskNanos(),
                    nanos);
        }
    }

    private Optional<Verdict> result() {
        return checked == 0
                ? Optional.empty()
                : Optional.of(
                        broken != null
                                ? Verdict.broken(Checks.CAPACITY, broken)
                                : Verdict.held(
                                        Checks.CAPACITY,
                                        new Evidence(checked, "resource"),
                                        "no CPU, network interface, link or disk did more than it can (%s)"));
    }

    private void checkNode(ClusterSpec spec, SimNode<?, ?> node, Network network, double nanos) {
        Disk disk = node.disk();
        if (spec.cpu().takesTime()) {
            check(
                    "the CPU of " + node.name(),
                    node.work().neededNanos(spec.cpu(), disk.syncs()),
                    node.work().busyNanos(),
                    nanos);
        }
        spec.network()
                .bitsPerSecond()
                .ifPresent(bits -> check(
                        "the card of " + node.name(),
                        Bandwidth.of(network).sentBytes(node.index()) * 8e9 / bits,
                        Bandwidth.of(network).cardBusyNanos(node.index()),
                        nanos));
        if (!spec.disk().instant()) {
            double needed = diskNanos(spec.disk(), disk.syncs(), disk.writtenBytes(), disk.leastFactor());
            check("the disk of " + node.name(), needed, disk.busyNanos(), nanos);
        }
    }

    private static double diskNanos(DiskSpec disk, long writes, long bytes, double factor) {
        double syncs = (double) writes;
        double needed = LeastTime.of(disk.write(), syncs, syncs)
                + LeastTime.of(disk.sync(), syncs, syncs)
                + bytes * 1e9 / disk.bytesPerSecond().orElse(Long.MAX_VALUE);
        // Each of the three times of a write is rounded down.
        return needed * factor - 3 * syncs;
    }

    private void check(String what, double needed, long busy, double passed) {
        compare(what, needed, (double) busy);
        check(what, (double) busy, passed);
    }

    private void check(String what, double needed, double had) {
        checked++;
        compare(what, needed, had);
    }

    private void compare(String what, double needed, double had) {
        if (broken == null && needed > had * (1 + TOLERANCE) + SLACK) {
            broken = what + " did work that needs " + TimeText.rounded(needed) + " in " + TimeText.rounded(had);
        }
    }
}
