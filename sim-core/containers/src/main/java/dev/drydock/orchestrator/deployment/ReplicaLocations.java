package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.record.MachineReplicas;
import dev.drydock.sim.machine.Machines;
import java.util.ArrayList;
import java.util.List;

/** Records on which machines replicas serve, before the first change and at the end. */
final class ReplicaLocations {
    /** Longer lists are left out, because they would make records large. */
    private static final int MOST = 2_000;

    private final Machines machines;
    private final List<ReplicaMeter> meters;
    private List<int[]> before = List.of();
    private List<int[]> after = List.of();

    /**
     * @param meters one per workload; the list may grow until the first change
     */
    ReplicaLocations(Machines machines, List<ReplicaMeter> meters) {
        this.machines = machines;
        this.meters = meters;
    }

    /** Records the current machines; only the first call has an effect. */
    void beforeChange() {
        if (before.isEmpty()) {
            before = count();
        }
    }

    void atEnd() {
        after = count();
    }

    private List<int[]> count() {
        return meters.stream().map(ReplicaMeter::onMachines).toList();
    }

    /** Returns the counts by workload and machine, without machines that never had any. */
    List<MachineReplicas> found() {
        List<MachineReplicas> found = new ArrayList<>();
        for (int i = 0; i < after.size(); i++) {
            int[] now = after.get(i);
            int[] then = before.isEmpty() ? now : before.get(i);
            for (int machine = 0; machine < now.length; machine++) {
                if (now[machine] > 0 || then[machine] > 0) {
                    MachineSpec spec = machines.spec(machine);
                    found.add(new MachineReplicas(meters.get(i).workload(), spec.name(), then[machine], now[machine]));
                }
            }
        }
        return found.size() > MOST ? List.of() : found;
    }
}
