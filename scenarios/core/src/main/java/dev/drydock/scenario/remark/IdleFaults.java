package dev.drydock.scenario.remark;

import dev.drydock.engine.server.Trouble;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.machine.MachineFault;
import dev.drydock.sim.machine.MachineSelector;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds faults that happen as planned, and so count as complete, but cannot change anything. */
final class IdleFaults implements RemarkRule {
    private static final String NO_FACTOR = "its factor is 1";

    @Override
    public void check(VariantView view) {
        view.trial().cluster().ifPresent(cluster -> {
            for (int i = 0; i < cluster.faults().size(); i++) {
                String key = "faults[" + i + "]";
                switch (cluster.faults().get(i)) {
                    case FaultSpec.Once once -> ofNodes(view, key, once.fault(), once.lasting(), cluster);
                    case FaultSpec.Repeated each -> ofNodes(view, key, each.fault(), each.lasting(), cluster);
                    case FaultSpec.RandomFaults random -> ofKinds(view, key, random.kinds(), cluster);
                    case FaultSpec.RollingRestart rolling -> {}
                }
            }
        });
        view.trial().deployment().ifPresent(deployment -> ofMachines(view, deployment));
        for (ServiceSpec service : view.scenario().services()) {
            List<ServerFault> faults = service.servers().faults();
            for (int i = 0; i < faults.size(); i++) {
                ofServers(view, service.serversKey() + ".faults[" + i + "]", faults.get(i), service);
            }
        }
    }

    private static void ofNodes(
            VariantView view, String key, Fault fault, Optional<Distribution> lasting, ClusterSpec cluster) {
        switch (fault) {
            case Fault.Slow slow when !processorTakesTime(cluster) -> instantProcessor(view, key);
            case Fault.SlowDisk slow when !diskTakesTime(cluster.disk()) -> instantDisk(view, key);
            case Fault.Slow slow when slow.factor() == 1 -> view.remark(key, NO_FACTOR, "raise factor");
            case Fault.SlowDisk slow when slow.factor() == 1 -> view.remark(key, NO_FACTOR, "raise factor");
            case Fault.Crash crash
            when crash.torn() && !diskTakesTime(cluster.disk()) ->
                view.remark(
                        key + ".torn",
                        "disks take no time, so no write is ever in progress",
                        "set nodes.disk.sync, or remove the key");
            case Fault.Clock clock
            when clock.jumpNanos() == 0 && clock.driftPpm().isEmpty() ->
                view.remark(key, "clocks neither jump nor drift", "add jump or drift");
            case Fault.Network network
            when network.equals(new Fault.Network(0, 0, 0, 1)) ->
                view.remark(key, "it leaves the network as it is", "set loss, duplicate, reorder or slower");
            case Fault.Corrupt corrupt
            when !restarts(cluster) ->
                view.remark(
                        key,
                        "a node only reads its journal when it starts, and no fault restarts a node",
                        "add a later fault that restarts the node");
            case Fault.LyingDisk lying
            when !restarts(cluster) ->
                view.remark(
                        key,
                        "only a crash shows that a disk lied, and no fault stops a node",
                        "add a crash while the disk lies");
            default -> {}
        }
        if (cutsNoLink(fault, cluster)) {
            view.remark(key, "it cuts no link between two nodes", "name nodes that it separates from others");
        }
        if (fault instanceof Fault.OfNodes of
                && !(fault instanceof Fault.Restart)
                && of.nodes() instanceof NodeSelector.Named named
                && neverRun(named, cluster)) {
            view.remark(key, "its nodes are never started", "name other nodes, or remove them from nodes.group.down");
        }
        if (!(fault instanceof Fault.Crash || fault instanceof Fault.Clock)) {
            lasting(view, key, lasting);
        }
    }

    private static void ofKinds(VariantView view, String key, List<RandomFault> kinds, ClusterSpec cluster) {
        for (int i = 0; i < kinds.size(); i++) {
            String element = key + ".random[" + i + "]";
            String kind = view.isSet(element) ? element : key + ".random";
            if (kinds.get(i) == RandomFault.SLOW && !processorTakesTime(cluster)) {
                instantProcessor(view, kind);
            } else if (kinds.get(i) == RandomFault.SLOW_DISK && !diskTakesTime(cluster.disk())) {
                instantDisk(view, kind);
            }
        }
    }

    /** Under Compose, faults of other machines than the first hit nothing. */
    private static void ofMachines(VariantView view, DeploymentSpec deployment) {
        List<MachineFault> faults = deployment.machines().faults();
        for (int i = 0; i < faults.size(); i++) {
            String key = "machines.faults[" + i + "]";
            MachineSelector selector = faults.get(i).machines();
            boolean drawn = selector.texts().stream().anyMatch(text -> text.contains(" of "));
            if (deployment.orchestrator().name().equals("compose")
                    && !drawn
                    && !selector.select(deployment.machines().machines(), new RandomStream(1))
                            .contains(0)) {
                view.remark(key, "under Compose everything runs on the first machine", "name that machine");
            }
        }
    }

    private static void ofServers(VariantView view, String key, ServerFault fault, ServiceSpec service) {
        switch (fault.trouble()) {
            case Trouble.Slow slow when slow.factor() == 1 -> view.remark(key, NO_FACTOR, "raise factor");
            case Trouble.Slow slow
            when service.work().mean() == 0 ->
                view.remark(key, "requests take no work", "set the work of " + service.name() + " above 0s");
            default -> {}
        }
        if (!(fault.trouble() instanceof Trouble.Crash)) {
            lasting(view, key, fault.lasting());
        }
    }

    private static void lasting(VariantView view, String key, Optional<Distribution> lasting) {
        if (lasting.isPresent() && lasting.get().mean() == 0) {
            view.remark(key, "it lasts 0s", "raise 'for', or remove it for a fault that lasts until the end");
        }
    }

    /** Live runs slow the real processor, so the remark is about simulations only. */
    private static void instantProcessor(VariantView view, String key) {
        view.remark(new Remark(
                key,
                "has no effect in a simulation: processors take no time, however much they are slowed",
                "set nodes.cpu.perMessage, such as 5us"));
    }

    private static void instantDisk(VariantView view, String key) {
        view.remark(new Remark(
                key,
                "has no effect in a simulation: disks take no time, however much they are slowed",
                "set nodes.disk.sync, such as 1ms"));
    }

    private static boolean processorTakesTime(ClusterSpec cluster) {
        return isAboveZero(cluster.cpu().perMessage())
                || isAboveZero(cluster.cpu().perRequest())
                || cluster.cpu().stateMachineTakesTime();
    }

    static boolean diskTakesTime(DiskSpec disk) {
        return disk.bytesPerSecond().isPresent() || isAboveZero(disk.write()) || isAboveZero(disk.sync());
    }

    private static boolean isAboveZero(Optional<Distribution> time) {
        return time.isPresent() && time.get().mean() > 0;
    }

    private static boolean cutsNoLink(Fault fault, ClusterSpec cluster) {
        int count = cluster.group().count();
        return switch (fault) {
            case Fault.Partition partition ->
                count == 1
                        || switch (partition.groups().getFirst()) {
                            case NodeSelector.Named named ->
                                numbers(named, cluster).size() == count;
                            case NodeSelector.All all -> true;
                            default -> false;
                        };
            case Fault.Isolate isolate -> count == 1;
            case Fault.PartialPartition partial -> count == 1;
            default -> false;
        };
    }

    private static List<Integer> numbers(NodeSelector.Named named, ClusterSpec cluster) {
        return named.names().stream()
                .flatMap(name -> cluster.group().named(name).stream())
                .distinct()
                .toList();
    }

    private static boolean neverRun(NodeSelector.Named named, ClusterSpec cluster) {
        return !any(cluster, Fault.Restart.class::isInstance)
                && numbers(named, cluster).stream()
                        .allMatch(number -> cluster.group().down().contains(new NodeId(number)));
    }

    /** True if a node may start after the beginning of the run. */
    private static boolean restarts(ClusterSpec cluster) {
        return cluster.group().containers().isPresent()
                || any(
                        cluster,
                        fault -> fault instanceof Fault.Crash
                                || fault instanceof Fault.Restart
                                || fault instanceof Fault.FullDisk);
    }

    /** True if a fault satisfies the condition, or might because it is random or a rolling restart. */
    private static boolean any(ClusterSpec cluster, Predicate<Fault> condition) {
        return cluster.faults().stream().anyMatch(spec -> switch (spec) {
            case FaultSpec.Once once -> condition.test(once.fault());
            case FaultSpec.Repeated repeated -> condition.test(repeated.fault());
            default -> true;
        });
    }
}
