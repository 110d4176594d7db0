package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.GroupMoment;
import dev.drydock.engine.node.NodeMoment;
import dev.drydock.engine.node.Witness;
import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.node.SimNode;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A trial that is simulated up to a moment, from which a play continues with everything that its nodes have: states,
 * journals, held-back effects, timers, clocks, and messages under way. Its tape goes on, too.
 */
final class Continuation {
    private final ClusterSpec spec;
    private final Tape tape;
    private final TrialRun run;
    private final ClusterRun<?, ?> cluster;
    private final List<String> remarks = new ArrayList<>();

    /**
     * Simulates a trial.
     *
     * @param spares number of nodes that the script will add to the group
     * @throws InputException if there is no such moment, or its nodes do more than replicate keys and values
     */
    Continuation(TrialMoment moment, ScenarioText scenario, Protocols protocols, int spares) {
        List<Variant> variants = new ScenarioLoader(protocols)
                .load(scenario, moment.parsedSettings())
                .variants();
        if (moment.variant() > variants.size()) {
            throw new InputException("--variant must be at most " + variants.size() + ", not " + moment.variant());
        }
        Variant variant = variants.get(moment.variant() - 1);
        // Steps count from a cold start unless the script says otherwise, so that saved plays keep their moments.
        TrialSpec trial = TrialStart.coldByDefault(variant.scenario()).trial(protocols);
        refuseOthers(trial);
        spec = trial.cluster().orElseThrow();
        tape = new Tape(spec.group().count() + spares);
        run = Trials.of(
                trial, TrialSeeds.of(variant.scenario().seed(), moment.trial()), null, tape, null, moment.shard());
        cluster = run.parts().stream()
                .filter(ClusterRun.class::isInstance)
                .map(part -> (ClusterRun<?, ?>) part)
                .findFirst()
                .orElseThrow();
        while (tape.count() < moment.step()) {
            if (!run.step()) {
                throw new InputException(
                        "--step must be at most " + tape.count() + ", where the trial ends, not " + moment.step());
            }
        }
        endSteps();
        loseClients();
    }

    private static void refuseOthers(TrialSpec trial) {
        GroupSpec group = trial.cluster()
                .map(ClusterSpec::group)
                .orElseThrow(() -> new InputException("this scenario has no group of nodes (nodes:) to continue with"));
        TrialMoment.requireNoGuests(group);
        boolean registry = trial.services()
                .filter(services -> !services.registered().isEmpty())
                .isPresent();
        boolean managers = trial.deployment()
                .filter(deployment -> deployment.orchestrator().needsGroup())
                .isPresent();
        if (registry || managers || group.containers().isPresent()) {
            throw new InputException("a play cannot continue with these nodes, because they "
                    + (registry
                            ? "are the registry of services"
                            : managers ? "manage an orchestrator" : "go up and down with their containers"));
        }
    }

    /** Lets paused nodes go on, because nothing is paused in a play, and finishes steps that belong together. */
    private void endSteps() {
        for (SimNode<?, ?> node : cluster.nodes()) {
            if (node.isUp() && !node.isRunning()) {
                node.resume();
                remarks.add(node.name() + " was paused, and goes on");
            }
        }
        boolean more = true;
        while (more && cluster.nodes().stream().anyMatch(SimNode::isInStep)) {
            more = run.step();
        }
    }

    /** The clients of the trial do not continue: the person who plays takes their place. */
    private void loseClients() {
        Messages messages = tape.messages();
        int lost = 0;
        for (int row : messages.underWay(tape.count())) {
            if (isOfClient(row)) {
                tape.lost(now(), messages.from(row), messages.to(row), messages.content(row));
                lost++;
            }
        }
        if (spec.workload().isPresent()) {
            remarks.add(
                    "the clients of the trial are gone" + (lost == 0 ? "" : ", with " + lost + " of their messages"));
        }
    }

    private boolean isOfClient(int row) {
        return tape.messages().from(row) == Witness.CLIENTS || tape.messages().to(row) == Witness.CLIENTS;
    }

    /** The time of the last step, at which everything between two steps is shown. */
    private long now() {
        return tape.count() == 0 ? 0 : tape.time(tape.count() - 1);
    }

    GroupSpec nodes() {
        return spec.group();
    }

    /** What could not be taken over, in sentences. */
    List<String> remarks() {
        return remarks;
    }

    /** The highest number of a client so far. */
    long clients() {
        long highest = 0;
        for (int row = 0; row < tape.messages().count(); row++) {
            if (tape.messages().content(row) instanceof ClientRequest request) {
                highest = Math.max(highest, request.id().session());
            }
        }
        return highest;
    }

    /** Returns the group, which continues. Can be called once. */
    @SuppressWarnings("unchecked") // The nodes run the protocol of their group.
    <S, M extends Message> Group<S, M> group(OwnWords<S, M, ?> words) {
        ClusterRun<S, M> simulated = (ClusterRun<S, M>) cluster;
        List<NodeMoment<S, M>> nodes =
                simulated.nodes().stream().map(SimNode::moment).toList();
        GroupMoment<S, M> moment = new GroupMoment<>(
                run.now(),
                spec.group().members(),
                !spec.disk().instant() || spec.cpu().batchesTakeTime(),
                nodes,
                roles(),
                this.<M>messages(),
                cuts());
        Group<S, M> group = words.continued(moment, simulated.invariants(), tape);
        group.watch(tape, now());
        return group;
    }

    private List<Note.RoleChanged> roles() {
        Note.RoleChanged[] roles = new Note.RoleChanged[spec.group().count()];
        int[] starts = new int[roles.length];
        tape.conditions().stream()
                .filter(change -> change.kind() == Tape.Kind.START)
                .forEach(change -> starts[change.node() - 1] = change.step());
        for (Tape.RoleChange change : tape.roles()) {
            int node = change.node() - 1;
            if (change.step() >= starts[node] && cluster.nodes().get(node).isUp()) {
                roles[node] = change.role();
            }
        }
        return Arrays.asList(roles);
    }

    @SuppressWarnings("unchecked") // Nodes of this protocol sent them.
    private <M extends Message> List<Envelope<M>> messages() {
        Messages messages = tape.messages();
        List<Envelope<M>> underWay = new ArrayList<>();
        for (int row : messages.underWay(tape.count())) {
            if (!isOfClient(row)) {
                underWay.add(new Envelope<>(
                        new NodeId(messages.from(row)), new NodeId(messages.to(row)), (M) messages.content(row)));
            }
        }
        return underWay;
    }

    private List<GroupMoment.Cut> cuts() {
        List<GroupMoment.Cut> cuts = new ArrayList<>();
        int count = spec.group().count();
        for (int from = 1; from <= count; from++) {
            for (int to = 1; to <= count; to++) {
                if (from != to && cluster.network().isCut(from - 1, to - 1)) {
                    cuts.add(new GroupMoment.Cut(from, to));
                }
            }
        }
        return cuts;
    }
}
