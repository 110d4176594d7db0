package dev.drydock.scenario.remark;

import static dev.drydock.scenario.remark.ContainerNeeds.ofMachines;

import dev.drydock.protocol.text.CountText;
import dev.drydock.scenario.Shards;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ShardsSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the keys of shards and of their machines need. */
final class ShardNeeds implements RemarkRule {
    private static final String KEY = "nodes.group.shards.";
    private static final String INSTANT = "the work of the replicas takes no time";
    private static final String ADD_COST = "set nodes.cpu.perMessage, such as 5us";

    private static final List<Need<ClusterSpec>> OF_SHARDS = List.of(
            Need.of("by", cluster -> shards(cluster).count() > 1, "one shard has all keys", "raise count"),
            Need.of(
                    "by",
                    cluster -> cluster.workload().isPresent(),
                    "there are no clients that use keys",
                    "add a workload"),
            Need.of(
                    "placement acrossZones",
                    cluster ->
                            shards(cluster).machines().size() > cluster.group().count(),
                    "every machine has a replica of every shard",
                    "raise machines.count"),
            Need.of(
                    "acrossZones",
                    cluster -> cluster.group().hosts().stream().distinct().count() > 1,
                    "all machines are at one place",
                    "set machines.zones"));

    /** For machines without containers. */
    private static final List<Need<ClusterSpec>> OF_MACHINES = List.of(
            Need.of("machines.registry", cluster -> false, "shards pull no images", "add containers"),
            Need.of(
                    ofMachines("bandwidth"),
                    cluster -> false,
                    "it is for pulling images",
                    "limit each machine's network interface with network.bandwidth"),
            Need.of(
                    ofMachines("speed"),
                    cluster ->
                            cluster.cpu().takesTime() || LeaderNeeds.of(cluster).moves(),
                    INSTANT,
                    ADD_COST),
            Need.of(
                    ofMachines("cpu"),
                    cluster -> cluster.cpu().takesTime()
                            || hasPolicy(cluster)
                            || LeaderNeeds.of(cluster).moves(),
                    INSTANT,
                    ADD_COST),
            Need.of(
                    ofMachines("disk"),
                    ShardNeeds::hasPolicy,
                    "only placement policies look at it",
                    "limit each machine's disk with nodes.disk.capacity"),
            Need.of(
                    String.join(
                            " ",
                            ofMachines("memory"),
                            ofMachines("others"),
                            ofMachines("labels"),
                            ofMachines("taints"),
                            ofMachines("cost")),
                    ShardNeeds::hasPolicy,
                    "with shards, only placement policies look at it",
                    "set " + KEY + "placement"));

    @Override
    public void check(VariantView view) {
        sharded(view).ifPresent(cluster -> {
            OF_SHARDS.forEach(need -> need.check(cluster, KEY, view));
            LeaderNeeds.ALL.forEach(need -> need.check(cluster, KEY + "leaders.", view));
            view.remark(new Remark(
                    "nodes.raft.preferredLeaders",
                    "names a replica of each shard, not a machine",
                    "place leaders with nodes.group.leader or " + KEY + "leaders"));
            if (view.trial().deployment().isEmpty()) {
                OF_MACHINES.forEach(need -> need.check(cluster, "", view));
                return;
            }
            for (int i = 0; i < cluster.faults().size(); i++) {
                if (ProtocolModel.faults(cluster.faults().get(i)).stream().anyMatch(Fault.Crash.class::isInstance)) {
                    view.remark(new Remark(
                            "faults[" + i + "]",
                            "stops the replicas of shards, but not the containers beside them",
                            "to turn whole machines off, use machines.faults"));
                }
            }
        });
    }

    /** Finds clients and callers that use fewer keys than there are shards. */
    static List<Remark> fewKeys(VariantView view) {
        int shards = Shards.of(view.scenario()).map(Shards::count).orElse(1);
        List<Remark> remarks = new ArrayList<>();
        view.scenario()
                .workload()
                .filter(WorkloadSpec::hasArrivals)
                .flatMap(load -> fewKeys("workload.keys", load.keys(), shards))
                .ifPresent(remarks::add);
        view.trial()
                .services()
                .ifPresent(all -> all.services().forEach(service -> addFewKeys(service, shards, remarks)));
        return remarks;
    }

    private static void addFewKeys(ServiceSpec service, int shards, List<Remark> remarks) {
        String path = service.queue().isPresent() ? service.serversKey() : "services." + service.name();
        List<CallSpec> calls = service.calls().calls();
        for (int i = 0; i < calls.size(); i++) {
            String key = path + ".calls[" + i + "]";
            if (calls.get(i).toGroup()) {
                calls.get(i)
                        .keys()
                        .or(() -> service.traffic().flatMap(TrafficSpec::keys))
                        .flatMap(keys -> fewKeys(key, keys, shards))
                        .ifPresent(remarks::add);
            }
        }
    }

    private static Optional<Remark> fewKeys(String key, KeySpec keys, int shards) {
        int count = switch (keys) {
            case KeySpec.Uniform uniform -> uniform.count();
            case KeySpec.Zipf zipf -> zipf.count();
            case KeySpec.Conflicts conflicts -> 1;
        };
        String few = keys instanceof KeySpec.Conflicts
                ? "one key for each busy client, so shards may"
                : CountText.grouped(count, "key") + " for " + CountText.grouped(shards, "shard") + ", so "
                        + (2L * count < shards ? "most" : "some") + " shards";
        return Optional.of(new Remark(
                        key,
                        "has only " + few + " stay idle",
                        "use more keys, such as { uniform: "
                                + ShardsSpec.usualKeys(shards).count() + " }"))
                .filter(any -> count < shards);
    }

    /** Returns the group of a variant if it has shards. */
    static Optional<ClusterSpec> sharded(VariantView view) {
        return view.trial().cluster().filter(cluster -> cluster.group().shards().isPresent());
    }

    private static ShardsSpec shards(ClusterSpec cluster) {
        return cluster.group().shards().orElseThrow();
    }

    static boolean hasPolicy(ClusterSpec cluster) {
        return cluster.group()
                .shards()
                .flatMap(shards -> shards.placement().policy())
                .isPresent();
    }
}
