package dev.drydock.sim.cluster;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.Outcome;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadOperation;
import dev.drydock.sim.node.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Reads every node once the quiet ending is over, and finds out why one does not answer. */
final class FinalReads {
    /** How often a node is asked. A read that the network loses does not count. */
    static final int TRIES = 3;

    /** Beyond this many lost reads, the network is to blame. */
    private static final int MOST_LOST = 30;

    private static final long PAUSE_NANOS = 1_000_000_000;

    private final Cluster<?, ?> cluster;

    /** Null if logs are polled. */
    private final WorkloadCommand read;

    private final long timeoutNanos;
    private final boolean[] answered;

    /** Of the last read of each node. */
    private final Outcome[] outcomes;

    private Optional<String> obstacle = Optional.empty();
    private boolean refused;
    private int open;

    /** The number of reads, and of those that succeeded. */
    long begun;

    long succeeded;

    FinalReads(Cluster<?, ?> cluster, WorkloadCommand read, long timeoutNanos) {
        this.cluster = cluster;
        this.read = read;
        this.timeoutNanos = timeoutNanos;
        this.answered = new boolean[cluster.nodes.size()];
        this.outcomes = new Outcome[answered.length];
    }

    /** Starts them as soon as no operation of the load is in progress. */
    void start() {
        open = answered.length;
        if (cluster.store.clients.outstanding() > 0) {
            cluster.simulation.timer(this::start).arm(PAUSE_NANOS);
            return;
        }
        obstacle = lastingFault();
        for (int node = 0; node < answered.length; node++) {
            if (read == null) {
                new FinalPolls(cluster, this, node).poll();
            } else {
                ask(node, 0, 0);
            }
        }
    }

    /** Returns true from their start until every node has answered, or is given up. */
    boolean last() {
        return open > 0;
    }

    private void ask(int node, int tries, int losses) {
        send(node, read, (operation, lost) -> {
            boolean ok = operation.outcome() == Outcome.OK;
            if (!ok && (lost ? mayRepeatAfter(losses + 1) : tries + 1 < TRIES)) {
                cluster.simulation
                        .timer(() -> ask(node, tries + (lost ? 0 : 1), losses + (lost ? 1 : 0)))
                        .arm(PAUSE_NANOS);
            } else {
                finish(node, ok, !ok && lost);
            }
        });
    }

    /** Sends one read; {@code then} takes it when it has ended, and true if the network lost one of its messages. */
    void send(int node, WorkloadCommand command, BiConsumer<WorkloadOperation, Boolean> then) {
        begun++;
        cluster.store.clients.readLast(node, command, (operation, lost) -> {
            outcomes[node] = operation.outcome();
            if (operation.outcome() == Outcome.OK) {
                answered[node] = true;
                succeeded++;
            }
            then.accept(operation, lost);
        });
    }

    /** Returns true if a node is asked again after the network has lost this many reads. */
    boolean mayRepeatAfter(int losses) {
        return losses < MOST_LOST && obstacle.isEmpty();
    }

    /**
     * Ends the reads of a node.
     *
     * @param whole true if nothing is left to ask it
     * @param lost true if it is given up because of the network
     */
    void finish(int node, boolean whole, boolean lost) {
        answered[node] |= whole;
        refused |= !answered[node] && outcomes[node] == Outcome.FAIL;
        obstacle = lost ? obstacle.or(() -> Optional.of("the network loses too much")) : obstacle;
        open--;
    }

    private Optional<String> lastingFault() {
        List<String> away = cluster.nodes.stream()
                .filter(node -> !node.isRunning() && node.ownHalt().isEmpty())
                .map(SimNode::name)
                .sorted(NodeNaming.ORDER)
                .toList();
        if (!away.isEmpty()) {
            return Optional.of("the scenario leaves " + WorkloadCheck.listed(away) + " down or frozen");
        }
        return Optional.of("a partition lasts to the end").filter(any -> cluster.network.isPartitioned());
    }

    /** Says what keeps the nodes from agreeing, through no fault of theirs; empty if nothing does. */
    Optional<String> obstacle() {
        return obstacle;
    }

    /** Says which nodes have not answered; empty if all have. */
    Optional<String> silence() {
        List<String> silent = new ArrayList<>();
        String tries = TRIES + (read == null ? " or more tries" : " tries");
        String why = refused
                ? " with a result, in " + tries
                : ", in " + tries + " of workload.timeout (" + TimeText.seconds(timeoutNanos) + ")";
        for (SimNode<?, ?> node : cluster.nodes) {
            if (!answered[node.index()]) {
                silent.add(node.name());
                why = node.ownHalt()
                        .map(reason -> "; " + node.name() + " had halted: " + reason)
                        .orElse(why);
            }
        }
        silent.sort(NodeNaming.ORDER);
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(WorkloadCheck.listed(silent) + " never answered "
                        + (read == null
                                ? "a final poll"
                                : CountText.form(silent.size(), "its final read", "their final reads"))
                        + (obstacle.isPresent() ? "" : why));
    }
}
