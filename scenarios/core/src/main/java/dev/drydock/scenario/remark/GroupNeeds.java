package dev.drydock.scenario.remark;

import dev.drydock.engine.node.HeadStart;
import dev.drydock.paxos.multi.MultiPaxosOptions;
import dev.drydock.raft.RaftOptions;
import dev.drydock.scenario.Preset;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ShardsSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.workload.Contact;
import java.util.List;
import java.util.Optional;

/** What the keys of a consensus group and its clients need. */
final class GroupNeeds implements RemarkRule {
    private static final List<Need<VariantView>> NEEDS = List.of(
            Need.of(
                    "nodes.raft.followerReads",
                    view -> cluster(view).workload().isPresent() || isUsedByOthers(view),
                    "there are no clients that read",
                    "add a workload"),
            Need.of(
                    "nodes.raft.followerReads",
                    view -> !view.trial().readsMayBeStale(),
                    "with stale reads, followers answer without asking the leader",
                    "choose other reads"),
            Need.of(
                    "nodes.raft.batchDelay",
                    view -> cluster(view).workload().isPresent() || isUsedByOthers(view),
                    "there are no clients that write",
                    "add a workload"),
            Need.of(
                    "nodes.raft.preVote",
                    view -> !(cluster(view).group().protocol().options() instanceof RaftOptions raft)
                            || raft.electionDelay().isZero(),
                    "with an electionDelay, nodes always ask first",
                    "set nodes.raft.electionDelay to 0s"),
            Need.of(
                    "nodes.raft.stopWithoutQuorum",
                    view -> !(cluster(view).group().protocol().options() instanceof RaftOptions raft)
                            || raft.watchConnections(),
                    "nodes do not watch their connections",
                    "set nodes.raft.watchConnections to true"),
            Need.of(
                    "network.duplicate faults[].network.duplicate",
                    view -> !cluster(view).network().connections(),
                    "connections deliver each message once",
                    "set network.connections to false"),
            new Need<>(
                    "network.reorder faults[].network.reorder",
                    view -> !cluster(view).network().connections(),
                    "only delays messages: connections keep their order",
                    "set network.connections to false"),
            new Need<>(
                    "nodes.raft.maxInflightBytes",
                    view -> !(cluster(view).group().protocol().options() instanceof RaftOptions raft)
                            || raft.maxInflightBytes() >= raft.maxBytesPerAppend(),
                    "is less than one message may carry, so more than that can be in flight",
                    "lower nodes.raft.maxBytesPerAppend to a small part of it"),
            leases("raft"),
            leases("multi-paxos"),
            Need.of(
                    "nodes.cpu.perRequest nodes.cpu.perApply",
                    view -> cluster(view).workload().isPresent()
                            || !cluster(view).operator().isEmpty()
                            || isUsedByOthers(view),
                    "there are no clients that send requests",
                    "add a workload"),
            Need.of(
                    "nodes.cpu.perSnapshot nodes.cpu.perRestore nodes.cpu.snapshotBandwidth",
                    view -> takesSnapshots(cluster(view)),
                    "the nodes take no snapshots",
                    "set snapshotEvery above 0 in the options of the protocol"),
            Need.of(
                    "nodes.cpu.perApply nodes.cpu.perSnapshot nodes.cpu.perRestore nodes.cpu.snapshotBandwidth",
                    view -> !hasGuests(view),
                    "libraries and programs keep their state machines to themselves",
                    "use nodes.cpu.perMessage and perRequest"),
            Need.of(
                    "workload.clients.contact workload.clients.reads",
                    view -> cluster(view)
                            .workload()
                            .filter(load -> load.clients().stays())
                            .isEmpty(),
                    "each client stays with its node",
                    "remove workload.clients.stay"),
            Need.of(
                    "nodes.cpu.perEntry",
                    view -> !hasGuests(view),
                    "the entries in the messages of libraries and programs cannot be counted",
                    "use nodes.cpu.perKiB"),
            Need.of(
                    "nodes.cpu.perEntry",
                    view -> hasGuests(view)
                            || !EntryProbe.findsNone(
                                    cluster(view).group().protocol(),
                                    cluster(view).group().replicas().size()),
                    "the protocol's messages report no entries",
                    "override Message.carriedEntries()"),
            Need.of(
                    "nodes.cpu.sharedCores",
                    view -> cluster(view).group().containers().isEmpty(),
                    "nodes in containers share the cores of their machines",
                    "set machines.cpu"),
            Need.of(
                    "nodes.cpu.sharedCores",
                    view -> cluster(view).cpu().takesTime(),
                    "the work of the nodes takes no time",
                    "set nodes.cpu.perMessage, such as 5us"),
            Need.of(
                    "nodes.cpu.sharedCores",
                    view -> cluster(view).cpu().sharedMillicores().orElse(0)
                            < 1000L * cluster(view).group().count(),
                    "a node uses at most one core, and there is one for each",
                    "set fewer cores than nodes"),
            Need.of(
                    "nodes.disk.groupCommit",
                    view -> IdleFaults.diskTakesTime(cluster(view).disk())
                            || cluster(view).cpu().batchesTakeTime(),
                    "disks take no time, so no append ever waits for another",
                    "set nodes.disk.sync, such as 1ms"),
            new Need<>(
                    "nodes.disk.groupCommit",
                    view -> cluster(view).workload().isPresent() || isUsedByOthers(view),
                    "has little or no effect: there are no clients that write",
                    "add a workload"),
            Need.of(
                    "nodes.disk.blocking",
                    view -> IdleFaults.diskTakesTime(cluster(view).disk()),
                    "disks take no time, so no node ever waits for one",
                    "set nodes.disk.sync, such as 1ms"),
            Need.of(
                    "nodes.raft.membership nodes.raft.catchUpRounds nodes.raft.catchUpTimeout",
                    view -> !cluster(view).operator().isEmpty(),
                    "no operator changes the members",
                    "add tasks under operator"),
            Need.of(
                    "faults[].jump",
                    view -> readsClocks(cluster(view)),
                    "timers ignore what a clock shows, and no read uses a lease",
                    "set reads to lease in the options of the protocol"));

    private static Need<VariantView> leases(String protocol) {
        return Need.of(
                "nodes." + protocol + ".clockErrorBound",
                view -> readsClocks(cluster(view)),
                "no read uses a lease",
                "set nodes." + protocol + ".reads to lease");
    }

    @Override
    public void check(VariantView view) {
        if (view.trial().cluster().isPresent()) {
            NEEDS.forEach(need -> need.check(view, "", view));
            requirePreferredLeaders(view, cluster(view));
            requireHonestDisks(view, cluster(view));
            if (view.trial().readsMayBeStale() && isUsedByOthers(view)) {
                view.refuse(
                        localReads(view).orElseThrow(),
                        "stale reads need a group that is neither a registry nor an orchestrator's store; remove the key");
            }
            if (cluster(view).group().protocol().options() instanceof RaftOptions raft) {
                remarkOnUpperEnd(view, raft);
            }
        }
    }

    /** Finds timers with which real etcd would not start. */
    static List<Remark> refusedByEtcd(VariantView view) {
        if (view.scenario().nodes().flatMap(nodes -> nodes.like()).equals(Optional.of(Preset.ETCD))
                && view.trial().cluster().isPresent()
                && cluster(view).group().protocol().options() instanceof RaftOptions raft
                && raft.electionTimeout().minNanos() / 5 < raft.heartbeat().toNanos()) {
            return List.of(Remark.ofRefused(
                    "nodes.raft.electionTimeout",
                    "is simulated, but etcd refuses a timeout shorter than five heartbeats",
                    "raise it, or lower nodes.raft.heartbeat"));
        }
        return List.of();
    }

    private static void remarkOnUpperEnd(VariantView view, RaftOptions raft) {
        long min = raft.electionTimeout().minNanos();
        long max = raft.electionTimeout().maxNanos();
        if (max != min && (raft.ticks() ? max != 2 * min : !raft.electionDelay().isZero())) {
            view.remark(new Remark(
                    "nodes.raft.electionTimeout",
                    "has an upper end that is not used: "
                            + (raft.ticks()
                                    ? "with ticks, as in etcd, timeouts reach up to twice the shortest"
                                    : "with an electionDelay, as in ZooKeeper, no timeout is random"),
                    "write only the shortest timeout"));
        }
    }

    /** Finds leaders that are placed in protocols without one. That is worth a warning even if other variants have one. */
    static List<Remark> leaderless(List<VariantView> views) {
        var placed = views.stream()
                .flatMap(view -> view.trial().cluster().stream())
                .map(ClusterSpec::group)
                .filter(group -> !group.leaders().isEmpty()
                        || group.shards().flatMap(ShardsSpec::firstLeaders).isPresent())
                .toList();
        var idle = placed.stream()
                .filter(group -> !HeadStart.hasLeader(group.protocol().create(), group.members()))
                .toList();
        return idle.stream()
                .map(group -> group.protocol().provider())
                .map(protocol -> new Remark(
                        "nodes.group.leader",
                        "has no effect under " + protocol.name() + ": "
                                + (Providers.isBuiltIn(protocol)
                                        ? "it has no leader"
                                        : protocol.hostsGuests()
                                                ? "the election timers of a library or a program cannot be shortened"
                                                : "its nodes report no role when they start"),
                        idle.size() == placed.size() ? "remove the key" : "only the other variants use the key",
                        Remark.Kind.NO_EFFECT))
                .toList();
    }

    /** Finds keys that let followers answer reads, if no variant with them has a client that asks one. */
    static List<Remark> unaskedFollowers(List<VariantView> views) {
        List<VariantView> offering = views.stream()
                .filter(view -> localReads(view).filter(view::isSet).isPresent())
                .toList();
        return offering.stream().allMatch(GroupNeeds::readsOnlyAtLeader)
                ? offering.stream()
                        .flatMap(view -> localReads(view).stream())
                        .distinct()
                        .map(key -> new Remark(
                                key,
                                "lets followers answer reads, but no client asks one while it knows the leader",
                                "set workload.clients.reads to nearest"))
                        .toList()
                : List.of();
    }

    /** Returns the key that lets followers answer reads; empty if they do not. */
    private static Optional<String> localReads(VariantView view) {
        return view.trial()
                .cluster()
                .map(cluster -> cluster.group().protocol())
                .flatMap(protocol -> protocol.readsMayBeStale()
                        ? Optional.of("nodes." + protocol.provider().name() + ".reads")
                        : Optional.of("nodes.raft.followerReads")
                                .filter(any -> protocol.options() instanceof RaftOptions raft && raft.followerReads()));
    }

    private static boolean readsOnlyAtLeader(VariantView view) {
        boolean anywhere = cluster(view).group().protocol().provider().servesAnywhere();
        return !isUsedByOthers(view)
                && cluster(view)
                        .workload()
                        .filter(load -> !load.stays() && load.requests().isEmpty())
                        .flatMap(load -> load.clients().resolved(anywhere).reads())
                        .equals(Optional.of(Contact.LEADER));
    }

    private static void requirePreferredLeaders(VariantView view, ClusterSpec cluster) {
        if (!(cluster.group().protocol().options() instanceof RaftOptions raft)) {
            return;
        }
        List<String> nodes =
                cluster.group().nodes().stream().map(Object::toString).toList();
        for (String name : raft.preferredLeaders().trim().split(" +", -1)) {
            if (!name.isEmpty() && !nodes.contains(name)) {
                view.refuse(
                        "nodes.raft.preferredLeaders",
                        "there is no node " + name + "; the nodes are n1 to " + nodes.getLast());
            } else if (cluster.operator().isEmpty()
                    && List.of(raft.learners().split(",", -1)).contains(name)
                    && !name.isEmpty()) {
                view.refuse(
                        "nodes.raft.preferredLeaders",
                        "must name voters, but " + name + " is a learner; name another node");
            }
        }
    }

    /** The models of registries and of Swarm's managers rely on a store that never goes back. */
    private static void requireHonestDisks(VariantView view, ClusterSpec cluster) {
        for (int i = 0; i < cluster.faults().size(); i++) {
            if (cluster.faults().get(i).losesConfirmedWrites() && isUsedByOthers(view)) {
                view.refuse(
                        "faults[" + i + "]",
                        Fault.KEYS_THAT_LOSE_WRITES + " need a group that is neither a registry nor an"
                                + " orchestrator's store; remove the fault, or use corrupt");
            }
        }
    }

    private static boolean takesSnapshots(ClusterSpec cluster) {
        return switch (cluster.group().protocol().options()) {
            case RaftOptions raft -> raft.snapshotEvery() > 0;
            case MultiPaxosOptions paxos -> paxos.snapshotEvery() > 0;
            default -> true;
        };
    }

    private static boolean readsClocks(ClusterSpec cluster) {
        return switch (cluster.group().protocol().options()) {
            case RaftOptions raft -> raft.reads() == dev.drydock.raft.read.ReadMode.LEASE;
            case MultiPaxosOptions paxos -> paxos.reads() == dev.drydock.paxos.multi.ReadMode.LEASE;
            default -> !Providers.isBuiltIn(cluster.group().protocol().provider());
        };
    }

    private static boolean hasGuests(VariantView view) {
        return cluster(view).group().hasGuests();
    }

    private static ClusterSpec cluster(VariantView view) {
        return view.trial().cluster().orElseThrow();
    }

    /** True if services are discovered through the group. */
    static boolean isRegistry(VariantView view) {
        return view.scenario().services().stream()
                .anyMatch(service -> service.balancer().discovery().isPresent());
    }

    private static boolean isUsedByOthers(VariantView view) {
        return isRegistry(view)
                || view.trial()
                        .deployment()
                        .filter(deployment -> deployment.orchestrator().needsGroup())
                        .isPresent();
    }
}
