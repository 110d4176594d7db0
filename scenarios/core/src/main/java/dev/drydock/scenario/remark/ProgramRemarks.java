package dev.drydock.scenario.remark;

import dev.drydock.engine.node.guest.HostedProvider;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.program.ProgramStarter;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.node.ClockSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what a scenario asks for that does not reach a program: a disk, the size of values, and clocks in real time. */
final class ProgramRemarks {
    private static final String NO_DISK = "programs do not use the simulated disk";
    private static final String REAL_CLOCK = "in real time, a program reads this machine's clock";
    private static final String REMOVE = "remove it";
    private static final int USUAL_VALUE_BYTES = 8;

    private ProgramRemarks() {}

    static List<Remark> of(ClusterSpec cluster) {
        ProtocolSpec<?, ?, ?> protocol = cluster.group().protocol();
        if (!(protocol.options() instanceof ProgramOptions options
                && protocol.provider() instanceof HostedProvider<?> hosted
                && hosted.guest() instanceof ProgramProvider programs)) {
            return List.of();
        }
        List<Remark> remarks = new ArrayList<>();
        boolean wantsReal = options.time() == ProgramOptions.Time.REAL;
        Optional<String> why = programs.starter().filter(any -> !wantsReal).flatMap(ProgramStarter::whyOnlyRealTime);
        why.ifPresent(reason -> remarks.add(new Remark(
                "nodes.program.time",
                "cannot be virtual here, so the program runs in real time and no trial can be repeated: " + reason,
                "set it to real to accept that")));
        boolean real = wantsReal || why.isPresent();
        if (real && !cluster.clock().equals(ClockSpec.TRUE)) {
            remarks.add(Remark.withoutEffect("nodes.clock", REAL_CLOCK, REMOVE));
        }
        if (!cluster.disk().equals(DiskSpec.INSTANT)) {
            remarks.add(Remark.withoutEffect("nodes.disk", NO_DISK, REMOVE));
        }
        if (cluster.cpu().batchesTakeTime()) {
            remarks.add(Remark.withoutEffect("nodes.cpu.perSync", NO_DISK, REMOVE));
        }
        if (cluster.workload()
                .filter(load -> load.valueBytes() != USUAL_VALUE_BYTES)
                .isPresent()) {
            remarks.add(Remark.withoutEffect("workload.valueSize", "programs get integers as values", REMOVE));
        }
        for (int i = 0; i < cluster.faults().size(); i++) {
            List<Fault> faults = ProtocolModel.faults(cluster.faults().get(i));
            String key = "faults[" + i + "]";
            if (real && faults.stream().anyMatch(Fault.Clock.class::isInstance)) {
                remarks.add(new Remark(key, "has a clock fault without effect: " + REAL_CLOCK, "leave that fault out"));
            }
            if (faults.stream().anyMatch(ProgramRemarks::isOfDisk)) {
                remarks.add(new Remark(key, "has a disk fault without effect: " + NO_DISK, "leave that fault out"));
            }
        }
        return remarks;
    }

    private static boolean isOfDisk(Fault fault) {
        return fault instanceof Fault.SlowDisk
                || fault instanceof Fault.FullDisk
                || fault instanceof Fault.LyingDisk
                || fault instanceof Fault.Corrupt;
    }
}
