package dev.drydock.sim.fault;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.Disruption;
import dev.drydock.sim.random.NamedSelection;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Applies the faults of nodes to machines that hold the replicas of many groups. To a {@link FaultPlan}, each machine is
 * one node, as the one process of a sharded store is; whatever hits it hits all its replicas.
 */
public final class MachineMeans implements NodeMeans {
    private final List<Machine> machines = new ArrayList<>();
    private final List<NodeId> ids;
    private final Function<String, SortedSet<Integer>> named;
    private final List<? extends Group> groups;
    private final FaultObserver observer;
    private IntConsumer afterChange = machine -> {};

    /** The means for one of the groups. */
    public interface Group extends NodeMeans {
        /** Cuts a node off from all other nodes and from clients, or reconnects it. */
        void disconnect(NodeId node, boolean off);
    }

    /** A replica, with the machines of all replicas of its group. */
    private static final class Replica {
        private final Group group;
        private final NodeId node;
        private final int[] peers;

        Replica(Group group, NodeId node, int[] peers) {
            this.group = group;
            this.node = node;
            this.peers = peers;
        }
    }

    private static final class Machine {
        private final NodeId id;
        private final String name;
        private final List<Replica> replicas = new ArrayList<>();
        /** That of its process. The reasons are the machine itself, and the means for all faults of nodes. */
        private final Life life = new Life();
        /** What reports the end of the crash and of the pause that are in effect. */
        private final Map<Hold, Runnable> faults = new EnumMap<>(Hold.class);

        private boolean powered = true;

        Machine(NodeId id, String name) {
            this.id = id;
            this.name = name;
        }

        void each(BiConsumer<Group, List<NodeId>> action) {
            replicas.forEach(replica -> action.accept(replica.group, List.of(replica.node)));
        }
    }

    /**
     * Creates the means for machines that are all up.
     *
     * @param names of the machines, in order
     * @param named maps the name of a machine or a place to the numbers of its machines, from 1
     * @param layout the machine of each replica by group and replica, all from 0
     * @param observer is told of crashes and pauses, once for all machines and replicas that they hit
     */
    public MachineMeans(
            List<String> names,
            Function<String, SortedSet<Integer>> named,
            int[][] layout,
            List<? extends Group> groups,
            FaultObserver observer) {
        this.named = named;
        this.groups = List.copyOf(groups);
        this.observer = observer;
        names.forEach(name -> machines.add(new Machine(new NodeId(machines.size() + 1), name)));
        this.ids = machines.stream().map(machine -> machine.id).toList();
        for (int group = 0; group < layout.length; group++) {
            for (int replica = 0; replica < layout[group].length; replica++) {
                machines.get(layout[group][replica])
                        .replicas
                        .add(new Replica(groups.get(group), new NodeId(replica + 1), layout[group]));
            }
        }
    }

    /** Returns what selects machines by their names or at random, given their numbers from 1 by name. */
    public static NamedSelection selection(int machines, Function<String, SortedSet<Integer>> named) {
        return new NamedSelection(
                "machines",
                machines,
                name -> named.apply(name).stream().map(number -> number - 1).toList());
    }

    /** Returns true if a machine, numbered from 0, has power. Its replicas may have crashed all the same. */
    public boolean isPowered(int machine) {
        return machines.get(machine).powered;
    }

    /** Returns true if a machine, numbered from 0, is up and not paused, and its network is not cut. */
    public boolean isReachable(int machine) {
        return machines.get(machine).life.isHeard();
    }

    /** Turns a machine, numbered from 0, off or on. Replicas that another fault keeps down do not start with it. */
    public void power(int number, boolean on) {
        Machine machine = machines.get(number);
        machine.powered = on;
        if (hold(machine, Hold.DOWN, machine, !on)) {
            machine.each(on ? Group::start : (group, node) -> group.crash(node, false));
        }
    }

    /** Cuts a machine, numbered from 0, off from all others and from clients, or reconnects it. */
    public void disconnect(int number, boolean off) {
        Machine machine = machines.get(number);
        hold(machine, Hold.CUT_OFF, machine, off);
        machine.replicas.forEach(replica -> replica.group.disconnect(replica.node, off));
    }

    /** Sets what is given a machine, numbered from 0, when {@link #isReachable} may have changed. */
    public void afterChange(IntConsumer listener) {
        afterChange = listener;
    }

    private boolean hold(Machine machine, Hold hold, Object reason, boolean applies) {
        boolean changed = machine.life.set(hold, reason, applies);
        afterChange.accept(machine.id.number() - 1);
        return changed;
    }

    private Machine machine(NodeId id) {
        return machines.get(id.number() - 1);
    }

    @Override
    public List<NodeId> nodes() {
        return ids;
    }

    @Override
    public String name(NodeId node) {
        return machine(node).name;
    }

    @Override
    public SortedSet<Integer> named(String name) {
        return named.apply(name);
    }

    @Override
    public List<NodeId> select(String text, Randomness random) {
        return selection(ids.size(), named).select(List.of(text), random).stream()
                .map(ids::get)
                .toList();
    }

    @Override
    public State state(NodeId node) {
        if (isKeptDown(node) || machine(node).life.runs()) {
            return isKeptDown(node) ? State.DOWN : State.RUNNING;
        }
        return machine(node).replicas.stream().anyMatch(each -> each.group.state(each.node) == State.STARTING)
                ? State.STARTING
                : State.PAUSED;
    }

    @Override
    public boolean isKeptDown(NodeId node) {
        return machine(node).life.is(Hold.DOWN);
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.empty();
    }

    @Override
    public boolean isMember(NodeId node) {
        return true;
    }

    @Override
    public int leastMembers() {
        return groups.getFirst().leastMembers();
    }

    @Override
    public void crash(List<NodeId> hit, boolean torn) {
        stop(hit, Hold.DOWN, (group, node) -> group.crash(node, torn));
    }

    @Override
    public void wipe(List<NodeId> hit) {
        crash(hit, false);
        hit.forEach(id -> machine(id).each(Group::wipe));
    }

    @Override
    public void pause(List<NodeId> hit) {
        stop(hit, Hold.FROZEN, Group::pause);
    }

    /** Reports one fault, which lasts until the last of its machines is released. */
    private void stop(List<NodeId> named, Hold hold, BiConsumer<Group, List<NodeId>> how) {
        List<NodeId> hit = named.stream()
                .filter(id -> !machine(id).faults.containsKey(hold))
                .toList();
        if (hit.isEmpty()) {
            return;
        }
        String kind = hold == Hold.DOWN ? Disruption.CRASH : Disruption.PAUSE;
        String who = hit.size() > RecurringFaults.MOST_NAMED
                ? hit.size() + " machines"
                : hit.stream().map(this::name).collect(Collectors.joining(" "));
        Runnable over = observer.began(
                kind + " " + who,
                new Disruption(
                        Disruption.Target.MACHINES,
                        kind,
                        "",
                        List.of(hit.stream().map(this::name).toList())),
                false);
        SortedSet<NodeId> left = new TreeSet<>(hit);
        for (NodeId id : hit) {
            Machine machine = machine(id);
            hold(machine, hold, this, true);
            machine.faults.put(hold, () -> {
                if (left.remove(id) && left.isEmpty()) {
                    over.run();
                }
            });
            machine.each(how);
        }
    }

    @Override
    public void start(List<NodeId> hit) {
        run(hit, Hold.DOWN, Group::start);
    }

    @Override
    public void resume(List<NodeId> hit) {
        run(hit, Hold.FROZEN, Group::resume);
    }

    private void run(List<NodeId> hit, Hold hold, BiConsumer<Group, List<NodeId>> how) {
        for (NodeId id : hit) {
            Machine machine = machine(id);
            Optional.ofNullable(machine.faults.remove(hold)).ifPresent(Runnable::run);
            if (hold(machine, hold, this, false)) {
                machine.each(how);
            }
        }
    }

    @Override
    public void restart(List<NodeId> hit) {
        crash(hit.stream().filter(id -> state(id).isUp()).toList(), false);
        resume(hit);
        start(hit);
    }

    /** A machine never halts as a whole, so the replicas that a full disk has halted start here when it has room again. */
    @Override
    public void damage(Damage damage, SortedMap<NodeId, Double> amounts) {
        amounts.forEach((id, amount) -> {
            boolean freed = damage == Damage.FULL_DISK && amount == 0 && !isKeptDown(id);
            for (Replica replica : machine(id).replicas) {
                replica.group.damage(damage, only(replica.node, amount));
                if (freed && replica.group.state(replica.node) == State.HALTED) {
                    replica.group.start(List.of(replica.node));
                }
            }
        });
    }

    @Override
    public void cut(SortedMap<NodeId, SortedSet<NodeId>> unreachable) {
        unreachable.forEach((id, others) -> {
            for (Replica replica : machine(id).replicas) {
                SortedSet<NodeId> lost = new TreeSet<>();
                for (int peer = 0; peer < replica.peers.length; peer++) {
                    if (others.contains(ids.get(replica.peers[peer]))) {
                        lost.add(new NodeId(peer + 1));
                    }
                }
                replica.group.cut(only(replica.node, lost));
            }
        });
    }

    @Override
    public void impair(Fault.Network worse) {
        groups.forEach(group -> group.impair(worse));
    }

    private static <T> SortedMap<NodeId, T> only(NodeId node, T value) {
        SortedMap<NodeId, T> map = new TreeMap<>();
        map.put(node, value);
        return map;
    }
}
