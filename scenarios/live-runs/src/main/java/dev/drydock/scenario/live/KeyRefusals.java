package dev.drydock.scenario.live;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.sim.service.spec.InformationSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.WorkloadSpec;
import dev.drydock.trial.PartSpec;
import dev.drydock.trial.TrialSpec;

/**
 * Refuses the keys of a scenario that no live run supports. What depends on a real system, on containers or on the limits of a
 * process is refused where that is planned. Each check throws an {@link InputException}.
 */
final class KeyRefusals {
    private KeyRefusals() {}

    /** Checks the keys that are not part of a trial. */
    static void check(Loaded loaded) {
        if (loaded.variants().stream()
                .anyMatch(variant ->
                        !variant.scenario().live().equals(loaded.scenario().live()))) {
            throw new InputException("all variants of a live run must have the same container limits: remove"
                    + " live from the sweep, and start a separate run for each value");
        }
        if (loaded.variants().getFirst().scenario().measure().warmupNanos().isEmpty()) {
            throw new InputException("live runs do not support measure.warmup: auto; set a time, such as 10s");
        }
    }

    static void check(TrialSpec spec) {
        for (PartSpec<?> part : spec.parts()) {
            part.kind().whyNotLive().ifPresent(why -> {
                throw new InputException(why);
            });
        }
        spec.cluster().ifPresent(KeyRefusals::check);
        spec.cluster().flatMap(ClusterSpec::workload).ifPresent(KeyRefusals::check);
        spec.services()
                .ifPresent(all -> all.services()
                        .forEach(each -> check(each, !all.registered().isEmpty())));
        if (spec.measure().untilLeader()) {
            throw new InputException("live runs do not support measure.until: remove it");
        }
    }

    private static void check(ClusterSpec spec) {
        if (spec.group().shards().isPresent()) {
            throw new InputException(
                    "live runs do not support shards: remove nodes.group.shards, or simulate them with drydock run");
        }
        if (spec.group().hasGuests()) {
            throw new InputException("live runs do not support libraries and programs, such as "
                    + spec.group().protocol().provider().name() + ": simulate them with drydock run");
        }
        if (spec.group().containers().isPresent()) {
            throw new InputException("live runs do not support groups in containers of an orchestrator:"
                    + " remove nodes.group.containers");
        }
        if (spec.network().bitsPerSecond().isPresent()) {
            throw new InputException(
                    "live runs do not support network.bandwidth, the bandwidth of a whole node: set that of"
                            + " network.links instead");
        }
        if (spec.cpu().stateMachineTakesTime()) {
            throw new InputException("live runs do not support times of the state machine: remove perApply,"
                    + " perSnapshot, perRestore and snapshotBandwidth from nodes.cpu");
        }
        if (!spec.disk().groupCommit()) {
            throw new InputException(
                    "live nodes always sync all appends that wait together: remove nodes.disk.groupCommit");
        }
        for (FaultSpec fault : spec.faults()) {
            for (FaultTraits traits : FaultTraits.of(fault)) {
                traits.liveRefusal().ifPresent(refusal -> {
                    throw new InputException("live runs do not support " + refusal.problem() + ": " + refusal.remedy());
                });
            }
        }
        if (!spec.group().down().isEmpty()) {
            throw new InputException("live runs do not support nodes that are never started: remove nodes.group.down");
        }
    }

    private static void check(ServiceSpec spec, boolean hasRegistry) {
        if (spec.fanOut().isPresent()) {
            throw new InputException("live runs do not support requests to several servers: remove " + spec.key()
                    + ".fanOut, or let another service call " + spec.name() + " with a fanOut");
        }
        if (spec.calls().toGroup() && hasRegistry) {
            throw new InputException(
                    "live runs do not support calls to a group that is also the registry: remove balancer.discovery, or the call from "
                            + spec.name());
        }
        if (spec.balancer().policies().stream().anyMatch(policy -> policy.provider() instanceof GrpcProvider)) {
            throw new InputException("live runs do not support the policy grpc-java, which runs only in virtual time;"
                    + " simulate " + spec.name() + " with drydock run");
        }
        if (spec.broker().isPresent()) {
            throw new InputException("live runs do not support queues, and " + spec.name() + " uses "
                    + spec.broker().get().system() + "; simulate it with drydock run");
        }
        if (spec.servers().keepAliveTimeoutNanos().isPresent()) {
            throw new InputException("live runs do not support servers.keepAliveTimeout: remove it from " + spec.name()
                    + ", or simulate it with drydock run");
        }

        if (spec.servers().servers().stream()
                .map(ServerSpec::changes)
                .anyMatch(changes ->
                        changes.noise().isPresent() || changes.pauses().isPresent())) {
            throw new InputException(
                    "live runs do not support noise and pauses of servers: remove them from " + spec.name());
        }
        if (spec.balancer().signals().idleReports().choices() > 1) {
            throw new InputException(
                    "live runs do not support choices of idle servers, which notify one random balancer: remove them"
                            + " from " + spec.name());
        }
        InformationSpec information = spec.balancer().signals().information();
        if (information.age().isPresent() || information.delay().isPresent() || information.loss() > 0) {
            throw new InputException(
                    "live runs support only refresh and apart of balancer.information: remove its other keys" + " from "
                            + spec.name());
        }
    }

    private static void check(WorkloadSpec workload) {
        refuse(workload.isKeyless(), "workload.kind " + workload.kindOrDefault().word());
        refuse(workload.arrivals() instanceof ArrivalSpec.Paced, "workload.arrivals.paced");
        refuse(workload.requests().isPresent(), "workload.requests");
        refuse(!workload.resend().orElse(true), "workload.resend");
        refuse(workload.clients().stays(), "workload.clients.stay");
        refuse(workload.quietNanos().orElse(0) > 0, "workload.quiet");
    }

    private static void refuse(boolean given, String key) {
        if (given) {
            throw new InputException("live runs do not support " + key + "; remove it, or use drydock run");
        }
    }
}
