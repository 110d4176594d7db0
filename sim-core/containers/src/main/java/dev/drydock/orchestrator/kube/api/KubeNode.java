package dev.drydock.orchestrator.kube.api;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import java.util.ArrayList;
import java.util.List;

/** A node in the API server. */
public final class KubeNode {
    /** Key of the taint of an unreachable node. */
    public static final String UNREACHABLE = "node.kubernetes.io/unreachable";
    /** Key of the taint of a cordoned node. */
    public static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";

    private final int machine;
    private final MachineSpec spec;
    boolean ready = true;
    boolean cordoned;
    boolean evicting;
    long renewedNanos;

    KubeNode(int machine, MachineSpec spec) {
        this.machine = machine;
        this.spec = spec;
    }

    public int machine() {
        return machine;
    }

    public MachineSpec spec() {
        return spec;
    }

    /** True if its kubelet renews its lease in time. */
    public boolean isReady() {
        return ready;
    }

    /** True if its pods are being evicted because it is unreachable. */
    public boolean isEvicting() {
        return evicting;
    }

    /** Returns the time of the last renewal of its lease. */
    public long renewedNanos() {
        return renewedNanos;
    }

    /** Returns the taints set by operators and by controllers. */
    public List<Taint> taints() {
        List<Taint> taints = new ArrayList<>(spec.taints());
        if (!ready) {
            taints.add(new Taint(UNREACHABLE, "", Taint.Effect.NO_SCHEDULE));
        }
        if (evicting) {
            taints.add(new Taint(UNREACHABLE, "", Taint.Effect.NO_EXECUTE));
        }
        if (cordoned) {
            taints.add(new Taint(UNSCHEDULABLE, "", Taint.Effect.NO_SCHEDULE));
        }
        return taints;
    }
}
