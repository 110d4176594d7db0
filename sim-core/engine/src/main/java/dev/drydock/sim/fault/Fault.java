package dev.drydock.sim.fault;

import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.Disruption;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.fault.FaultTraits.Advice;
import dev.drydock.sim.fault.FaultTraits.Effect;
import dev.drydock.sim.fault.FaultTraits.Need;
import dev.drydock.sim.fault.FaultTraits.OnRealNodes;
import dev.drydock.sim.fault.NodeMeans.State;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * A fault of a group of nodes: its keys in scenario files, its {@link FaultTraits}, its effect, and how that is undone. {@link
 * Damage} lists the ways to damage a single node, {@link Cuts} the ways to cut links, and {@link RandomFault} the faults that can be
 * drawn at random.
 */
public sealed interface Fault {
    /** The largest factor by which anything can be slowed. */
    double SLOWEST = 1e6;

    /** The keys of the faults with {@link Effect#LOSES_CONFIRMED_WRITES}, for messages. */
    String KEYS_THAT_LOSE_WRITES = "wipe and lyingDisk";

    /** A name of one to three words, such as {@code crash}. */
    default String text() {
        return switch (this) {
            case Crash crash -> "crash";
            case Restart restart -> "restart";
            case Partition partition -> "partition";
            case Split split -> "random partition";
            case Isolate isolate -> "isolation";
            case OneWay oneWay -> "one-way partition";
            case PartialPartition partial -> "partial partition";
            case Pause pause -> "pause";
            case Slow slow -> "slow processor";
            case SlowDisk slowDisk -> "slow disk";
            case FullDisk fullDisk -> "full disk";
            case LyingDisk lyingDisk -> "lying disk";
            case Corrupt corrupt -> "corruption";
            case Clock clock -> "clock fault";
            case Network network -> "network fault";
        };
    }

    /** The nodes that the fault names. */
    default List<NodeSelector> selectors() {
        return switch (this) {
            case OfNodes single -> List.of(single.nodes());
            case Partition partition -> partition.groups();
            case OneWay oneWay -> List.of(oneWay.from(), oneWay.to());
            default -> List.of();
        };
    }

    /** True if nothing undoes the fault, so that it has no duration. */
    default boolean isPermanent() {
        return this instanceof Restart || this instanceof Corrupt;
    }

    /** Returns what the fault needs, and where it is supported. */
    FaultTraits traits();

    /** Starts the fault and returns what undoes it. */
    Runnable begin(ActiveFaults faults, Randomness random);

    /** A fault of single nodes. */
    sealed interface OfNodes extends Fault {

        NodeSelector nodes();

        /**
         * Starts the fault at these nodes and returns what undoes it.
         *
         * @param nodes at least one
         */
        Runnable hit(List<NodeId> nodes, ActiveFaults faults);

        @Override
        default Runnable begin(ActiveFaults faults, Randomness random) {
            List<NodeId> nodes = faults.select(nodes(), random);
            return nodes.isEmpty() ? ActiveFaults.NOTHING : hit(nodes, faults);
        }
    }

    /** Stops nodes. With a torn write, the next start finds half a record in the journal. */
    record Crash(
            @About(
                    value = "Stops nodes, which lose whatever was not durable; they restart when the fault ends.",
                    key = "crash",
                    example = "leader")
            NodeSelector nodes,

            @About(value = "Whether the write in progress is cut in the middle.", byDefault = "false")
            boolean torn,

            @About(
                    value = "Whether the nodes return with empty disks, under their old names. They do not know that"
                            + " they forgot, so acknowledged writes can be lost.",
                    byDefault = "false")
            boolean wipe)
            implements OfNodes {
        public Crash {
            if (torn && wipe) {
                throw new IllegalArgumentException("an empty disk cannot have a torn write; remove torn or wipe");
            }
        }

        /** Creates a crash that disks survive. */
        public Crash(NodeSelector nodes, boolean torn) {
            this(nodes, torn, false);
        }

        @Override
        public FaultTraits traits() {
            FaultTraits traits = new FaultTraits(OnRealNodes.ALWAYS)
                    .with(Effect.ACTS_AT_ONCE, Effect.STOPS_NODES, Effect.RESTARTS_NODES);
            if (torn) {
                return traits.needing(Need.WRITE_IN_PROGRESS)
                        .refusedOnRealNodes(new Advice("torn writes", "remove torn"));
            } else if (wipe) {
                return traits.with(Effect.LOSES_CONFIRMED_WRITES)
                        .refusedOnRealNodes(new Advice("empty disks", "remove wipe"));
            }
            return traits;
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            NodeMeans group = faults.group();
            List<NodeId> up = faults.matching(nodes, state -> state.isUp() || state == State.STARTING);
            faults.trace(What.FAULT, torn ? "crash with a torn write" : "crash", up);
            List<NodeId> hit = faults.stops.inService(nodes);
            Object reason = new Object();
            List<NodeId> stopped = faults.stops.set(hit, Hold.DOWN, reason, true);
            if (!wipe) {
                group.crash(stopped, torn);
            } else if (hit.isEmpty()) {
                faults.missed();
            } else {
                faults.began(Disruption.WIPE, hit, ActiveFaults.NOTHING).run();
                group.wipe(hit);
            }
            return () -> {
                List<NodeId> released = faults.stops.set(hit, Hold.DOWN, reason, false);
                faults.trace(What.HEAL, "restart", released);
                faults.stops.start(released);
            };
        }
    }

    record Restart(
            @About(
                    value =
                            "Starts nodes, and ends their crashes and pauses; those that are up crash first. With all, only nodes that are down.",
                    key = "restart",
                    example = "n2")
            NodeSelector nodes)
            implements OfNodes {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.ALWAYS)
                    .with(Effect.STOPS_NODES, Effect.RESTARTS_NODES, Effect.STARTS_DOWN_NODES);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            boolean all = this.nodes instanceof NodeSelector.All;
            List<NodeId> hit = faults.matching(nodes, state -> !all || !state.isUp());
            faults.trace(What.HEAL, "restart", hit);
            faults.stops.restart(hit);
            return ActiveFaults.NOTHING;
        }
    }

    /**
     * Splits the nodes into groups. Nodes that no group names form one more group. Clients still reach every node, so that
     * requests to a stale leader are tested too.
     */
    record Partition(
            @About(
                    value = "Only nodes of the same group reach each other; nodes not listed form another group.",
                    key = "partition",
                    example = "[[n1], [n2, n3]]")
            List<NodeSelector> groups)
            implements Fault {
        public Partition {
            groups = List.copyOf(groups);
            if (groups.isEmpty()) {
                throw new IllegalArgumentException("a partition needs at least one group of nodes");
            }
        }

        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.WITH_PROXIES).needing(Need.SECOND_NODE, Need.UNNAMED_NODE);
        }

        @Override
        public Runnable begin(ActiveFaults faults, Randomness random) {
            return Cuts.partition(groups, faults, random);
        }
    }

    record Split(
            @About(
                    value = "A partition of one of these shapes, among random nodes.",
                    key = "split",
                    example = "[one, majority, majorities-ring]")
            List<SplitShape> shapes)
            implements Fault {
        public Split {
            shapes = List.copyOf(shapes);
            if (shapes.isEmpty()) {
                throw new IllegalArgumentException("split needs at least one shape, such as [majority]");
            }
        }

        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.WITH_PROXIES).needing(Need.SECOND_NODE);
        }

        @Override
        public Runnable begin(ActiveFaults faults, Randomness random) {
            return Cuts.split(shapes.get(random.nextInt(shapes.size())), faults, random);
        }
    }

    record Isolate(
            @About(value = "Cuts each of these nodes off from all others.", key = "isolate", example = "n2")
            NodeSelector nodes)
            implements OfNodes {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.WITH_PROXIES).needing(Need.SECOND_NODE);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            return Cuts.isolate(nodes, faults);
        }
    }

    @About(
            value = "Messages are lost in one direction; in the other they arrive.",
            key = "oneWay",
            example = "{ from: leader, to: others }")
    record OneWay(
            @About(value = "The senders.", example = "leader")
            NodeSelector from,

            @About(value = "The receivers.", example = "others")
            NodeSelector to)
            implements Fault {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.WITH_PROXIES);
        }

        @Override
        public Runnable begin(ActiveFaults faults, Randomness random) {
            return Cuts.oneWay(from, to, faults, random);
        }
    }

    /** Cuts all links between members except those of a topology. Spares reach every node. */
    record PartialPartition(
            @About(value = "Only the links of this topology remain.", key = "topology", example = "bridge")
            Partial shape)
            implements Fault {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.WITH_PROXIES).needing(Need.SECOND_NODE);
        }

        @Override
        public Runnable begin(ActiveFaults faults, Randomness random) {
            return Cuts.topology(shape, faults);
        }
    }

    record Pause(
            @About(
                    value =
                            "Freezes nodes; what arrives for them waits. One that is down does not start until the fault ends.",
                    key = "pause",
                    example = "n2")
            NodeSelector nodes)
            implements OfNodes {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.ALWAYS).with(Effect.FREEZES_NODES);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            Object reason = new Object();
            List<NodeId> frozen = faults.stops.set(nodes, Hold.FROZEN, reason, true);
            faults.trace(What.FAULT, "pause", frozen);
            faults.group().pause(frozen);
            return () -> {
                List<NodeId> thawed = faults.stops.set(nodes, Hold.FROZEN, reason, false);
                faults.trace(What.HEAL, "resume", thawed);
                faults.resume(thawed);
            };
        }
    }

    record Slow(
            @About(value = "Slows CPUs.", key = "slow", example = "n2")
            NodeSelector nodes,

            @About(value = "How many times slower.", byDefault = "10") @Range(min = 1, max = SLOWEST)
            double factor)
            implements OfNodes {
        public Slow {
            Bounds.check(Slow.class, nodes, factor);
        }

        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.ALWAYS)
                    .needing(Need.TIMED_PROCESSOR)
                    .idleIf(factor == 1, Advice.NO_SLOWDOWN);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            return faults.slow("slow", nodes, Damage.SLOW_PROCESSOR, factor);
        }
    }

    record SlowDisk(
            @About(
                    value =
                            "Slows disks. Heartbeats do not wait for a disk, so a leader stays in office however slow its"
                                    + " disk is, unless nodes.disk.blocking is set.",
                    key = "slowDisk",
                    example = "n2")
            NodeSelector nodes,

            @About(value = "How many times slower.", byDefault = "10") @Range(min = 1, max = SLOWEST)
            double factor)
            implements OfNodes {
        public SlowDisk {
            Bounds.check(SlowDisk.class, nodes, factor);
        }

        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.NEVER).needing(Need.TIMED_DISK).idleIf(factor == 1, Advice.NO_SLOWDOWN);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            return faults.slow("slow disk", nodes, Damage.SLOW_DISK, factor);
        }
    }

    record FullDisk(
            @About(
                    value = "The next write fails, which halts the node; it restarts when the fault ends.",
                    key = "fullDisk",
                    example = "n2")
            NodeSelector nodes)
            implements OfNodes {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.NEVER).with(Effect.RESTARTS_NODES);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            // First, because a live node may halt at once.
            Runnable over = faults.began("full disk", nodes, ActiveFaults.NOTHING);
            Runnable freed = faults.damage(nodes, Damage.FULL_DISK, 1);
            return () -> {
                freed.run();
                faults.stops.start(faults.matching(nodes, State.HALTED::equals).stream()
                        .filter(node -> faults.together(node, Damage.FULL_DISK) == 0)
                        .toList());
                over.run();
            };
        }
    }

    record LyingDisk(
            @About(
                    value = "Disks confirm syncs without writing. A node that goes down before the fault ends loses"
                            + " everything since it began, and does not notice.",
                    key = "lyingDisk",
                    example = "all")
            NodeSelector nodes)
            implements OfNodes {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.NEVER)
                    .needing(Need.LATER_CRASH)
                    .with(Effect.LOSES_CONFIRMED_WRITES)
                    .refusedLive(new Advice(
                            "disks that lie about syncs", "remove lyingDisk, or use a crash with wipe: true"));
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            return faults.began(Disruption.LYING_DISK, nodes, faults.damage(nodes, Damage.LYING_DISK, 1));
        }
    }

    record Corrupt(
            @About(
                    value =
                            "Flips bits in a durable record of the journal; its checksum reveals that at the next start.",
                    key = "corrupt",
                    example = "n2")
            NodeSelector nodes)
            implements OfNodes {
        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.NEVER).needing(Need.LATER_START);
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            faults.damage(nodes, Damage.CORRUPT_JOURNAL, 1);
            faults.began("corrupt", nodes, ActiveFaults.NOTHING).run();
            return ActiveFaults.NOTHING;
        }
    }

    record Clock(
            @About(value = "Makes clocks jump and drift.", key = "clock", example = "n2")
            NodeSelector nodes,

            @About(
                    value = "How far clocks jump forwards, or backwards if negative; the jump is permanent.",
                    byDefault = "0s",
                    unit = Unit.SIGNED_NANOS)
            long jumpNanos,

            @About(
                    value = "Drift until the fault ends. Default: unchanged.",
                    key = "drift",
                    example = "200ppm",
                    unit = Unit.PPM)
            @Range(min = DriftLimits.LEAST_PPM, max = DriftLimits.MOST_PPM)
            OptionalDouble driftPpm)
            implements OfNodes {
        public Clock {
            driftPpm.ifPresent(DriftLimits::require);
        }

        @Override
        public FaultTraits traits() {
            return new FaultTraits(OnRealNodes.NEVER)
                    .with(Effect.ACTS_AT_ONCE)
                    .idleIf(
                            jumpNanos == 0 && driftPpm.isEmpty(),
                            new Advice("clocks neither jump nor drift", "add jump or drift"));
        }

        @Override
        public Runnable hit(List<NodeId> nodes, ActiveFaults faults) {
            faults.damage(nodes, Damage.CLOCK_JUMP, (double) jumpNanos);
            if (driftPpm.isPresent()) {
                return faults.began("clock", nodes, faults.damage(nodes, Damage.CLOCK_DRIFT, driftPpm.getAsDouble()));
            }
            faults.began("clock", nodes, ActiveFaults.NOTHING).run();
            return ActiveFaults.NOTHING;
        }
    }

    @About(value = "Degrades the whole network.", key = "network", example = "{ loss: 10%, slower: 3 }")
    record Network(
            @About(value = "Additional share of messages lost.", byDefault = "0%", unit = Unit.SHARE)
            double loss,

            @About(value = "Additional share of messages delivered twice.", byDefault = "0%", unit = Unit.SHARE)
            double duplicate,

            @About(value = "Additional share of messages delayed.", byDefault = "0%", unit = Unit.SHARE)
            double reorder,

            @About(value = "Factor on every latency.", byDefault = "1") @Range(min = 1, max = SLOWEST)
            double slower)
            implements Fault {
        public Network {
            Bounds.check(Network.class, loss, duplicate, reorder, slower);
        }

        @Override
        public FaultTraits traits() {
            boolean onlySlows = loss + duplicate + reorder == 0;
            FaultTraits traits = new FaultTraits(OnRealNodes.WITH_PROXIES)
                    .idleIf(
                            onlySlows && slower == 1,
                            new Advice("it leaves the network as it is", "set loss, duplicate, reorder or slower"));
            return onlySlows ? traits : traits.refusedOnRealNodes(Advice.onlyTcp("from the fault network"));
        }

        @Override
        public Runnable begin(ActiveFaults faults, Randomness random) {
            Runnable better = faults.impair(this);
            return faults.began(
                    String.format(
                            Locale.ROOT,
                            "network: %.3g%% lost, %.3g%% duplicated, %.3g%% reordered, %.3g times slower",
                            100 * loss,
                            100 * duplicate,
                            100 * reorder,
                            slower),
                    Disruption.ofNodes("network", List.of()),
                    false,
                    better);
        }
    }
}
