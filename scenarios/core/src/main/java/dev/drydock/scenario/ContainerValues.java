package dev.drydock.scenario;

import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a workload in a scenario, in addition to a manifest or instead of one. Empty ones keep the value of the
 * manifest, or the default.
 */
public record ContainerValues(
        @About(value = "Number of replicas.", example = "3") @Range(min = 0)
        Optional<Integer> replicas,

        @About(
                value = "replicated, global (one on each machine), stateful (one after the other) or single.",
                example = "replicated")
        Optional<WorkloadSpec.Kind> kind,

        @About(value = "The image.", example = "{ size: 200MiB }")
        Optional<ImageSpec> image,

        Sizes resources,

        Times times,

        @About(value = "Docker's health check.", example = "{ interval: 5s }")
        Optional<HealthCheck> health,

        @About(
                value = "Kubernetes' probes, and whether checks wait in the server's queue.",
                example = "{ readiness: { period: 5s } }")
        Optional<ProbeValues> probes,

        @About(value = "Docker's restart policy.", example = "always")
        Optional<RestartPolicy> restart,

        Terms terms) {
    public static final ContainerValues NONE = new ContainerValues(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Sizes.NONE,
            Times.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Terms.NONE);

    /** Requests and limits; processors in thousandths of a core. */
    public record Sizes(
            @About(
                    value =
                            "Cores reserved for it; not a limit. Under Kubernetes also its weight when cores are short.",
                    example = "0.5",
                    unit = Unit.MILLICORES)
            @Range(min = 0)
            Optional<Long> cpu,

            @About(value = "Memory reserved for it.", example = "256MiB", unit = Unit.BYTES)
            Optional<Long> memory,

            @About(
                    value =
                            "Its quota in cores: 0.5 lets its threads compute for 50 ms in total in every 100 ms, then stops them. 0 is no limit.",
                    example = "1",
                    unit = Unit.MILLICORES)
            @Range(min = 0)
            Optional<Long> cpuLimit,

            @About(
                    value =
                            "Docker's cpu_shares: its weight when cores are short; 1024 unless set. Not under Swarm or Kubernetes.",
                    example = "512")
            @Range(min = ContainerSpec.LEAST_SHARES, max = ContainerSpec.MOST_SHARES)
            Optional<Integer> cpuShares,

            @About(value = "Maximum memory; it is killed when it uses more.", example = "512MiB", unit = Unit.BYTES)
            Optional<Long> memoryLimit) {
        static final Sizes NONE =
                new Sizes(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        private ContainerSpec on(ContainerSpec before) {
            return before.requesting(with(before.requests(), cpu, memory))
                    .limited(with(before.limits(), cpuLimit, memoryLimit))
                    .weighted(cpuShares.orElse(before.cpuShares()));
        }

        private static Resources with(Resources before, Optional<Long> cpu, Optional<Long> memory) {
            return new Resources(
                    cpu.orElse(before.cpuMillis()),
                    memory.orElse(before.memoryBytes()),
                    before.diskBytes(),
                    before.others());
        }
    }

    /** Times and failures. */
    public record Times(
            @About(value = "Time from the start command until its process runs.", example = "800ms")
            Optional<Distribution> start,

            @About(
                    value =
                            "Time from then until it can serve requests. With quorum, or { after: 2s, needs: [db] }, its"
                                    + " readiness probe or health check also fails without a quorum of the group, or without other workloads.",
                    example = "2s")
            Optional<ReadyValues> ready,

            @About(
                    value =
                            "Time after SIGTERM for which it still accepts requests, having left its registry. It comes before stop.",
                    example = "2s",
                    unit = Unit.NANOS)
            Optional<Long> shutdownDelay,

            @About(value = "Time from SIGTERM until it has exited.", example = "1s")
            Optional<Distribution> stop,

            @About(
                    value =
                            "Time after SIGTERM after which it is killed, in whole seconds. Default: 10s, or 30s under Kubernetes.",
                    example = "10s",
                    unit = Unit.NANOS)
            Optional<Long> grace,

            @About(value = "Memory in use after the start.", example = "200MiB", unit = Unit.BYTES)
            Optional<Long> uses,

            @About(value = "Memory leaked per second.", example = "1MiB", unit = Unit.BYTES)
            Optional<Long> leak,

            @About(
                    value =
                            "Cores that it uses steadily, besides its requests. They count against its limit and its machine.",
                    example = "0.05",
                    unit = Unit.MILLICORES)
            @Range(min = 0)
            Optional<Long> idleCpu,

            @About(value = "Its process exits by itself.", example = "{ after: 1s, code: 1 }")
            Optional<Behaviour.Exits> exits,

            @About(
                    value = "It stops answering new requests and checks, but still exits on SIGTERM.",
                    example = "{ after: 30s, for: 10s }")
            Optional<Behaviour.Sickens> sickens) {
        static final Times NONE = new Times(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        private ContainerSpec on(ContainerSpec before) {
            Behaviour was = before.behaviour();
            ContainerSpec with = before.behaving(new Behaviour(
                    start.orElse(was.start()),
                    ready.flatMap(ReadyValues::after).orElse(was.ready()),
                    stop.orElse(was.stop()),
                    uses.orElse(was.memoryBytes()),
                    leak.orElse(was.leakBytesPerSecond()),
                    idleCpu.orElse(was.cpuMillis()),
                    exits.or(was::exits),
                    sickens.or(was::sickens),
                    ready.flatMap(ReadyValues::needs).orElse(was.needs()),
                    shutdownDelay.orElse(was.shutdownDelayNanos())));
            return grace.map(with::graced).orElse(with);
        }
    }

    /** The order in which a StatefulSet creates its pods. */
    public enum PodManagement {
        /** Each when the one before is ready. */
        ORDERED_READY,
        PARALLEL
    }

    /** Settings for orchestrators. */
    public record Terms(
            @About(value = "Workloads that Compose starts before it.", byDefault = "[]")
            List<Dependency> dependsOn,

            @About(value = "How Swarm updates it.", example = "{ parallelism: 2 }")
            Optional<SwarmTerms.Update> update,

            @About(value = "How Swarm rolls it back.", example = "{ parallelism: 0 }")
            Optional<SwarmTerms.Update> rollback,

            @About(value = "When Swarm replaces a task that exited.", example = "{ delay: 5s }")
            Optional<SwarmTerms.Restart> replaced,

            @About(value = "Swarm's placement constraints, such as node.labels.tier==web.", byDefault = "[]")
            List<String> constraints,

            @About(value = "Spread evenly over these labels, or over region, zone or rack.", byDefault = "[]")
            List<String> spread,

            @About(value = "Swarm: maximum number of replicas per machine.", example = "1") @Range(min = 1)
            Optional<Integer> maxPerMachine,

            @About(value = "How Kubernetes updates it.", example = "{ maxSurge: 1 }")
            Optional<KubeTerms.Rollout> rollout,

            @About(
                    value = "Kubernetes: time a pod must be ready to count as available.",
                    example = "5s",
                    unit = Unit.NANOS)
            Optional<Long> minReady,

            @About(
                    value = "Kubernetes: time without progress after which an update has failed.",
                    example = "600s",
                    unit = Unit.NANOS)
            Optional<Long> progressDeadline,

            @About(
                    value = "Kubernetes: adapts the number of replicas to the load.",
                    example = "{ min: 2, max: 10, cpu: 70% }")
            Optional<KubeTerms.Autoscaler> autoscale,

            @About(value = "Kubernetes: pods that drains must leave running.", example = "{ minAvailable: 2 }")
            Optional<KubeTerms.Budget> budget,

            @About(
                    value = "Kubernetes: duration of its preStop hook, which runs before SIGTERM.",
                    example = "10s",
                    unit = Unit.NANOS)
            Optional<Long> preStop,

            @About(value = "Kubernetes: pods with a higher priority can preempt others.", example = "1000")
            @Range(min = -2e9, max = 2_000_001_000)
            Optional<Integer> priority,

            @About(
                    value =
                            "Kubernetes: a stateful workload creates each pod when the one before is ready (OrderedReady),"
                                    + " or all at once (Parallel).",
                    example = "Parallel")
            Optional<PodManagement> podManagementPolicy) {
        static final Terms NONE = new Terms(
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        public Terms {
            dependsOn = List.copyOf(dependsOn);
            constraints = List.copyOf(constraints);
            spread = List.copyOf(spread);
        }

        private boolean speaksOfSwarm() {
            return update.isPresent()
                    || rollback.isPresent()
                    || replaced.isPresent()
                    || maxPerMachine.isPresent()
                    || !constraints.isEmpty()
                    || !spread.isEmpty();
        }

        private boolean speaksOfKubernetes() {
            return rollout.isPresent()
                    || minReady.isPresent()
                    || progressDeadline.isPresent()
                    || autoscale.isPresent()
                    || budget.isPresent()
                    || preStop.isPresent()
                    || priority.isPresent()
                    || podManagementPolicy.isPresent();
        }

        private WorkloadSpec on(WorkloadSpec before) {
            WorkloadSpec after = dependsOn.isEmpty() ? before : before.depending(dependsOn);
            if (speaksOfSwarm()) {
                after = after.under(swarm(before.swarm().orElse(SwarmTerms.DEFAULT)));
            }
            if (speaksOfKubernetes() || (!spread.isEmpty() && before.kube().isPresent())) {
                after = after.under(kube(after));
            }
            return after;
        }

        private SwarmTerms swarm(SwarmTerms was) {
            return SwarmTermsBuilder.builder(was)
                    .constraints(constraints.isEmpty() ? was.constraints() : constraints)
                    .spreadOver(
                            spread.isEmpty()
                                    ? was.spreadOver()
                                    : spread.stream()
                                            .map(each -> "node.labels." + each)
                                            .toList())
                    .maxReplicasPerNode(maxPerMachine.orElse(was.maxReplicasPerNode()))
                    .restart(replaced.orElse(was.restart()))
                    .update(update.map(Terms::monitored).orElse(was.update()))
                    .rollback(rollback.map(Terms::monitored).orElse(was.rollback()))
                    .build();
        }

        /** Docker takes a monitor of 0 as not set. */
        private static SwarmTerms.Update monitored(SwarmTerms.Update given) {
            return new SwarmTerms.Update(
                    given.parallelism(),
                    given.delayNanos(),
                    given.monitorNanos() > 0 ? given.monitorNanos() : SwarmTerms.Update.DEFAULT.monitorNanos(),
                    given.failureAction(),
                    given.maxFailureRatio(),
                    given.order());
        }

        /** A DaemonSet has no surge by default, and cannot have one while pods may be unavailable. */
        private static KubeTerms.Rollout ofDaemons(KubeTerms.Rollout given) {
            return given.maxUnavailable().value() > 0 && given.maxSurge().equals(KubeTerms.Rollout.DEFAULT.maxSurge())
                    ? new KubeTerms.Rollout(given.strategy(), KubeTerms.IntOrPercent.of(0), given.maxUnavailable(), 0)
                    : given;
        }

        private KubeTerms kube(WorkloadSpec workload) {
            KubeTerms was = Derivation.terms(workload);
            List<KubeTerms.Spread> spreads = new ArrayList<>(was.spreads());
            // Without a manifest, the rules for Swarm have been translated, including these.
            for (String each : workload.kube().isPresent() ? spread : List.<String>of()) {
                spreads.add(new KubeTerms.Spread(1, topologyKey(each), false, selector(workload), 0));
            }
            KubeTermsBuilder terms = KubeTermsBuilder.builder(was).spreads(spreads);
            rollout.map(given -> workload.kind() == WorkloadSpec.Kind.GLOBAL ? ofDaemons(given) : given)
                    .ifPresent(terms::rollout);
            minReady.ifPresent(terms::minReadyNanos);
            progressDeadline.ifPresent(terms::progressDeadlineNanos);
            priority.ifPresent(terms::priority);
            podManagementPolicy.ifPresent(policy -> terms.parallel(policy == PodManagement.PARALLEL));
            autoscale.ifPresent(terms::autoscaler);
            budget.ifPresent(terms::budget);
            preStop.ifPresent(nanos -> terms.containers(hooked(was, workload, nanos)));
            return terms.build();
        }

        private static SortedMap<String, PodContainer> hooked(KubeTerms was, WorkloadSpec workload, long nanos) {
            SortedMap<String, PodContainer> containers = new TreeMap<>(was.containers());
            String first = workload.containers().getFirst().name();
            containers.put(first, was.container(first).hooked(nanos));
            return containers;
        }

        private static String topologyKey(String label) {
            return label.equals("zone") || label.equals("region") ? "topology.kubernetes.io/" + label : label;
        }

        private static List<KubeTerms.Requirement> selector(WorkloadSpec workload) {
            return workload.labels().entrySet().stream()
                    .map(label ->
                            new KubeTerms.Requirement(label.getKey(), KubeTerms.Operator.IN, List.of(label.getValue())))
                    .toList();
        }
    }

    /** Returns a workload with these settings in place of its own. */
    public WorkloadSpec applyTo(WorkloadSpec before) {
        List<ContainerSpec> containers = new ArrayList<>(before.containers());
        ContainerSpec first = times.on(resources.on(containers.get(0)));
        if (image.isPresent()) {
            first = first.from(
                    image.get().name().isEmpty()
                            ? image.get().named(first.image().name())
                            : image.get());
        }
        if (health.isPresent()) {
            first = first.checked(health.get());
        }
        if (probes.isPresent()) {
            first = probes.get().on(first);
        }
        if (restart.isPresent()) {
            first = first.restarting(restart.get());
        }
        containers.set(0, first);
        WorkloadSpec after = before.revised(containers).scaled(replicas.orElse(before.replicas()));
        if (times.grace().isPresent() && after.kube().isPresent()) {
            after = after.under(KubeTermsBuilder.builder(after.kube().get())
                    .graceNanos(times.grace().get())
                    .build());
        }
        return terms.on(kind.map(after::as).orElse(after));
    }

    /** Returns a workload that is defined by these settings alone. */
    public WorkloadSpec whole(String name) {
        return applyTo(WorkloadSpec.of(name, 1, ContainerSpec.of(name)).labelled("app", name));
    }
}
