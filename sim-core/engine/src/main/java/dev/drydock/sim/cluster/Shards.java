package dev.drydock.sim.cluster;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.Leadership;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.MachineMeans;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.processor.Processor;
import dev.drydock.sim.shard.ShardView;
import dev.drydock.sim.workload.NodeNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;

/** Puts the groups of a {@link Store} on their machines, and shows them to meters and policies. */
final class Shards implements ShardView {
    /** The timeline has at most this many events of single replicas. */
    private static final int MOST_REMARKS = 20;

    final List<SharedMachine> machines = new ArrayList<>();
    final MachineMeans means;
    IntToLongFunction containerNanos = machine -> 0;

    private final Store<?, ?> store;
    private final ShardsSpec spec;
    private final int[][] layout;
    private final int[] leaders;
    private final double[] keyShares;
    private final List<Place> sites;
    private final long[] bySite;
    private final long[] answered;
    private final List<Observer> observers = new ArrayList<>();
    private int remarks;
    private boolean lostWrites;

    /** @param layout the machine of each replica, by shard */
    Shards(Store<?, ?> store, int[][] layout, Simulation world) {
        this.store = store;
        this.layout = layout;
        spec = store.spec.group().shards().orElseThrow();
        keyShares = store.spec.division().shares();
        sites = store.spec.clientSites();
        leaders = new int[layout.length];
        Arrays.fill(leaders, NOBODY);
        bySite = new long[layout.length * sites.size()];
        answered = new long[spec.machines().size()];
        for (ShardsSpec.Machine machine : spec.machines()) {
            machines.add(new SharedMachine(
                    world,
                    machine.name(),
                    new Processor(world, machine.millicores()),
                    machine.speed(),
                    store.spec.disk(),
                    store.spec.network()));
        }
        means = new MachineMeans(
                spec.names(),
                spec::named,
                layout,
                store.groups.stream().map(group -> group.means).toList(),
                store.recorder);
        means.afterChange(machine -> observers.forEach(observer -> observer.machineChanged(machine)));
        for (int shard = 0; shard < layout.length; shard++) {
            group(shard).recorder.watcher = new Watcher(shard);
            for (SimNode<?, ?> node : group(shard).nodes) {
                int machine = layout[shard][node.index()];
                machines.get(machine).add(node);
                node.poweredWhile(() -> means.isPowered(machine));
            }
        }
    }

    /** Passes on what the {@link Recorder} of one shard hears. */
    final class Watcher {
        private final int shard;

        private Watcher(int shard) {
            this.shard = shard;
        }

        void rolesChanged() {
            Leadership leadership = group(shard).recorder.leadership;
            int before = leaders[shard];
            int now = leadership.isPresent() ? leadership.leader() : NOBODY;
            if (now != before) {
                leaders[shard] = now;
                observers.forEach(observer -> observer.leaderChanged(shard, before, now));
            }
        }

        void reachChanges() {
            observers.forEach(observer -> observer.changed(shard));
        }

        void halted(int replica, String why) {
            if (remarks++ < MOST_REMARKS) {
                remark(replica, "halted: " + why, null);
            }
        }

        void lostWrites(int replica) {
            if (!lostWrites) {
                lostWrites = true;
                remark(replica, TimelineEvent.Mark.LOST_WRITES.text(), TimelineEvent.Mark.LOST_WRITES);
            }
        }

        private void remark(int replica, String text, TimelineEvent.Mark mark) {
            store.recorder.course.add(new TimelineEvent(
                    store.simulation.now(),
                    TimelineEvent.Kind.REMARK,
                    "-",
                    0,
                    ShardMeasures.shardName(shard) + " on " + name(layout[shard][replica]) + ": " + text,
                    mark));
        }
    }

    void invoked(int shard, int site) {
        bySite[shard * sites.size() + site]++;
    }

    void answeredBy(int shard, int replica) {
        answered[layout[shard][replica]]++;
    }

    NodeNames names(int shard) {
        return new NodeNames(Arrays.stream(layout[shard]).mapToObj(this::name).toList(), NodeNaming.FROM_ONE);
    }

    /** Returns the few machines on which replicas have waited for a core, as the detail of a cause; none if the waits are spread. */
    Term shortOfCores() {
        double all = machines.stream().mapToDouble(SharedMachine::cpuWaitNanos).sum();
        List<SharedMachine> worst = machines.stream()
                .filter(machine -> machine.cpuWaitNanos() > 2 * all / machines.size())
                .toList();
        boolean few = worst.stream().mapToDouble(SharedMachine::cpuWaitNanos).sum() > all * 2 / 3;
        return (few
                        ? GroupKind.MOSTLY_ON.of(Term.some(
                                worst.stream().map(SharedMachine::name).toList()))
                        : Term.NOTHING)
                .keyed("machines.cpu");
    }

    private Cluster<?, ?> group(int shard) {
        return store.groups.get(shard);
    }

    @Override
    public int shards() {
        return layout.length;
    }

    @Override
    public int replicas() {
        return layout[0].length;
    }

    @Override
    public int machines() {
        return machines.size();
    }

    @Override
    public int machineOf(int shard, int replica) {
        return layout[shard][replica];
    }

    @Override
    public SharedMachine machine(int machine) {
        return machines.get(machine);
    }

    @Override
    public String name(int machine) {
        return machine(machine).name();
    }

    @Override
    public Place place(int machine) {
        return spec.machines().get(machine).place();
    }

    @Override
    public boolean isUp(int machine) {
        return means.isReachable(machine);
    }

    @Override
    public int leader(int shard) {
        return leaders[shard];
    }

    @Override
    public boolean hasQuorum(int shard, int replica) {
        return group(shard).links.hasQuorum(replica);
    }

    @Override
    public boolean hasMajority(int shard) {
        return ClusterEnding.hasQuorum(group(shard));
    }

    @Override
    public double keyShare(int shard) {
        return keyShares[shard];
    }

    @Override
    public long answered(int machine) {
        return answered[machine];
    }

    @Override
    public List<Place> sites() {
        return sites;
    }

    @Override
    public long operations(int shard) {
        long sum = 0;
        for (int site = 0; site < sites.size(); site++) {
            sum += operations(shard, site);
        }
        return sum;
    }

    @Override
    public long operations(int shard, int site) {
        return bySite[shard * sites.size() + site];
    }

    @Override
    public long roundTrip(int shard, int replica, int site) {
        return group(shard).network.roundTrip(replicas() + site, replica);
    }

    @Override
    public long busyNanos(int machine) {
        return machine(machine).cpuNanos();
    }

    @Override
    public long containerNanos(int machine) {
        return containerNanos.applyAsLong(machine);
    }

    @Override
    public boolean transfer(int shard, int replica, long giveUpNanos, Runnable done) {
        if (group(shard).operator == null) {
            group(shard).addOperator();
        }
        return group(shard).operator.transfer(new NodeId(replica + 1), giveUpNanos, how -> {
            group(shard).recorder.operates(false);
            if (how == TimelineEvent.Kind.DONE) {
                done.run();
            }
        });
    }

    @Override
    public void observe(Observer observer) {
        observers.add(observer);
    }
}
