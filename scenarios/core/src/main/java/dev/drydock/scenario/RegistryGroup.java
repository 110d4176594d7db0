package dev.drydock.scenario;

import dev.drydock.protocol.TimeRange;
import dev.drydock.raft.RaftOptions;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes a scenario's group the nodes of its ZooKeeper, etcd or Consul. */
public final class RegistryGroup {
    private static final String RAFT = "raft";
    private static final NodeGroup THREE = new NodeGroup(
            List.of(RAFT),
            3,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private RegistryGroup() {}

    /** Returns the registry of these services if it is a system with elections of its own. */
    public static Optional<DiscoverySpec> system(List<ServiceSpec> services) {
        return services.stream()
                .flatMap(service -> service.balancer().discovery().stream())
                .filter(discovery -> discovery.elections().isPresent())
                .findFirst();
    }

    /** True if a scenario has chosen the timing of Raft's elections, which a system then leaves alone. */
    public static boolean hasOwnElections(RaftOptions options) {
        TimeRange usual = RaftOptions.DEFAULTS.electionTimeout();
        return !options.electionTimeout().equals(usual);
    }

    /** Returns the nodes with three of Raft if they have no group, and with the elections of the system. */
    static Optional<Nodes> of(Optional<Nodes> written, List<ServiceSpec> services) {
        Optional<DiscoverySpec.Elections> elections = system(services).flatMap(DiscoverySpec::elections);
        if (elections.isEmpty()) {
            return written;
        }
        Nodes nodes = written.orElse(new Nodes(
                Optional.empty(),
                DiskSpec.INSTANT,
                CpuSpec.INSTANT,
                ClockSpec.TRUE,
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty()));
        NodeGroup group = nodes.group().orElse(THREE);
        SortedMap<String, Record> options = new TreeMap<>(nodes.options());
        RaftOptions raft = (RaftOptions) options.getOrDefault(RAFT, RaftOptions.DEFAULTS);
        boolean asSystem = group.protocol().equals(RAFT) && !hasOwnElections(raft);
        options.put(RAFT, asSystem ? with(elections.get(), raft) : raft);
        return Optional.of(new Nodes(
                Optional.of(group),
                asSystem && elections.get().blockingDisk() ? blocking(nodes.disk()) : nodes.disk(),
                nodes.cpu(),
                nodes.clock(),
                options,
                nodes.deployed(),
                nodes.like()));
    }

    /** An option that the scenario has changed stays if it can, and those of the system that contradict it are left out. */
    private static RaftOptions with(DiscoverySpec.Elections elections, RaftOptions raft) {
        boolean ownHeartbeat = !raft.heartbeat().equals(RaftOptions.DEFAULTS.heartbeat())
                && raft.heartbeat().toNanos() < elections.electionTimeout().minNanos();
        Duration heartbeat = ownHeartbeat ? raft.heartbeat() : Duration.ofNanos(elections.heartbeatNanos());
        boolean ownTiming = raft.ticks() || !raft.electionDelay().isZero();
        boolean ticks = elections.ticks()
                && 2 * heartbeat.toNanos() <= elections.electionTimeout().minNanos();
        return raft.withTimes(elections.electionTimeout(), heartbeat)
                .withPreVote(raft.preVote() && elections.preVote())
                .withElections(
                        ownTiming ? raft.ticks() : ticks,
                        raft.watchConnections() || elections.watchConnections(),
                        ownTiming ? raft.electionDelay() : Duration.ofNanos(elections.electionDelayNanos()),
                        raft.stopWithoutQuorum() || elections.watchConnections());
    }

    private static DiskSpec blocking(DiskSpec disk) {
        return new DiskSpec(
                disk.write(), disk.sync(), disk.bytesPerSecond(), disk.capacityBytes(), true, disk.groupCommit());
    }
}
