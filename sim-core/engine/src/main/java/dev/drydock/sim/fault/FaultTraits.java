package dev.drydock.sim.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link Fault} declares about itself: what it needs to have an effect, and where it can happen. Warnings and
 * refusals read these traits, so they do not have to know the kinds of faults.
 *
 * <p>For example, {@code slowDisk} needs a {@link Need#TIMED_DISK}, is idle with a factor of 1, and is {@link
 * OnRealNodes#NEVER} injected into a real etcd. The simulator supports every fault, and so do scripts, which repeat the inputs
 * of a trial's nodes whatever caused them. Live runs of Drydock's own nodes do unless there is a {@link #liveRefusal}.
 */
public final class FaultTraits {
    private final OnRealNodes onRealNodes;
    private final List<Need> needs = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private Optional<Advice> idle = Optional.empty();
    private Optional<Advice> liveRefusal = Optional.empty();
    private Optional<Advice> realRefusal = Optional.empty();

    /** Whether a live run can inject a fault into the nodes of a real system, such as etcd. */
    public enum OnRealNodes {
        /** The fault acts on whole processes. */
        ALWAYS,
        /** The fault acts on links, so there must be proxies between the nodes. */
        WITH_PROXIES,
        /** The fault needs the cooperation of a node. */
        NEVER
    }

    /** What a scenario must have, or the fault changes nothing. */
    public enum Need {
        /** Processors that take time. */
        TIMED_PROCESSOR,
        /** Disks that take time. */
        TIMED_DISK,
        /** A write that is in progress when the fault begins. */
        WRITE_IN_PROGRESS,
        /** A start of the node, which reads its journal. */
        LATER_START,
        /** A crash of the node while the fault lasts. */
        LATER_CRASH,
        /** A group of more than one node. */
        SECOND_NODE,
        /** A node that the fault's first selector does not name. */
        UNNAMED_NODE
    }

    /** What a fault does that matters to other faults, or to other parts of a scenario. */
    public enum Effect {
        /** It changes something even if it lasts no time. */
        ACTS_AT_ONCE,
        /** It takes nodes down. In containers, only the orchestrator and faults of machines may do that. */
        STOPS_NODES,
        /** Nodes do nothing while it lasts, and keep their state. */
        FREEZES_NODES,
        /** Nodes start again, at once or when it ends. */
        RESTARTS_NODES,
        /** It also starts nodes that have been down from the beginning. */
        STARTS_DOWN_NODES,
        /** Disks lose writes that they confirmed, unnoticed by their nodes. */
        LOSES_CONFIRMED_WRITES
    }

    /**
     * The two halves of a warning or a refusal.
     *
     * @param problem what is wrong, or what is not supported
     * @param remedy what the user can change
     */
    public record Advice(String problem, String remedy) {
        /** For a slowdown by a factor of 1. */
        public static final Advice NO_SLOWDOWN = new Advice("its factor is 1", "raise factor");

        /**
         * Refuses lost, repeated and reordered messages between the nodes of a real system.
         *
         * @param where the place of their keys, such as {@code under network}
         */
        public static Advice onlyTcp(String where) {
            return new Advice(
                    "lost, repeated or reordered messages",
                    "they speak TCP, which has none; remove loss, duplicate and reorder " + where);
        }
    }

    FaultTraits(OnRealNodes onRealNodes) {
        this.onRealNodes = onRealNodes;
    }

    /** Returns the traits of each kind of fault that an entry of {@code faults} can cause. */
    public static List<FaultTraits> of(FaultSpec spec) {
        return switch (spec) {
            case FaultSpec.Once once -> List.of(once.fault().traits());
            case FaultSpec.Repeated repeated -> List.of(repeated.fault().traits());
            case FaultSpec.RollingRestart rolling -> List.of(new Fault.Crash(rolling.nodes(), false).traits());
            case FaultSpec.RandomFaults random ->
                random.kinds().stream().map(RandomFault::traits).toList();
        };
    }

    FaultTraits needing(Need... more) {
        needs.addAll(List.of(more));
        return this;
    }

    FaultTraits with(Effect... more) {
        effects.addAll(List.of(more));
        return this;
    }

    FaultTraits idleIf(boolean applies, Advice why) {
        idle = applies ? Optional.of(why) : idle;
        return this;
    }

    FaultTraits refusedLive(Advice refusal) {
        liveRefusal = Optional.of(refusal);
        return this;
    }

    FaultTraits refusedOnRealNodes(Advice refusal) {
        realRefusal = Optional.of(refusal);
        return this;
    }

    /** Returns what a scenario must have, in the order in which it is checked. */
    public List<Need> needs() {
        return List.copyOf(needs);
    }

    /** True if the fault has this effect. */
    public boolean has(Effect effect) {
        return effects.contains(effect);
    }

    /** Returns why the fault changes nothing in any scenario, such as a slowdown by a factor of 1. */
    public Optional<Advice> idle() {
        return idle;
    }

    /** Returns why no live run supports the fault. */
    public Optional<Advice> liveRefusal() {
        return liveRefusal;
    }

    /** Returns whether real systems support this kind of fault; its settings may still get a {@link #realRefusal}. */
    public OnRealNodes onRealNodes() {
        return onRealNodes;
    }

    /** Returns the setting of the fault that real systems do not support, such as a torn write. */
    public Optional<Advice> realRefusal() {
        return realRefusal;
    }

    /** True if a search among random scripts may replace a trial with this fault. Their disks are honest. */
    public boolean fitsRandomScripts() {
        return !has(Effect.LOSES_CONFIRMED_WRITES);
    }
}
