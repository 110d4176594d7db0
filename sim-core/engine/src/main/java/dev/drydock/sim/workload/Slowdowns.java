package dev.drydock.sim.workload;

import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.OperationCause;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.node.NodeWaits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** When faults slowed one kind of thing: processors, disks or the network. Times are by the clock of the trial. */
final class Slowdowns {
    /** Stands for the network, which faults slow as a whole. */
    static final int EVERYWHERE = -1;

    private static final long NEVER = Long.MAX_VALUE;

    /** The cause of what a fault adds. */
    final OperationCause cause;

    private final Simulation simulation;

    private final List<Spell> spells = new ArrayList<>();

    /** The spells that have not ended. */
    private final List<Spell> open = new ArrayList<>();

    /** The spells that have delayed an operation, with those that began together with them. */
    private final List<Spell> blamed = new ArrayList<>();

    /** The longest that a spell has lasted, which bounds the search for those that reach into a time. */
    private long longest;

    /** A time in which one node was slowed by one factor. */
    private static final class Spell {
        int node;
        double factor;
        long from;
        long until = NEVER;
        boolean isBlamed;

        /** The work that the node's processor had been given when it began. */
        long givenBefore;
    }

    Slowdowns(Simulation simulation, OperationCause cause) {
        this.simulation = simulation;
        this.cause = cause;
    }

    /**
     * Notes that a node is slowed by this factor from now on.
     *
     * @param lingering for how long what was slowed so far still delays others
     * @param given see {@link Spell#givenBefore}
     */
    void set(int node, double factor, long lingering, long given) {
        Spell last = open.stream().filter(each -> each.node == node).findFirst().orElse(null);
        if (last != null) {
            if (last.factor == factor) {
                return;
            }
            last.until = simulation.now() + lingering;
            longest = Math.max(longest, last.until - last.from);
            open.remove(last);
        }
        if (factor > 1) {
            Spell spell = new Spell();
            spell.node = node;
            spell.factor = factor;
            spell.from = simulation.now();
            spell.givenBefore = given;
            spells.add(spell);
            open.add(spell);
        }
    }

    /** Returns true if nothing has been slowed since this time. */
    boolean isCalmSince(long since) {
        return spells.isEmpty() || (open.isEmpty() && spells.getLast().from + longest <= since);
    }

    /** Returns the largest factor by which a node was slowed between two times; 1 if it was not. */
    double factor(int node, long from, long until) {
        Spell spell = worst(node, from, until);
        return spell == null ? 1 : spell.factor;
    }

    /** Returns how much of a wait between two times is due to a fault, and remembers that fault for {@link #detail}. */
    long blame(int node, long nanos, long from, long until) {
        Spell spell = nanos <= 0 ? null : worst(node, from, until);
        if (spell == null) {
            return 0;
        }
        remember(spell);
        return (long) (nanos * (1 - 1 / spell.factor));
    }

    /** Like {@link #blame} for a processor. All of a queue is due to a fault if only that saturates the node. */
    long blameQueue(NodeWaits node, long nanos, long from, long until) {
        long lost = blame(node.node(), nanos, from, until);
        if (lost == 0) {
            return 0;
        }
        Spell spell = worst(node.node(), from, until);
        double load = (node.worked() + node.backlog() + node.unapplied() - spell.givenBefore)
                / (simulation.now() - spell.from + 1.0);
        boolean saturates = load >= Diagnosis.SATURATED
                && load / spell.factor < Diagnosis.SATURATED
                && spell.givenBefore <= Diagnosis.SATURATED * spell.from;
        return saturates ? nanos : lost;
    }

    /** Returns {@link #cause} if a fault at least doubles a node's times now, or else the other cause. */
    OperationCause orElse(OperationCause otherwise, int node) {
        Spell spell = worst(node, simulation.now(), simulation.now());
        if (spell == null || spell.factor < 2) {
            return otherwise;
        }
        remember(spell);
        return cause;
    }

    private Spell worst(int node, long from, long until) {
        Spell worst = null;
        for (int i = 0; i < open.size(); i++) {
            worst = open.get(i).node == node && open.get(i).from <= until ? open.get(i) : worst;
        }
        for (int i = spells.size() - 1; i >= 0 && spells.get(i).from + longest > from; i--) {
            Spell spell = spells.get(i);
            if (spell.node == node
                    && spell.from <= until
                    && spell.until > from
                    && (worst == null || spell.factor > worst.factor)) {
                worst = spell;
            }
        }
        return worst;
    }

    private void remember(Spell spell) {
        if (spell.isBlamed) {
            return;
        }
        for (Spell other : spells) {
            if (other.from == spell.from && other.factor == spell.factor) {
                other.isBlamed = true;
                blamed.add(other);
            }
        }
    }

    /** Returns the nodes and the factors that have delayed operations. */
    static Term detail(List<SlowFaults> groups, Function<SlowFaults, Slowdowns> kind) {
        List<String> names = groups.stream()
                .flatMap(group -> kind.apply(group).blamed.stream()
                        .filter(spell -> spell.node != EVERYWHERE)
                        .map(spell -> group.names.of(spell.node)))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        List<Double> factors = groups.stream()
                .flatMap(group -> kind.apply(group).blamed.stream())
                .map(spell -> spell.factor)
                .sorted()
                .toList();
        Term where =
                names.isEmpty() ? Term.NOTHING : groups.getFirst().names.where().of(Term.some(names));
        return factors.isEmpty()
                ? where
                : where.with(GroupKind.BY_FACTOR.of(Term.range(factors.getFirst(), factors.getLast())));
    }
}
