package dev.drydock.sim.cluster;

import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks a protocol's invariants after each step that changed a node's state, so that other events cost nothing. An
 * invariant that has been violated once is not checked again.
 */
final class InvariantChecks<S> {
    private final List<NodeId> nodes;
    private final Witness witness;
    private final List<Checked<S>> all = new ArrayList<>();
    private long steps;

    private static final class Checked<S> {
        private final Invariant<S> invariant;
        private String violation;

        Checked(Invariant<S> invariant) {
            this.invariant = invariant;
        }
    }

    /** @param witness receives the first violation of each law; or null */
    InvariantChecks(List<Invariant<S>> invariants, List<NodeId> nodes, Witness witness) {
        this.nodes = nodes;
        this.witness = witness;
        invariants.forEach(invariant -> all.add(new Checked<>(invariant)));
    }

    void started(long now, int node, S state) {
        for (Checked<S> each : all) {
            if (each.violation == null) {
                note(each, now, node, each.invariant.started(nodes.get(node), state));
            }
        }
    }

    void stepped(long now, int node, S before, S after) {
        steps++;
        for (Checked<S> each : all) {
            if (each.violation == null) {
                note(each, now, node, each.invariant.stepped(nodes.get(node), before, after));
            }
        }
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
            verdicts.add(
                    each.violation == null
                            ? Verdict.held(name, new Evidence(steps, "step"), "checked after %s")
                            : Verdict.broken(name, each.violation));
        }
        return verdicts;
    }

    private void note(Checked<S> each, long now, int node, Optional<String> broken) {
        if (broken.isPresent()) {
            each.violation = String.format(Locale.ROOT, "at %.6f s, %s: %s", now / 1e9, nodes.get(node), broken.get());
            if (witness != null) {
                witness.broken(now, each.invariant.name(), nodes.get(node) + ": " + broken.get());
            }
        }
    }
}
