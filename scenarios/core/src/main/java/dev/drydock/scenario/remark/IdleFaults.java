package dev.drydock.scenario.remark;

import dev.drydock.engine.server.Trouble;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.sim.fault.FaultTraits.Advice;
import dev.drydock.sim.fault.FaultTraits.Effect;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.machine.MachineFault;
import dev.drydock.sim.machine.MachineSelector;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.NamedSelection;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** Finds faults that happen as planned, and so count as complete, but cannot change anything. */
final class IdleFaults implements RemarkRule {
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
        view.trial()
                .deployment()
                .filter(any -> ShardNeeds.sharded(view).isEmpty())
                .ifPresent(deployment -> ofMachines(view, deployment));
        for (ServiceSpec service : view.scenario().services()) {
            List<ServerFault> faults = service.servers().faults();
            for (int i = 0; i < faults.size(); i++) {
                ofServers(view, service.serversKey() + ".faults[" + i + "]", faults.get(i), service);
            }
        }
    }

    private static void ofNodes(
            VariantView view, String key, Fault fault, Optional<Distribution> lasting, ClusterSpec cluster) {
        // A key keeps its first remark.
        FaultTraits traits = fault.traits();
        for (FaultTraits.Need need : traits.needs()) {
            unmet(view, key, need, fault, cluster).ifPresent(view::remark);
        }
        traits.idle().ifPresent(why -> remark(view, key, why));
        if (fault instanceof Fault.OfNodes of
                && of.nodes() instanceof NodeSelector.Named named
                && neverRun(named, cluster)) {
            view.remark(key, "its nodes are never started", "name other nodes, or remove them from nodes.group.down");
        }
        if (!traits.has(Effect.ACTS_AT_ONCE)) {
            lasting(view, key, lasting);
        }
    }

    /** Returns the remark for a need that the scenario does not meet. */
    private static Optional<Remark> unmet(
            VariantView view, String key, FaultTraits.Need need, Fault fault, ClusterSpec cluster) {
        return switch (need) {
            case TIMED_PROCESSOR -> unless(cluster.cpu().takesTime(), instantProcessor(key));
            case TIMED_DISK -> unless(diskTakesTime(cluster.disk()), instantDisk(key));
            case WRITE_IN_PROGRESS ->
                unless(
                        diskTakesTime(cluster.disk()),
                        new Remark(
                                key + ".torn",
                                "has no effect in a simulation: disks take no time, so no write is ever in progress",
                                "set nodes.disk.sync, or remove the key",
                                Remark.Kind.NO_EFFECT));
            case LATER_START ->
                unless(
                        restarts(view, cluster),
                        Remark.withoutEffect(
                                key,
                                "a node only reads its journal when it starts, and no fault restarts a node",
                                "add a later fault that restarts the node"));
            case LATER_CRASH ->
                unless(
                        restarts(view, cluster),
                        Remark.withoutEffect(
                                key,
                                "only a crash shows that a disk lied, and no fault stops a node",
                                "add a crash while the disk lies"));
            case SECOND_NODE -> unless(cluster.group().count() > 1, cutsNoLink(key));
            case UNNAMED_NODE -> unless(!namesAll(fault.selectors().getFirst(), cluster), cutsNoLink(key));
        };
    }

    private static Optional<Remark> unless(boolean met, Remark remark) {
        return met ? Optional.empty() : Optional.of(remark);
    }

    private static void remark(VariantView view, String key, Advice why) {
        view.remark(key, why.problem(), why.remedy());
    }

    /** Random faults only get the remarks about speed. */
    private static void ofKinds(VariantView view, String key, List<RandomFault> kinds, ClusterSpec cluster) {
        for (int i = 0; i < kinds.size(); i++) {
            String element = key + ".random[" + i + "]";
            String kind = view.isSet(element) ? element : key + ".random";
            List<FaultTraits.Need> needs = kinds.get(i).traits().needs();
            if (needs.contains(FaultTraits.Need.TIMED_PROCESSOR)
                    && !cluster.cpu().takesTime()) {
                view.remark(instantProcessor(kind));
            } else if (needs.contains(FaultTraits.Need.TIMED_DISK) && !diskTakesTime(cluster.disk())) {
                view.remark(instantDisk(kind));
            }
        }
    }

    /** Under Compose, faults of other machines than the first hit nothing. */
    private static void ofMachines(VariantView view, DeploymentSpec deployment) {
        List<MachineFault> faults = deployment.machines().faults();
        for (int i = 0; i < faults.size(); i++) {
            String key = "machines.faults[" + i + "]";
            MachineSelector selector = faults.get(i).machines();
            boolean drawn = selector.texts().stream().anyMatch(NamedSelection::isDrawn);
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
            case Trouble.Slow slow when slow.factor() == 1 -> remark(view, key, Advice.NO_SLOWDOWN);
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
    private static Remark instantProcessor(String key) {
        return new Remark(
                key,
                "has no effect in a simulation: this scenario has no CPU costs, so there is nothing to slow down",
                "set nodes.cpu.perMessage, such as 5us",
                Remark.Kind.NO_EFFECT);
    }

    private static Remark instantDisk(String key) {
        return new Remark(
                key,
                "has no effect in a simulation: disks take no time, however much they are slowed",
                "set nodes.disk.sync, such as 1ms",
                Remark.Kind.NO_EFFECT);
    }

    static boolean diskTakesTime(DiskSpec disk) {
        return disk.bytesPerSecond().isPresent() || isAboveZero(disk.write()) || isAboveZero(disk.sync());
    }

    private static boolean isAboveZero(Optional<Distribution> time) {
        return time.isPresent() && time.get().mean() > 0;
    }

    private static Remark cutsNoLink(String key) {
        return Remark.withoutEffect(
                key, "it cuts no link between two nodes", "name nodes that it separates from others");
    }

    private static boolean namesAll(NodeSelector selector, ClusterSpec cluster) {
        return selector instanceof NodeSelector.All
                || (selector instanceof NodeSelector.Named named
                        && named.names().stream().noneMatch(NamedSelection::isDrawn)
                        && numbers(named, cluster).size()
                                == cluster.group().hosts().size());
    }

    private static List<Integer> numbers(NodeSelector.Named named, ClusterSpec cluster) {
        return named.names().stream()
                .flatMap(name -> cluster.group().named(name).stream())
                .distinct()
                .toList();
    }

    private static boolean neverRun(NodeSelector.Named named, ClusterSpec cluster) {
        return !cluster.group().down().isEmpty()
                && !any(cluster, Effect.STARTS_DOWN_NODES)
                && numbers(named, cluster).stream()
                        .allMatch(number -> cluster.group().down().contains(new NodeId(number)));
    }

    /** True if a node may start after the beginning of the run. */
    private static boolean restarts(VariantView view, ClusterSpec cluster) {
        boolean machinesFail = view.trial().deployment().isPresent()
                || view.scenario()
                        .machines()
                        .filter(all -> !all.faults().isEmpty())
                        .isPresent();
        return (cluster.group().shards().isPresent() && machinesFail)
                || cluster.group().containers().isPresent()
                || any(cluster, Effect.RESTARTS_NODES);
    }

    /** True if a fault has this effect, or might because it is random or a rolling restart. */
    private static boolean any(ClusterSpec cluster, Effect effect) {
        return cluster.faults().stream().anyMatch(spec -> switch (spec) {
            case FaultSpec.Once once -> once.fault().traits().has(effect);
            case FaultSpec.Repeated repeated -> repeated.fault().traits().has(effect);
            default -> true;
        });
    }
}
