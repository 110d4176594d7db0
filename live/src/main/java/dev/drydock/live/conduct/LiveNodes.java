package dev.drydock.live.conduct;

import dev.drydock.live.conduct.RunPlan.Group;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.process.ControlPort;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.Damage;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.NodeMeans;
import dev.drydock.sim.node.Membership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Applies faults to the nodes of a live run, through their containers and control ports. */
final class LiveNodes implements NodeMeans {
    private static final long HALT_PATIENCE_NANOS = 30_000_000_000L;

    private final Group group;
    private final List<String> clients;
    private final Processes processes;
    private final ProcessCommands commands;
    private final RunLog log;
    private final Consumer<List<String>> readCounters;
    private final Membership membership;
    private final Map<NodeId, SortedSet<NodeId>> cuts = new TreeMap<>();
    private final MissedFaults<Damage> missed;

    /** By node: the strengths of its faults. Those that act once are counted, and never end. */
    private final Map<String, Map<Damage, Double>> damages = new ConcurrentHashMap<>();

    /** By node: the {@linkplain RunLog#instant instant} of its last restart. */
    private final Map<String, Long> startedIn = new ConcurrentHashMap<>();

    private Consumer<Fault.Network> impaired = worse -> {};

    /** The numbers of the nodes that one node cannot reach, and of those that cannot reach it. */
    record CutLinks(List<Integer> to, List<Integer> from) {}

    /**
     * Finds the means to change the nodes of a group.
     *
     * @param clients names of the processes that use the same network, which network faults therefore affect too
     * @param readCounters gets the nodes that are about to be killed or paused, and cannot report their counters then
     */
    LiveNodes(Group group, List<String> clients, Processes processes, RunLog log, Consumer<List<String>> readCounters) {
        this.group = group;
        this.clients = clients;
        this.processes = processes;
        this.commands = processes.commands();
        this.missed = new MissedFaults<>(processes);
        this.log = log;
        this.readCounters = readCounters;
        this.membership = new Membership(group.members(), group.learners(), group.leastMembers());
    }

    /** Returns the members as far as the operator knows them. */
    Membership membership() {
        return membership;
    }

    /** Sets a further listener for network faults. */
    void onImpair(Consumer<Fault.Network> listener) {
        impaired = listener;
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::toString).toList();
    }

    @Override
    public List<NodeId> nodes() {
        return group.nodes();
    }

    @Override
    public SortedSet<Integer> named(String name) {
        return group.named().apply(name);
    }

    @Override
    public State state(NodeId node) {
        return processes.state(node.toString());
    }

    @Override
    public Optional<NodeId> leader() {
        String leader = processes.leader(names(nodes()));
        return nodes().stream().filter(node -> node.toString().equals(leader)).findFirst();
    }

    @Override
    public boolean isMember(NodeId node) {
        return membership.includes(node);
    }

    @Override
    public boolean isLearner(NodeId node) {
        return membership.isLearner(node);
    }

    @Override
    public int leastMembers() {
        return membership.least();
    }

    @Override
    public void crash(List<NodeId> nodes, boolean torn) {
        readCounters.accept(names(nodes));
        processes.inParallel(names(nodes), node -> {
            boolean tears = torn && processes.state(node).isUp();
            kill(node, torn ? "with a torn write" : "");
            if (tears) {
                commands.once(node, "/control/tear", Map.of());
            }
        });
    }

    @Override
    public void wipe(List<NodeId> nodes) {
        readCounters.accept(names(nodes));
        processes.inParallel(names(nodes), node -> {
            kill(node, "");
            commands.once(node, "/control/wipe", Map.of());
        });
    }

    private void kill(String node, String how) {
        changeDamages(node, damages(node));
        commands.send(node, ControlPort.DYING, Map.of());
        processes.kill(node, how);
    }

    @Override
    public void start(List<NodeId> nodes) {
        // The process of a halted node still exists.
        List<NodeId> halted =
                nodes.stream().filter(node -> state(node) == State.HALTED).toList();
        if (!halted.isEmpty()) {
            crash(halted, false);
        }
        names(nodes).stream().filter(node -> !processes.isUp(node)).forEach(node -> startedIn.put(node, log.instant()));
        processes.startStopped(names(nodes));
    }

    @Override
    public void restart(List<NodeId> nodes) {
        crash(nodes, false);
        start(nodes);
    }

    @Override
    public void pause(List<NodeId> nodes) {
        readCounters.accept(names(nodes));
        names(nodes).forEach(node -> changeDamages(node, damages(node)));
        processes.inParallel(names(nodes), processes::pause);
    }

    @Override
    public void resume(List<NodeId> nodes) {
        processes.inParallel(names(nodes), processes::unpause);
    }

    @Override
    public void damage(Damage damage, SortedMap<NodeId, Double> amounts) {
        processes.inParallel(amounts.entrySet(), each -> damage(each.getKey().toString(), damage, each.getValue()));
    }

    /** Damages a node: its container limits its processor, the node itself does everything else. */
    private void damage(String node, Damage damage, double amount) {
        String path = "/control/" + damage.text();
        Map<String, Double> body = Double.isNaN(amount) ? Map.of() : Map.of("amount", amount);
        if (damage == Damage.SLOW_PROCESSOR) {
            processes.slow(node, amount);
        } else {
            Map<Damage, Double> next = new HashMap<>(damages(node));
            if (damage.lasts()) {
                next.put(damage, damage.isNone(amount) ? 0 : 1 + Math.abs(amount));
                changeDamages(node, next);
                commands.set(node, path, body);
            } else {
                next.merge(damage, 1.0, Double::sum);
                changeDamages(node, next);
                commands.once(node, path, body);
            }
        }
        if (damage == Damage.FULL_DISK && amount == 0) {
            awaitHalt(node);
        }
    }

    private Map<Damage, Double> damages(String node) {
        return damages.getOrDefault(node, Map.of());
    }

    /** A fault that ends in the instant of a restart is over in a simulation too, before the node acts. */
    private void changeDamages(String node, Map<Damage, Double> next) {
        boolean justStarted = log.instant() != 0 && startedIn.getOrDefault(node, 0L) == log.instant();
        State state = processes.state(node);
        boolean acts = state == State.STARTING ? processes.isAboutToRun(node) && !justStarted : state != State.DOWN;
        missed.change(node, acts ? damages(node) : Map.of(), next);
        damages.put(node, next);
    }

    /** Reports the faults that are still due at the end of the load, and have never reached their nodes. */
    void endLoad() {
        names(nodes()).forEach(node -> changeDamages(node, Map.of()));
        missed.close();
    }

    /** The end of a full disk restarts the nodes that it has halted, so their reports must not still be on the way. */
    private void awaitHalt(String node) {
        JsonNode disk = commands.send(node, "/control/ran-out", null);
        if (disk == null || !disk.path("ranOut").asBoolean()) {
            return;
        }
        try {
            new Settling(processes, List.of(node), node, System.nanoTime() + HALT_PATIENCE_NANOS)
                    .await(() -> processes.state(node) != State.RUNNING, () -> node + " did not halt on a full disk");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void cut(SortedMap<NodeId, SortedSet<NodeId>> unreachable) {
        Map<NodeId, CutLinks> before = new TreeMap<>();
        nodes().forEach(node -> before.put(node, cutLinks(node)));
        cuts.putAll(unreachable);
        processes.inParallel(nodes(), node -> {
            CutLinks links = cutLinks(node);
            if (unreachable.containsKey(node) || !links.equals(before.get(node))) {
                commands.set(node.toString(), "/control/cut", links);
            }
        });
        long now = System.nanoTime();
        unreachable.forEach((node, others) ->
                log.log(now, What.UNREACHABLE, node.toString(), String.join(" ", names(List.copyOf(others)))));
    }

    private CutLinks cutLinks(NodeId node) {
        return new CutLinks(
                nodes().stream()
                        .filter(to -> isCut(node, to))
                        .map(NodeId::number)
                        .toList(),
                nodes().stream()
                        .filter(from -> isCut(from, node))
                        .map(NodeId::number)
                        .toList());
    }

    private boolean isCut(NodeId from, NodeId to) {
        return cuts.containsKey(from) && cuts.get(from).contains(to);
    }

    @Override
    public void impair(Fault.Network worse) {
        impaired.accept(worse);
        processes.inParallel(
                Stream.concat(names(nodes()).stream(), clients.stream()).toList(),
                name -> commands.set(name, "/control/impair", worse));
    }
}
