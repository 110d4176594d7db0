package dev.drydock.check.schedule;

import dev.drydock.engine.node.SeenEffects;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.GroupState;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Lets the nodes of a group take their steps, and checks the laws after each. */
final class Steps<S, M extends Message> {
    private final Protocol<S, M> protocol;
    private final Violations<S> violations;
    private final Reports reports;
    private final List<Invariant<S>> invariants;
    private final Supplier<Optional<GroupState<S, M>>> whole;

    /** Whether the current step follows from another in the same event. */
    private boolean following;

    private boolean slowDisks;
    private boolean slowInputs;

    Steps(
            Protocol<S, M> protocol,
            List<Invariant<S>> invariants,
            ClientStyle style,
            Supplier<Optional<GroupState<S, M>>> whole) {
        this.whole = whole;
        this.protocol = protocol;
        this.invariants = List.copyOf(invariants);
        this.violations = new Violations<>(invariants, style);
        this.reports = new Reports(violations::all);
    }

    Violations<S> violations() {
        return violations;
    }

    List<Invariant<S>> invariants() {
        return invariants;
    }

    Reports reports() {
        return reports;
    }

    /**
     * Chooses what happens only by {@link #sync}.
     *
     * @param writes whether writes finish then
     * @param inputs whether snapshots are taken and clocks are read then, too
     */
    void slowDisks(boolean writes, boolean inputs) {
        slowDisks = writes;
        slowInputs = inputs;
    }

    /** Starts a node that is down from its journal. */
    void start(GroupNode<S, M> node, List<NodeId> members) {
        node.booting();
        reports.begin();
        Start start = new Start(node.id(), members, node.journal.durable(), node.journal.condition());
        S state = protocol.start(start, node.effects());
        node.become(state);
        // A node that refuses a corrupt journal never acts on what is left of it, so it has forgotten nothing.
        if (start.condition() != Start.Condition.CORRUPT || !node.halts()) {
            violations.started(node.id(), state);
        }
        checkEffects(node, null, state);
        settle(node, (witness, now) -> witness.started(now, start, state));
    }

    /** Passes an input to a node. Does nothing if it is down. */
    @SuppressWarnings("ReferenceEquality") // a step that changes nothing gives back the state itself
    void step(GroupNode<S, M> node, Input<M> input) {
        node.state().ifPresent(before -> {
            reports.begin();
            S after = protocol.step(before, input, node.effects());
            node.become(after);
            if (after != before) {
                violations.stepped(node.id(), before, after);
            }
            checkEffects(node, input, after);
            settle(node, (witness, now) -> witness.stepped(now, node.id(), input, after));
        });
    }

    /** @param input null for a boot */
    private void checkEffects(GroupNode<S, M> node, Input<M> input, S state) {
        SeenEffects seen = node.seen(input);
        if (seen != null && !node.halts()) {
            violations.acted(node.id(), seen, state);
        }
    }

    /** Passes a client's request to a node. It is lost if the node is down. */
    void request(GroupNode<S, M> node, ClientRequest request) {
        int number = node.id().number();
        violations.clientLaws().asked(request);
        reports.sent(Witness.CLIENTS, number, request);
        if (node.isUp()) {
            step(node, new Input.Request<>(request));
        } else {
            reports.lost(Witness.CLIENTS, number, request);
        }
    }

    /** Ends a step. What it has written is durable at once, unless disks are slow. */
    private void settle(GroupNode<S, M> node, Reports.Report step) {
        violations.endEvent();
        reports.atEnd(step);
        node.endStep();
        for (int guard = 0; slowDisks ? !slowInputs && node.awaitsInput() : node.awaitsSync(); guard++) {
            if (guard > Group.ENDLESS) {
                throw new IllegalStateException(node.id() + " never settles");
            }
            follow(node, slowDisks ? node.inputs() : node.sync());
        }
        check();
    }

    /** Ends an event. Invariants over all nodes do not see the steps within one, which nothing can come between. */
    void check() {
        if (!following) {
            violations.check(whole);
        }
        reports.end();
    }

    /** Finishes a node's oldest write, as an event of its own. */
    void sync(GroupNode<S, M> node) {
        if (node.journal.done() < node.journal.written()) {
            reports.begin();
            reports.atEnd((witness, now) -> witness.released(now, node.id(), node.journal.done()));
        }
        follow(node, node.sync());
        check();
    }

    private void follow(GroupNode<S, M> node, List<Supplier<Input<M>>> inputs) {
        boolean outer = following;
        following = true;
        try {
            inputs.forEach(input -> step(node, input.get()));
        } finally {
            following = outer;
        }
        violations.endEvent();
    }
}
