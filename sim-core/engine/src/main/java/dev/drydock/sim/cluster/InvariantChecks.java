package dev.drydock.sim.cluster;

import dev.drydock.engine.node.SeenEffects;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Watchers;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.sim.node.Replicas;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a protocol's invariants after each step that changed a node's state, so that other events cost nothing. An
 * invariant that has been violated once is not checked again.
 */
final class InvariantChecks<S> {
    private final List<NodeId> nodes;
    private final Witness witness;
    private final List<Checked<S>> all = new ArrayList<>();
    private final Watchers<S> watchers;
    private final Replicas replicas;
    private long steps;

    /** Whether a law has failed to judge a state that only a loss of confirmed writes made possible. */
    private boolean abandoned;

    /** The time of the state that is being checked, in nanoseconds. */
    private long now;

    private static final class Checked<S> {
        private final Invariant<S> invariant;
        private Verdict violation;

        Checked(Invariant<S> invariant) {
            this.invariant = invariant;
        }
    }

    /** @param witness receives the first violation of each law; or null */
    InvariantChecks(List<Invariant<S>> invariants, List<NodeId> nodes, Witness witness, Replicas replicas) {
        this.replicas = replicas;
        this.nodes = nodes;
        this.witness = witness;
        invariants.forEach(invariant -> all.add(new Checked<>(invariant)));
        this.watchers = new Watchers<>(invariants, this::note);
    }

    void started(long nanos, int node, S state) {
        now = nanos;
        try {
            if (!abandoned) {
                watchers.started(nodes.get(node), state);
            }
        } catch (RuntimeException thrown) {
            abandon(thrown);
        }
    }

    void stepped(long nanos, int node, S before, S after) {
        steps++;
        now = nanos;
        try {
            if (!abandoned) {
                watchers.stepped(nodes.get(node), before, after);
            }
        } catch (RuntimeException thrown) {
            abandon(thrown);
        }
    }

    void acted(long nanos, int node, SeenEffects seen, S state) {
        now = nanos;
        try {
            if (!abandoned) {
                seen.showTo(watchers, nodes.get(node), state);
            }
        } catch (RuntimeException thrown) {
            abandon(thrown);
        }
    }

    private void abandon(RuntimeException thrown) {
        if (!replicas.hasForgotten()) {
            throw thrown;
        }
        abandoned = true;
    }

    /** Returns the invariants that no node has violated yet. */
    List<Invariant<S>> intact() {
        return all.stream()
                .filter(each -> each.violation == null)
                .map(each -> each.invariant)
                .toList();
    }

    List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>();
        for (Checked<S> each : all) {
            String name = each.invariant.name();
            if (each.invariant instanceof GroupInvariant && each.violation == null) {
                // No trial could decide it, so it is no check of the run; the scenario has a warning that names it.
                continue;
            } else if (steps == 0 && each.violation == null) {
                verdicts.add(
                        Verdict.notChecked(
                                name,
                                "there was no step to check: a step that returns the state object it was given counts as no change, and is skipped"));
                continue;
            } else if (abandoned && each.violation == null) {
                verdicts.add(Verdict.notChecked(
                        name, "the invariants could not judge the nodes after a disk lost confirmed writes"));
                continue;
            }
            verdicts.add(
                    each.violation == null
                            ? Verdict.held(name, new Evidence(steps, "step"), "checked after %s")
                            : each.violation);
        }
        return verdicts;
    }

    private boolean note(int place, NodeId node, String sentence) {
        Checked<S> broken = all.get(place);
        broken.violation = Verdict.broken(
                broken.invariant.name(),
                "at " + TimeText.seconds(now, 6) + ", " + node + ": " + sentence,
                Violation.ofLaw(now, node.toString(), sentence));
        if (witness != null) {
            witness.broken(now, broken.invariant.name(), node + ": " + sentence);
        }
        return false;
    }
}
