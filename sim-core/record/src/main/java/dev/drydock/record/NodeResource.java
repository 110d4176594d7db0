package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a node of a group can run out of. Its measures, such as {@code utilisation.cpu.leader}, are absent if it costs no time. */
public enum NodeResource {
    CPU("cpu", "CPU", "CPU utilisation", "computed"),
    CPU_WAIT(
            "cpuWait",
            "Waiting for a core",
            "share of time without a core",
            "had work, but was throttled or lacked a core"),
    CPU_SYNC(
            "cpuSync",
            "CPU for syncs",
            "share of time computing for syncs",
            "computed for syncs, each at the mean of nodes.cpu.perSync; larger batches would save this"),
    CARD("card", "Network interface", "network interface utilisation", "was sending through its network interface"),
    LINK("link", "Fullest link", "link utilisation", "kept the fullest of its limited links busy"),
    DISK("disk", "Disk", "disk utilisation", "was writing to its disk"),
    /** With group commit a disk is busy at almost any load, and only the time for the bytes limits it. */
    DISK_CAPACITY(
            "diskCapacity",
            "Disk saturation",
            "disk saturation",
            "needed its disk for work that larger batches would not save");

    /** Whichever node led at the time. */
    public static final String LEADER = "leader";

    /** The busiest of the other nodes under each leader. */
    public static final String FOLLOWER = "follower";

    /** The busiest node. */
    public static final String MAX = "max";

    /** The node at whose resource operations waited longest. A slow node outside the quorum is busy, but not critical. */
    public static final String CRITICAL = "critical";

    /** The measure of the cores that all nodes share. */
    public static final String SHARED_CORES = "utilisation.sharedCores";

    /** The measure of the leader's window. Every simulated group with clients has it. */
    public static final String WINDOW_FULL = "window.full";

    private final String prefix;
    private final String title;
    private final String phrase;
    private final String activity;

    NodeResource(String name, String title, String phrase, String activity) {
        this.prefix = "utilisation." + name + ".";
        this.title = title;
        this.phrase = phrase;
        this.activity = activity;
    }

    /** Returns its title in tables. */
    public String title() {
        return title;
    }

    /** Returns the name of its measure for a role such as {@link #LEADER}, or for a node such as {@code n1}. */
    public String measure(String who) {
        return prefix + who;
    }

    /** Declares the measures by role. */
    public static List<Measure> measures() {
        List<Measure> all = new ArrayList<>();
        for (NodeResource each : values()) {
            all.add(each.declare(LEADER, "the leader", ""));
            all.add(each.declare(FOLLOWER, "the busiest follower", ""));
            all.add(each.declare(MAX, "the busiest node", ""));
            all.add(each.declare(CRITICAL, "the critical node", ", where operations waited longest for this,"));
        }
        all.add(Measure.share(SHARED_CORES, "Shared cores", "Share of nodes.cpu.sharedCores that the nodes used.")
                .phrased("utilisation of the shared cores"));
        all.add(Measure.share(
                        WINDOW_FULL,
                        "Full window",
                        "Share of the time in which a full window held back writes, from a request that met it, at the leader or, without one, at the node where it did longest; 0 if the protocol reports none.")
                .phrased("share of time with a full window"));
        return Measure.group("Utilisation", all.toArray(new Measure[0]));
    }

    /** Returns the measure of a single node, such as {@code utilisation.cpu.n2}. */
    static Optional<Measure> ofNode(String name) {
        for (NodeResource each : values()) {
            String node = name.startsWith(each.prefix) ? name.substring(each.prefix.length()) : "";
            if (node.matches("n(0|[1-9][0-9]*)")) {
                return Optional.of(each.declare(node, node, "").with(traits -> traits.group("Utilisation by node")));
            }
        }
        return Optional.empty();
    }

    private Measure declare(String who, String node, String definition) {
        return Measure.share(
                        measure(who),
                        title + ", " + node.replace("the ", ""),
                        "Share of the time " + (who.equals(LEADER) || who.equals(FOLLOWER) ? "with a leader " : "")
                                + "in which " + node + definition + " " + activity + ".")
                .phrased(node.replace("the ", "") + "'s " + phrase);
    }
}
