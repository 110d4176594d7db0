package dev.drydock.scenario.remark;

import dev.drydock.manifest.Imported;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.NeedGraph;
import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.scenario.ContainerValues;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.ReadyValues;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.TrialSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the keys of workloads and machines need, above all which orchestrator. */
final class ContainerNeeds implements RemarkRule {
    private static final String SWARM = "swarm";
    private static final String KUBERNETES = "kubernetes";
    private static final String COMPOSE = "compose";
    private static final String ADD_SERVICE = "name a workload in servers.containers of a service";

    private static final String NO_WORK =
            "it only affects services and the nodes.cpu of a group, and neither is in containers";
    private static final String IDLE_NODES = "its nodes take no CPU time";
    private static final String ADD_WORK = "set nodes.cpu.perRequest, such as 100us";
    private static final String ADD_CHECK = "add health, or probes.readiness under kubernetes";
    private static final String PROBES = "probes.startup probes.readiness probes.liveness";
    private static final String QUEUED =
            "health.queued probes.queued probes.startup.queued probes.readiness.queued probes.liveness.queued";

    private static final List<Need<Workload>> OF_WORKLOADS = List.of(
            only("dependsOn", COMPOSE),
            only("rollback replaced update.monitor update.onFailure update.maxFailureRatio", SWARM),
            only("update rollout minReady constraints spread maxPerMachine", SWARM, KUBERNETES),
            // Under Swarm these still select the defaults of Kubernetes for updates.
            new Need<>(
                    "autoscale budget preStop progressDeadline priority podManagementPolicy rollout.partition",
                    part -> part.all().isUnder(KUBERNETES),
                    "is ignored: only kubernetes has this feature",
                    "change nodes.orchestrator"),
            Need.of(
                    "rollout minReady",
                    part -> !part.all().isUnder(SWARM) || part.spec().swarm().isEmpty(),
                    "the workload has settings for Swarm, which take precedence",
                    "use update instead"),
            Need.of(
                    "update constraints maxPerMachine",
                    part -> !part.all().isUnder(KUBERNETES) || !part.isFromManifest(),
                    "the workload has a Kubernetes manifest, which takes precedence",
                    "change the manifest"),
            Need.of(
                    "maxPerMachine",
                    part -> !part.all().isUnder(KUBERNETES)
                            || part.spec()
                                    .swarm()
                                    .filter(terms -> terms.maxReplicasPerNode() > 1)
                                    .isEmpty(),
                    "Kubernetes has no such limit above 1",
                    "use spread instead"),
            Need.of(
                    "rollout.partition",
                    part -> part.spec().kind() == WorkloadSpec.Kind.STATEFUL,
                    "only a stateful workload has ordinals",
                    "set kind to stateful"),
            Need.of(
                    "rollout.maxSurge rollout.maxUnavailable",
                    part -> part.spec().kind() != WorkloadSpec.Kind.STATEFUL,
                    "a stateful workload replaces one pod at a time",
                    "change kind"),
            Need.of(
                    "rollout.maxSurge rollout.maxUnavailable",
                    part -> Derivation.terms(part.spec()).rollout().strategy() == KubeTerms.Strategy.ROLLING_UPDATE,
                    "only a rolling update uses it",
                    "change rollout.strategy"),
            Need.of(
                    "progressDeadline",
                    part -> part.spec().kind() == WorkloadSpec.Kind.REPLICATED,
                    "only a replicated workload has such a deadline",
                    "change kind"),
            new Need<>(
                    "autoscale",
                    part -> part.spec().kind() == WorkloadSpec.Kind.REPLICATED
                            || part.spec().kind() == WorkloadSpec.Kind.STATEFUL,
                    "cannot work: Kubernetes scales only replicated and stateful workloads",
                    "change kind"),
            Need.of(
                    "podManagementPolicy",
                    part -> part.spec().kind() == WorkloadSpec.Kind.STATEFUL,
                    "only a stateful workload starts its pods in order",
                    "set kind to stateful"),
            only(PROBES, KUBERNETES, SWARM),
            new Need<>(
                    PROBES,
                    part -> !part.all().isUnder(SWARM),
                    "is meant for Kubernetes: Swarm has one health check, the first of health, probes.readiness,"
                            + " probes.startup and probes.liveness",
                    "use health instead"),
            derivedProbe("readiness", ContainerSpec::readiness),
            derivedProbe("liveness", ContainerSpec::liveness),
            Need.of(QUEUED, Workload::serves, "no service runs in this workload, so there is no queue", ADD_SERVICE),
            Need.of(
                    QUEUED,
                    part -> !part.serves()
                            || part.all().balanced().contains(part.spec().name()),
                    "checks do not wait for the messages of consumers",
                    "run a service with a balancer in this workload"),
            new Need<>(
                    "shutdownDelay",
                    part -> !part.serves()
                            || part.all().balanced().contains(part.spec().name()),
                    "only delays the exit: consumers stop at SIGTERM all the same",
                    "use preStop to keep them working"),
            Need.of(
                    "probes.queued",
                    part -> !part.checks().isEmpty(),
                    "the workload has no probe or health check that this orchestrator runs",
                    ADD_CHECK),
            Need.of(
                    "health.deep probes.startup.deep probes.readiness.deep probes.liveness.deep",
                    part -> part.all().anyRevision(part.spec(), ContainerNeeds::hasNeeds),
                    "the workload waits for nothing",
                    "set ready.needs"),
            new Need<>(
                    "ready",
                    part -> !hasNeeds(part.spec()) || part.checks().stream().anyMatch(HealthCheck::deep),
                    "names needs that nothing checks: without a readiness probe or a health check that is deep, a"
                            + " container is ready all the same",
                    ADD_CHECK),
            Need.of(
                    "restart",
                    part -> part.all().isUnder(COMPOSE)
                            || (part.all().isUnder(KUBERNETES) && part.spec().kind() == WorkloadSpec.Kind.SINGLE),
                    "this orchestrator replaces containers by its own rules",
                    "use replaced under swarm"),
            Need.of(
                    "replicas",
                    part -> part.spec().kind() != WorkloadSpec.Kind.GLOBAL,
                    "a global workload has one replica on each machine",
                    "change kind"),
            Need.of(
                    "health.delay health.successes",
                    part -> false,
                    "Docker's health checks have no such setting",
                    "use health.startPeriod, or a probe in a Kubernetes manifest"),
            Need.of(
                    "health.startInterval",
                    part -> !part.all().isUnder(KUBERNETES),
                    "probes of Kubernetes have only one interval",
                    "use health.interval instead"),
            new Need<>(
                    "autoscale",
                    Workload::usesCpu,
                    "cannot follow any load: no service runs in this workload",
                    ADD_SERVICE),
            new Need<>(
                    "autoscale.requests",
                    part -> part.serves() || !part.usesCpu(),
                    "cannot follow any requests: no service runs in this workload",
                    ADD_SERVICE),
            new Need<>("cpuLimit", part -> !part.limitsIdleNodes(), "does not slow the group: " + IDLE_NODES, ADD_WORK),
            Need.of(
                    "cpuLimit",
                    part -> part.all().anyServes()
                            || part.hasNodes()
                            || part.usesCpuSteadily()
                            || part.all().isUnder(KUBERNETES),
                    "it only slows services and nodes, and none runs in containers",
                    ADD_SERVICE),
            Need.of(
                    "cpuShares",
                    part -> !part.all().isUnder(KUBERNETES),
                    "Kubernetes derives shares from the CPU request",
                    "set cpu instead"),
            Need.of(
                    "cpuShares",
                    part -> !part.all().isUnder(SWARM),
                    "Swarm gives all containers the same shares",
                    "set nodes.orchestrator to compose or a placement policy"),
            Need.of("cpuShares", part -> part.all().anyServes() || part.usesCpu(), NO_WORK, ADD_SERVICE));

    private static final List<Need<Deployment>> OF_DEPLOYMENT = List.of(
            Need.of(
                    "machines.count machines.groups[].count",
                    all -> !all.isUnder(COMPOSE)
                            || all.hasShards()
                            || all.spec().machines().machines().size() == 1,
                    "under Compose everything runs on the first machine",
                    "change nodes.orchestrator"),
            Need.of(
                    "machines.registry " + ofMachines("bandwidth"),
                    Deployment::pullsImages,
                    "no image has a size, so nothing is pulled",
                    "set image.size of a workload"),
            Need.of(ofMachines("speed"), all -> all.anyServes() || all.nodesCompute(), NO_WORK, ADD_SERVICE),
            Need.of(
                    ofMachines("taints"),
                    all -> all.placesShards() || all.isUnder(KUBERNETES) || all.isPlacedBy(KUBERNETES),
                    "only the scheduler of Kubernetes uses taints",
                    "change nodes.orchestrator"),
            Need.of(
                    ofMachines("cost"),
                    all -> all.placesShards() || all.isPlacedBy("min-cost-flow"),
                    "only the placement policy min-cost-flow uses prices",
                    "change nodes.orchestrator"),
            Need.of(
                    ofMachines("disk"),
                    all -> all.placesShards()
                            || all.anyWorkload(each -> each.requests().diskBytes() > 0),
                    "no workload requests disk space, and images take none",
                    "request ephemeral-storage in a Kubernetes manifest"));

    private final Protocols protocols;

    ContainerNeeds(Protocols protocols) {
        this.protocols = protocols;
    }

    /**
     * The containers of a scenario as they are written and as they are simulated.
     *
     * @param served the workloads in which servers or consumers run
     * @param balanced those of them that get requests from balancers
     * @param group empty unless its nodes run on the machines: in containers, or as shards
     */
    private record Deployment(
            Deployed written,
            DeploymentSpec spec,
            List<String> served,
            List<String> balanced,
            Optional<ClusterSpec> group) {
        boolean isUnder(String orchestrator) {
            return written.orchestrators().getFirst().name().equals(orchestrator);
        }

        boolean isPlacedBy(String policy) {
            return written.orchestrators()
                    .getFirst()
                    .policy()
                    .filter(policy::equals)
                    .isPresent();
        }

        boolean isFrom(Imported.Origin origin) {
            return written.files().filter(files -> files.origin() == origin).isPresent();
        }

        boolean hasShards() {
            return group.flatMap(cluster -> cluster.group().shards()).isPresent();
        }

        boolean placesShards() {
            return group.filter(ShardNeeds::hasPolicy).isPresent();
        }

        boolean anyServes() {
            return !served.isEmpty();
        }

        boolean nodesCompute() {
            return group.filter(cluster -> cluster.cpu().takesTime()).isPresent();
        }

        boolean anyWorkload(Predicate<WorkloadSpec> condition) {
            return spec.workloads().stream().anyMatch(condition)
                    || updates()
                            .anyMatch(update -> update.to().stream()
                                    .flatMap(files -> files.imported().workloads().stream())
                                    .anyMatch(condition));
        }

        /** True if a workload meets a condition as it is, or with the settings of one of its updates. */
        boolean anyRevision(WorkloadSpec workload, Predicate<WorkloadSpec> condition) {
            return condition.test(workload)
                    || updates()
                            .filter(update -> update.workload().equals(workload.name()))
                            .anyMatch(update -> condition.test(update.with().applyTo(workload)));
        }

        boolean pullsImages() {
            return anyWorkload(each -> each.containers().getFirst().image().bytes() > 0)
                    || updates().anyMatch(update -> update.with().image().isPresent());
        }

        Stream<Deployed.What.Update> updates() {
            return written.changes().stream()
                    .map(Deployed.Asked::what)
                    .filter(Deployed.What.Update.class::isInstance)
                    .map(Deployed.What.Update.class::cast);
        }
    }

    /** A revision of one workload. */
    private record Workload(WorkloadSpec spec, Deployment all) {
        boolean serves() {
            return all.served().contains(spec.name());
        }

        boolean hasNodes() {
            return all.group()
                    .flatMap(cluster -> cluster.group().containers())
                    .filter(nodes -> nodes.workload().equals(spec.name()))
                    .isPresent();
        }

        boolean usesCpu() {
            return serves() || usesCpuSteadily() || (hasNodes() && all.nodesCompute());
        }

        /** True if it has a limit that the nodes in it can never reach. */
        boolean limitsIdleNodes() {
            return hasNodes()
                    && !usesCpu()
                    && spec.containers().getFirst().limits().cpuMillis() > 0;
        }

        boolean usesCpuSteadily() {
            return spec.containers().stream().anyMatch(each -> each.behaviour().cpuMillis() > 0);
        }

        /** Returns the checks of its first container that the orchestrator can run. */
        List<HealthCheck> checks() {
            ContainerSpec first = spec.containers().getFirst();
            return all.isUnder(KUBERNETES) || all.isUnder(SWARM)
                    ? first.checks()
                    : first.health().stream().toList();
        }

        boolean isFromManifest() {
            return all.isFrom(Imported.Origin.KUBERNETES)
                    && all.written().files().orElseThrow().imported().workloads().stream()
                            .anyMatch(each -> each.name().equals(spec.name()));
        }
    }

    private static Need<Workload> only(String keys, String... orchestrators) {
        return Need.of(
                keys,
                part -> Stream.of(orchestrators).anyMatch(part.all()::isUnder),
                "it is only used under " + String.join(" and ", orchestrators),
                "change nodes.orchestrator");
    }

    /** Returns the row for a probe that is removed, but comes back as a translation of the health check. */
    private static Need<Workload> derivedProbe(String name, Function<ContainerSpec, Optional<HealthCheck>> probe) {
        return new Need<>(
                "probes." + name,
                part -> part.spec().containers().getFirst().health().isEmpty()
                        || probe.apply(part.spec().containers().getFirst()).isPresent(),
                "does not remove the probe: Kubernetes derives it from the health check",
                "give it a high failureThreshold");
    }

    private static boolean hasNeeds(WorkloadSpec workload) {
        return !workload.containers().getFirst().behaviour().needs().isEmpty();
    }

    static String ofMachines(String key) {
        return "machines." + key + " machines.groups[]." + key;
    }

    @Override
    public void check(VariantView view) {
        view.scenario().nodes().flatMap(Nodes::deployed).ifPresent(written -> refuseNeeds(view, written));
        view.scenario().nodes().flatMap(Nodes::deployed).filter(this::isBuiltIn).ifPresent(written -> {
            Deployment all = new Deployment(
                    written,
                    view.trial().deployment().orElseThrow(),
                    workloads(view, service -> true),
                    workloads(view, service -> service.broker().isEmpty()),
                    view.trial()
                            .cluster()
                            .filter(cluster -> cluster.group().containers().isPresent()
                                    || cluster.group().shards().isPresent()));
            OF_DEPLOYMENT.forEach(need -> need.check(all, "", view));
            all.spec().workloads().forEach(workload -> check(view, workload, all));
            ConsumersInContainers.check(view, all.spec());
        });
    }

    private static List<String> workloads(VariantView view, Predicate<ServiceSpec> which) {
        return view.scenario().services().stream()
                .filter(which)
                .flatMap(service -> service.servers().containers().stream())
                .map(ContainerServers::workload)
                .toList();
    }

    /** Refuses unknown names and cycles in what workloads need to be ready. */
    private static void refuseNeeds(VariantView view, Deployed written) {
        TrialSpec trial = view.trial();
        NeedGraph graph = new NeedGraph(
                trial.deployment().orElseThrow(),
                trial.services(),
                trial.cluster().map(ClusterSpec::group));
        written.values().forEach((name, values) -> refuseNeeds(view, "nodes.containers." + name, name, values, graph));
        for (int i = 0; i < written.changes().size(); i++) {
            if (written.changes().get(i).what() instanceof Deployed.What.Update update) {
                refuseNeeds(view, "nodes.changes[" + i + "].with", update.workload(), update.with(), graph);
            }
        }
    }

    private static void refuseNeeds(
            VariantView view, String path, String workload, ContainerValues values, NeedGraph graph) {
        for (String need : values.times().ready().flatMap(ReadyValues::needs).orElse(List.of())) {
            graph.error(workload, need, Nearest::hint).ifPresent(message -> view.refuse(path + ".ready", message));
        }
    }

    private boolean isBuiltIn(Deployed written) {
        Deployed.Chosen chosen = written.orchestrators().getFirst();
        return Providers.isBuiltIn(chosen.policy()
                .<Object>map(name -> protocols.placements().get(name))
                .orElseGet(() -> protocols.orchestrators().get(chosen.name())));
    }

    private static void check(VariantView view, WorkloadSpec workload, Deployment all) {
        String prefix = "nodes.containers." + workload.name() + ".";
        Workload part = new Workload(workload, all);
        check(view, prefix, part);
        if (part.limitsIdleNodes() && !view.isSet(prefix + "cpuLimit")) {
            view.remark(new Remark(
                    "nodes.group.containers",
                    "have a CPU limit that does not slow the group: " + IDLE_NODES,
                    ADD_WORK));
        }
        List<Deployed.Asked> changes = all.written().changes();
        for (int i = 0; i < changes.size(); i++) {
            if (changes.get(i).what() instanceof Deployed.What.Update update
                    && update.workload().equals(workload.name())) {
                check(
                        view,
                        "nodes.changes[" + i + "].with.",
                        new Workload(update.with().applyTo(workload), all));
            }
        }
    }

    private static void check(VariantView view, String prefix, Workload part) {
        if (view.has(prefix.substring(0, prefix.length() - 1))) {
            OF_WORKLOADS.forEach(need -> need.check(part, prefix, view));
        }
        QueueScaling.check(view, prefix, part.spec());
    }
}
