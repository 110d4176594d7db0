package dev.drydock.record;

import java.util.List;

/**
 * What a fault or a planned change does, and to what.
 *
 * @param kind such as {@code crash}, {@code slow disk} or {@code update}
 * @param owner the workload, the queue, or the prefix of the servers' names; otherwise empty
 * @param sides the nodes of the group that it names: one list, or one for each side of a partition or a cut
 */
public record Disruption(Target target, String kind, String owner, List<List<String>> sides) {
    public static final String CRASH = "crash";
    public static final String HALT = "halt";
    public static final String PAUSE = "pause";
    public static final String ISOLATE = "isolate";
    public static final String PARTITION = "partition";
    public static final String WIPE = "wipe";
    public static final String LYING_DISK = "lying disk";

    /** A task of the group's operator. */
    public static final Disruption TASK = of(Target.OPERATOR, "operator", "");

    /** What is disrupted. */
    public enum Target {
        /** Nodes of the group, or the network between them. */
        NODES,
        SERVERS,
        BROKER,
        MACHINES,
        WORKLOAD,
        /** The members or the leader of the group, at the operator's request. */
        OPERATOR,
        /** A part from a plug-in. */
        OTHER
    }

    public Disruption {
        sides = sides.stream().map(List::copyOf).toList();
    }

    /** Returns one that names no nodes. */
    public static Disruption of(Target target, String kind, String owner) {
        return new Disruption(target, kind, owner, List.of());
    }

    /** Returns one of nodes, given as ids or names for each side. */
    public static Disruption ofNodes(String kind, List<? extends List<?>> sides) {
        return new Disruption(
                Target.NODES,
                kind,
                "",
                sides.stream()
                        .map(side -> side.stream().map(Object::toString).toList())
                        .toList());
    }

    /** Returns the nodes of all sides. */
    public List<String> nodes() {
        return sides.stream().flatMap(List::stream).toList();
    }

    /** Returns true if it is of this kind, and hits the group. */
    public boolean hitsNodesBy(String other) {
        return target == Target.NODES && kind.equals(other);
    }

    /** Returns true if it slows the CPUs or the disks of nodes. */
    public boolean slowsNodes() {
        return hitsNodesBy("slow") || hitsNodesBy("slow disk");
    }

    /** Returns true for a crash, a halt or a pause of nodes, which their own events show too. */
    public boolean stopsNodes() {
        return hitsNodesBy(CRASH) || hitsNodesBy(HALT) || hitsNodesBy(PAUSE);
    }
}
