package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Cause;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.ReplicaKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Chooses the causes of requests that meet the outages of one workload's replicas. Each cause is made once. */
final class OutageRules {
    private final DeploymentSpec deployment;
    final String workload;

    /** Empty unless the replicas are pods. */
    private final OptionalLong proxySync;

    /** True if balancers find the replicas in a registry. */
    private final boolean registered;

    final String noun;

    private final Map<Outage, Cause> arriving = new EnumMap<>(Outage.class);
    private final Map<Outage, Cause> accepted = new EnumMap<>(Outage.class);
    private final Map<Outage, Cause> absent = new EnumMap<>(Outage.class);
    private Cause killed;

    OutageRules(DeploymentSpec deployment, String workload, OptionalLong proxySync, boolean registered) {
        this.registered = registered;
        this.deployment = deployment;
        this.workload = workload;
        this.proxySync = proxySync;
        this.noun = proxySync.isPresent() ? "pod" : "container";
    }

    /** Returns the cause for requests that are sent to such a replica. */
    Cause arriving(Outage outage, ContainerSpec container) {
        if (!arriving.containsKey(outage)) {
            Term state = registered
                    ? listed(outage, container)
                    : outage == Outage.STOPPED
                            ? ReplicaKind.STOPPED.of().with(stillRouted(container))
                            : state(outage, container);
            arriving.put(outage, Cause.of(ReplicaKind.ARRIVING.of(state, noun, workload)));
        }
        return arriving.get(outage);
    }

    /** Returns the cause for requests that a replica had when its process ended. */
    Cause accepted(Outage outage, ContainerSpec container) {
        if (!accepted.containsKey(outage)) {
            Term state = outage == Outage.STOPPED
                    ? ReplicaKind.STOPPED.of().with(ReplicaKind.UNFINISHED.of())
                    : state(outage, container);
            accepted.put(outage, Cause.of(ReplicaKind.ACCEPTED.of(state, noun, workload)));
        }
        return accepted.get(outage);
    }

    /** Returns the cause for requests that a replica had when its grace period ended. */
    Cause killed(ContainerSpec container) {
        if (killed == null) {
            killed = Cause.of(ReplicaKind.AFTER_GRACE.of(noun, workload, Term.time(container.stopGraceNanos())));
        }
        return killed;
    }

    /**
     * Returns the cause for requests that find no replica.
     *
     * @param last the outage of the last one that was routed to, and its container; null if there was none
     */
    Cause absent(Outage last, ContainerSpec container) {
        if (!absent.containsKey(last)) {
            Term cause = ReplicaKind.ABSENT.of(state(last, container), noun, workload);
            boolean ofMachine = last == Outage.MACHINE_DOWN || last == Outage.CUT_OFF;
            absent.put(last, Cause.of(ofMachine ? cause.keyed("replicas") : cause));
        }
        return absent.get(last);
    }

    /** Describes a replica that a registry lists. Without a key, the reason is continued with why it was still listed. */
    private Term listed(Outage outage, ContainerSpec container) {
        return switch (outage) {
            case STOPPED -> ReplicaKind.STOPPED.of();
            case KILLED, OUT_OF_MEMORY, EXITED, HANGS, MACHINE_DOWN, CUT_OFF ->
                state(outage, container).keyed("");
            default -> state(outage, container);
        };
    }

    /** Returns for how long a rolling update waits after each new pod; empty if the workload has no such update. */
    OptionalLong minReady(ContainerSpec container) {
        KubeTerms terms = terms(container);
        boolean rolls = proxySync.isPresent()
                && terms.rollout().strategy() == KubeTerms.Strategy.ROLLING_UPDATE
                && deployment.changes().stream()
                        .anyMatch(each ->
                                each.change().updated().filter(workload::equals).isPresent());
        return rolls ? OptionalLong.of(terms.minReadyNanos()) : OptionalLong.empty();
    }

    /** Replaces the state of starting replicas if their checks give up before they can answer. */
    private Term starting(Term usual, ContainerSpec given) {
        ContainerSpec container = given != null
                ? given
                : deployment
                        .definitions(workload)
                        .findFirst()
                        .orElseThrow()
                        .containers()
                        .getFirst();
        boolean pods = proxySync.isPresent();
        String check = !pods ? "health" : container.startup().isPresent() ? "probes.startup" : "probes.liveness";
        String key = pods ? "probes.startup" : "health.startPeriod";
        long needs = (long) container.behaviour().ready().mean();
        return (pods ? container.startup().or(container::liveness) : container.health())
                .map(each -> each.delayNanos() + each.startPeriodNanos() + each.retries() * each.intervalNanos())
                .filter(allowed -> allowed < needs)
                .map(allowed -> ReplicaKind.NEVER_STARTING.of(usual, Term.time(needs), check, Term.time(allowed), key))
                .orElse(usual);
    }

    private Term state(Outage outage, ContainerSpec container) {
        boolean pods = proxySync.isPresent();
        String unnoticed = registered ? "caller.retries" : pods ? "nodeMonitorGrace" : "balancer.health";
        return switch (outage) {
            case NOT_LISTENING -> starting(unchecked(ReplicaKind.NOT_LISTENING.of(), container), container);
            case NOT_STARTED -> starting(ReplicaKind.NOT_STARTED.of(), container);
            case STOPPED -> {
                String key = registered && minReady(container).isPresent() ? "minReady" : "replicas";
                yield ReplicaKind.STOPPED.of().with(ReplicaKind.TOO_SOON.of(key));
            }
            case KILLED -> ReplicaKind.KILLED.of();
            case RESTARTED_BY_PROBE -> ReplicaKind.RESTARTED.of(pods ? "probes.liveness" : "health");
            case THROTTLED_RESTARTED_BY_PROBE ->
                ReplicaKind.RESTARTED_THROTTLED.of(container.limits().cpuMillis() / 1e3);
            case CORES_SHARED_RESTARTED_BY_PROBE -> ReplicaKind.RESTARTED_STARVED.of();
            case PROBES_QUEUED -> ReplicaKind.PROBES_QUEUED.of(pods ? "probes.readiness" : "health");
            case PROBES_THROTTLED ->
                ReplicaKind.PROBES_THROTTLED.of(container.limits().cpuMillis() / 1e3);
            case PROBES_PAUSED -> ReplicaKind.PROBES_PAUSED.of(pods ? "probes" : "health");
            case PROBES_CORES_SHARED -> ReplicaKind.PROBES_STARVED.of();
            case OUT_OF_MEMORY -> ReplicaKind.OUT_OF_MEMORY.of();
            case EXITED -> ReplicaKind.EXITED.of();
            // Readiness takes no pod out of a registry, but a restart ends the hang.
            case HANGS ->
                pods && registered
                        ? ReplicaKind.HANGS.of().keyed("probes.liveness")
                        : unchecked(ReplicaKind.HANGS.of(), container);
            case MACHINE_DOWN -> ReplicaKind.MACHINE_DOWN.of().keyed(unnoticed);
            case CUT_OFF -> ReplicaKind.CUT_OFF.of().keyed(unnoticed);
            case NEED_UNMET ->
                ReplicaKind.NEED_UNMET.of(
                        Term.some(List.copyOf(container.behaviour().needs())));
        };
    }

    /** Adds the key of the check that should keep requests away from a replica in this state. */
    private Term unchecked(Term state, ContainerSpec container) {
        boolean pods = proxySync.isPresent();
        boolean checks = (pods ? container.readiness() : container.health()).isPresent();
        return state.keyed(pods ? "probes.readiness" : "health", checks ? Term.NOTHING : CommonKind.UNSET);
    }

    /** Returns why a replica that was stopped was still routed to. */
    private Term stillRouted(ContainerSpec container) {
        if (proxySync.isEmpty()) {
            return Term.NOTHING.keyed("caller.retries");
        }
        KubeTerms terms = terms(container);
        long preStop = terms.container(container.name()).preStopNanos();
        if (preStop > terms.graceNanos()) {
            return ReplicaKind.CUT_SHORT.of("preStop", Term.time(terms.graceNanos()));
        }
        return preStop > 0 && preStop >= 2 * proxySync.getAsLong()
                ? ReplicaKind.NO_OTHER.of()
                : ReplicaKind.STILL_ROUTED.of(Term.time(proxySync.getAsLong()), Term.time(preStop));
    }

    private KubeTerms terms(ContainerSpec container) {
        List<WorkloadSpec> definitions = deployment.definitions(workload).toList();
        return definitions.stream()
                .filter(each -> each.containers().getFirst().image().equals(container.image()))
                .findFirst()
                .orElse(definitions.getFirst())
                .kube()
                .orElse(KubeTerms.DEFAULT);
    }

    /** Returns the key that sets the number of replicas. */
    String countKey() {
        boolean scales = proxySync.isPresent()
                && deployment
                        .definitions(workload)
                        .anyMatch(each ->
                                each.kube().flatMap(KubeTerms::autoscaler).isPresent());
        return scales ? "autoscale" : "replicas";
    }
}
