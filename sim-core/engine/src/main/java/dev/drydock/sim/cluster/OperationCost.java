package dev.drydock.sim.cluster;

import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.workload.RequestCounts;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Estimates after a trial how long an operation that is sent only once takes of the busiest resource. It pays for one
 * request, for at most one entry that each node applies, and for an answer's share of all other work. That includes work
 * that was in vain, so the estimate errs on the high side.
 */
final class OperationCost {
    private final Store<?, ?> store;
    private final double perRequest;
    private final double perApply;

    /** By machine: the CPU time per operation. */
    private final double[] computed;

    private double answers;
    private double most;

    private OperationCost(Store<?, ?> store) {
        this.store = store;
        CpuSpec cpu = store.spec.cpu();
        perRequest = cpu.perRequest().map(time -> time.mean()).orElse(0.0)
                + cpu.perSend().map(time -> time.mean()).orElse(0.0);
        perApply = cpu.perApply().map(time -> time.mean()).orElse(0.0);
        computed = new double[store.shards == null ? 1 : store.shards.machines.size()];
    }

    /** Returns the time in nanoseconds, for nodes that are not in containers. */
    static double of(Store<?, ?> store) {
        OperationCost cost = new OperationCost(store);
        double[] shares = store.causes.load.shares();
        for (int shard = 0; shard < shares.length; shard++) {
            cost.addGroup(shard, shares[shard]);
        }
        cost.addMachines();
        return cost.most;
    }

    /** Returns a lower bound for a node that answers every operation: the request, its reply, and applying a write. */
    static double least(Store<?, ?> store) {
        OperationCost cost = new OperationCost(store);
        double writes = 1 - store.spec.workload().orElseThrow().operations().read();
        double cores = Math.min(1, store.spec.cpu().sharedMillicores().orElse(1000) / 1000.0);
        return (cost.perRequest + writes * cost.perApply) / cores;
    }

    private void addGroup(int shard, double share) {
        Cluster<?, ?> group = store.groups.get(shard);
        RequestCounts counts = group.destination.counts;
        double all = (double) Math.max(1, Arrays.stream(counts.answers).sum());
        answers += all;
        // Nodes that are down at the end have left their clients to the others.
        IntToDoubleFunction weight = node -> group.nodes.get(node).isRunning() ? weight(shard, node) : 0;
        double weights = group.nodes.stream()
                .map(node -> weight.applyAsDouble(node.index()))
                .reduce(Double.MIN_NORMAL, Double::sum);
        double asLeader = Double.POSITIVE_INFINITY;
        for (SimNode<?, ?> node : group.nodes) {
            int at = node.index();
            int machine = store.shards == null ? 0 : store.shards.machineOf(shard, at);
            double speed =
                    store.shards == null ? 1 : store.shards.machine(machine).speed();
            double request = perRequest / speed;
            double applying = perApply / speed * (double) node.work().applied();
            double apply = Math.min(perApply / speed, applying / all);
            double rest = Math.max(0, node.work().busyNanos() - request * counts.requests[at] - applying);
            double cpu = request * weight.applyAsDouble(at) / weights + apply + rest / all;
            double moving = movingNanos(group, node);
            computed[machine] += share * cpu;
            atLeast(share * Math.max(cpu, moving / all));
            double own = (double) counts.answers[at];
            asLeader = Math.min(asLeader, own == 0 ? asLeader : Math.max(request + apply + rest / own, moving / own));
        }
        if (!store.protocol.provider().servesAnywhere()) {
            // Leaders that take turns have spread work over the nodes that one of them must do alone.
            atLeast(share * (Double.isFinite(asLeader) ? asLeader : perRequest));
        }
    }

    /**
     * Returns a node's relative part of the requests. Balancing by load fails in a storm, but would work without one.
     * Otherwise its answers count, allowing for the fact that a weaker machine answers fewer requests when it is full.
     */
    private double weight(int shard, int node) {
        double answered = store.groups.get(shard).destination.counts.answers[node] + 1.0;
        if (store.shards == null) {
            return answered;
        }
        SharedMachine machine = store.shards.machine(store.shards.machineOf(shard, node));
        double power = machine.speed() * (machine.cores() > 0 ? machine.cores() : 1);
        String policy =
                store.spec.group().shards().orElseThrow().leaders().policy().name();
        return policy.equals("by-load") ? power : answered / power;
    }

    /** Returns the busy time of the busiest among a node's links, and the disk and card that it has to itself. */
    private double movingNanos(Cluster<?, ?> group, SimNode<?, ?> node) {
        Bandwidth bandwidth = Bandwidth.of(group.network);
        int at = node.index();
        long busy = store.shards == null ? Math.max(node.disk().usedNanos(), bandwidth.cardBusyNanos(at)) : 0;
        for (int other = 0; bandwidth.isLimited() && other < group.nodes.size() + group.network.sites(); other++) {
            busy = Math.max(busy, Math.max(bandwidth.linkBusyNanos(at, other), bandwidth.linkBusyNanos(other, at)));
        }
        return (double) busy;
    }

    private void addMachines() {
        if (store.shards == null) {
            store.spec.cpu().sharedMillicores().ifPresent(cores -> atLeast(computed[0] * 1e3 / cores));
            return;
        }
        for (int at = 0; at < computed.length; at++) {
            SharedMachine machine = store.shards.machine(at);
            atLeast(machine.cores() > 0 ? computed[at] / machine.cores() : 0);
            atLeast(Math.max(machine.diskUsedNanos(), machine.cardNanos()) / answers);
        }
    }

    private void atLeast(double nanos) {
        most = Math.max(most, nanos);
    }
}
