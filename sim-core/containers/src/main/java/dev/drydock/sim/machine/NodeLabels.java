package dev.drydock.sim.machine;

import dev.drydock.protocol.placement.MachineSpec;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Labels of a machine as a Kubernetes node: those that every kubelet and cloud sets, under their older names too, and
 * the machine's own, which take precedence. A machine runs Linux on amd64 unless its labels say otherwise.
 */
public final class NodeLabels {
    public static final String HOSTNAME = "kubernetes.io/hostname";
    public static final String ZONE = "topology.kubernetes.io/zone";
    public static final String REGION = "topology.kubernetes.io/region";
    public static final String OS = "kubernetes.io/os";
    public static final String ARCH = "kubernetes.io/arch";

    private static final String OLD_ZONE = "failure-domain.beta.kubernetes.io/zone";
    private static final String OLD_REGION = "failure-domain.beta.kubernetes.io/region";

    private NodeLabels() {}

    /** Returns all labels of a machine. */
    public static SortedMap<String, String> of(MachineSpec machine) {
        SortedMap<String, String> own = machine.labels();
        SortedMap<String, String> labels = new TreeMap<>();
        labels.put(HOSTNAME, machine.name());
        labels.put(OS, "linux");
        labels.put(ARCH, "amd64");
        place(labels, own, machine.zone(), ZONE, OLD_ZONE);
        place(labels, own, machine.region(), REGION, OLD_REGION);
        place(labels, own, machine.rack(), "topology.kubernetes.io/rack", "rack");
        labels.putAll(own);
        labels.putIfAbsent("beta." + OS, labels.get(OS));
        labels.putIfAbsent("beta." + ARCH, labels.get(ARCH));
        return labels;
    }

    /** A machine that has one of the two labels itself, as a Node from a file does, does not get the other. */
    private static void place(
            SortedMap<String, String> labels, SortedMap<String, String> own, String value, String name, String other) {
        if (!value.isEmpty() && !own.containsKey(name) && !own.containsKey(other)) {
            labels.put(name, value);
            labels.put(other, value);
        }
    }

    /** True if a label holds the zone of a node, under its current or its older name. */
    public static boolean isZone(String key) {
        return key.equals(ZONE) || key.equals(OLD_ZONE);
    }

    /** True if a label holds the region of a node, under its current or its older name. */
    public static boolean isRegion(String key) {
        return key.equals(REGION) || key.equals(OLD_REGION);
    }
}
