package dev.drydock.scenario;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.ReplicaReset;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.PlannedChange;
import dev.drydock.orchestrator.deployment.PlannedUpgrade;
import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.orchestrator.kube.KubernetesFactory;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.machine.MachineSelector;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.PolicySpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Containers of a scenario, the orchestrator that runs them, and planned changes.
 *
 * @param files Compose files or manifests and their content; empty if the scenario defines everything itself
 * @param orchestrators at least one; several make one variant each
 * @param values by workload: settings that no manifest has, or a whole workload
 */
public record Deployed(
        Optional<DeployedFiles> files,
        List<Chosen> orchestrators,
        Map<String, ContainerValues> values,
        List<Asked> changes) {
    /** Precedes the valid names in the error about an unknown machine. */
    public static final String KNOWN_MACHINES = "; the machines are ";

    public Deployed {
        orchestrators = List.copyOf(orchestrators);
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        changes = List.copyOf(changes);
    }

    /**
     * An orchestrator named in a scenario.
     *
     * @param name of its provider
     * @param policy of placement, for the orchestrator that uses a single policy; empty for others
     */
    public record Chosen(String name, Optional<String> policy, Record options, OrchestratorFactory factory) {
        @Override
        public boolean equals(Object that) {
            return that instanceof Chosen other
                    && name.equals(other.name)
                    && policy.equals(other.policy)
                    && options.equals(other.options);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * name.hashCode() + policy.hashCode()) + options.hashCode();
        }
    }

    /** A change that the orchestrator is asked to make, and when. */
    @About(value = "a change", example = "{ at: 30s, update: web, with: { start: 900ms } }")
    public record Asked(
            @About(value = "When the change is requested.", example = "30s")
            Distribution at,

            What what) {}

    /** The kinds of changes. */
    public sealed interface What {
        /**
         * A new revision of a workload.
         *
         * @param to files that describe the new revision; when empty, it is the running one with the values of {@code with}
         */
        record Update(
                @About(value = "Gives this workload a new revision.", key = "update", example = "web")
                String workload,

                @About(
                        value = "What differs in the new revision; by default nothing, and the same one is deployed"
                                + " again.",
                        byDefault = "{}")
                ContainerValues with,

                @About(
                        value = "Compose files or manifests after the change, which define containers, replicas and"
                                + " rules for the update.",
                        example = "docker-compose.new.yml")
                Optional<DeployedFiles> to)
                implements What {}

        record Scale(
                @About(value = "Changes the number of replicas of this workload.", key = "scale", example = "web")
                String workload,

                @About(value = "Number of replicas.", example = "6") @Range(min = 0)
                int to)
                implements What {}

        record Rollback(
                @About(value = "Returns this workload to its previous revision.", key = "rollback", example = "web")
                String workload)
                implements What {}

        record Drain(
                @About(value = "Moves everything off this machine and keeps it empty.", key = "drain", example = "m1")
                String machine)
                implements What {}

        record Activate(
                @About(value = "Makes this machine available again.", key = "activate", example = "m1")
                String machine) implements What {}

        /** Drains machines and takes them away, some at a time; each is available again afterwards. */
        record Upgrade(
                @About(
                        value = "Drains, upgrades and reactivates machines, one after the other: a name, all,"
                                + " zone/NAME, rack/NAME or region/NAME.",
                        key = "upgrade",
                        example = "all")
                String machines,

                @About(value = "How long each machine is away once it is empty.", byDefault = "2m")
                Distribution takes,

                @About(value = "Number of machines at a time.", byDefault = "1") @Range(min = 1)
                int atOnce)
                implements What {}
    }

    /** The deployed files, followed by those of each later revision; {@link DeployedFiles#content} identifies them. */
    public Stream<DeployedFiles> revisions() {
        Stream<DeployedFiles> later = changes.stream()
                .map(Asked::what)
                .filter(What.Update.class::isInstance)
                .flatMap(what -> ((What.Update) what).to().stream());
        return Stream.concat(files.stream(), later);
    }

    /**
     * The workloads of the files with the settings of the scenario applied, in the order of the files, followed by
     * those that only the scenario defines.
     */
    public List<WorkloadSpec> workloads() {
        List<WorkloadSpec> all = new ArrayList<>();
        List<String> read = new ArrayList<>();
        for (WorkloadSpec workload :
                files.map(DeployedFiles::imported).map(Imported::workloads).orElse(List.of())) {
            read.add(workload.name());
            ContainerValues known = values.get(workload.name());
            all.add(known == null ? inWholeSeconds(workload) : graced(known, known.applyTo(workload)));
        }
        values.forEach((name, each) -> {
            if (!read.contains(name)) {
                all.add(graced(each, each.whole(name)));
            }
        });
        return all;
    }

    /** Gives a workload its grace period as the orchestrator takes it. */
    private WorkloadSpec graced(ContainerValues given, WorkloadSpec workload) {
        long grace = given.times().grace().orElse(0L);
        String orchestrator = orchestrators.getFirst().name();
        if (orchestrator.equals("kubernetes") && grace == ContainerSpec.DOCKER_GRACE_NANOS) {
            // Without terms of its own, this would pass for Docker's default, and become that of Kubernetes.
            return workload.under(KubeTermsBuilder.builder(Derivation.terms(workload))
                    .graceNanos(grace)
                    .build());
        }
        return inWholeSeconds(workload);
    }

    /** Rounds the grace period of a workload down if Docker stops its containers. */
    private WorkloadSpec inWholeSeconds(WorkloadSpec workload) {
        long grace = workload.containers().getFirst().stopGraceNanos();
        String orchestrator = orchestrators.getFirst().name();
        if ((orchestrator.equals("swarm") || orchestrator.equals("compose")) && grace % 1_000_000_000L != 0) {
            List<ContainerSpec> containers = new ArrayList<>(workload.containers());
            containers.set(0, containers.getFirst().graced(grace / 1_000_000_000L * 1_000_000_000L));
            return workload.revised(containers);
        }
        return workload;
    }

    /**
     * The policy by which the orchestrator's own routing chooses a container: round robin for IPVS, as set up by Swarm,
     * and for DNS under Compose (libnetwork, service_linux.go: {@code rr}); random for kube-proxy (kubernetes,
     * pkg/proxy/iptables: {@code statistic --mode random}) and everything else.
     */
    PolicySpec<?> routing(Protocols protocols) {
        String orchestrator = orchestrators.getFirst().name();
        boolean inTurn = orchestrator.equals("swarm") || orchestrator.equals("compose");
        return usual(protocols.policies().get(inTurn ? "round-robin" : "random"));
    }

    private static <O extends Record> PolicySpec<O> usual(PolicyProvider<O> provider) {
        return new PolicySpec<>(provider, provider.defaults());
    }

    /**
     * Returns the specification of the simulated deployment.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    DeploymentSpec on(Optional<MachinesSpec> machines, MeasureSpec measure) {
        MachinesSpec hardware = hardware(machines)
                .orElseThrow(
                        () -> new IllegalArgumentException("containers need machines: define some under machines:"));
        List<WorkloadSpec> workloads = workloads();
        if (workloads.isEmpty() && files.isPresent()) {
            throw new IllegalArgumentException(files.get().imported().explaining("there are no workloads to deploy"));
        }
        List<PlannedChange> planned = new ArrayList<>();
        Map<String, WorkloadSpec> current = new LinkedHashMap<>();
        workloads.forEach(workload -> current.put(workload.name(), workload));
        List<PlannedUpgrade> upgrades = new ArrayList<>();
        boolean onOne = orchestrators.getFirst().name().equals("compose");
        for (Asked asked : changes) {
            if (onOne && isOfMachines(asked.what())) {
                throw new IllegalArgumentException(
                        "under Compose everything runs on one machine, which cannot be drained: remove drain, activate"
                                + " and upgrade from nodes.changes, or choose another orchestrator");
            }
            if (asked.what() instanceof What.Upgrade upgrade) {
                upgrades.add(new PlannedUpgrade(
                        asked.at(),
                        new MachineSelector(List.of(upgrade.machines()))
                                .select(hardware.machines(), new RandomStream(1)),
                        upgrade.takes(),
                        upgrade.atOnce()));
                continue;
            }
            planned.add(new PlannedChange(asked.at(), change(asked.what(), current, hardware.machines())));
        }
        return new DeploymentSpec(
                hardware,
                KubernetesFactory.given(
                        orchestrators.get(0).factory(),
                        files.map(each -> each.imported().budgets()).orElse(List.of())),
                workloads.stream().map(this::requesting).toList(),
                planned.stream()
                        .map(each -> new PlannedChange(each.at(), requesting(each.change())))
                        .toList(),
                upgrades,
                measure);
    }

    /** Workloads whose requests Kubernetes sets to their limits, because no requests are given. */
    public List<String> limitsAsRequests() {
        return workloads().stream()
                .filter(each -> !requesting(each).equals(each))
                .map(WorkloadSpec::name)
                .toList();
    }

    private WorkloadSpec requesting(WorkloadSpec workload) {
        return isDefaulted(workload.name()) ? LimitsAsRequests.of(workload) : workload;
    }

    private Change requesting(Change change) {
        return switch (change) {
            case Change.Update update
            when isDefaulted(update.workload()) ->
                new Change.Update(update.workload(), LimitsAsRequests.of(update.containers()));
            case Change.Redeploy redeploy -> new Change.Redeploy(requesting(redeploy.to()));
            default -> change;
        };
    }

    /**
     * True if missing requests of a workload get Kubernetes' defaults here; for manifests this happens when they are
     * read.
     */
    private boolean isDefaulted(String workload) {
        return orchestrators.getFirst().name().equals("kubernetes")
                && files.filter(read -> read.origin() == Imported.Origin.KUBERNETES)
                        .filter(read -> read.imported().workloads().stream()
                                .anyMatch(each -> each.name().equals(workload)))
                        .isEmpty();
    }

    static boolean isOfMachines(What what) {
        return what instanceof What.Drain || what instanceof What.Activate || what instanceof What.Upgrade;
    }

    /** Returns true if the machines are the Nodes of the manifests, because the scenario describes none. */
    public boolean usesNodes(Optional<MachinesSpec> written) {
        return written.filter(MachinesSpec::isDescribed).isEmpty()
                && files.filter(read -> !read.imported().machines().isEmpty()).isPresent();
    }

    /** Returns the machines that the containers run on, with the scenario's registry and faults. */
    Optional<MachinesSpec> hardware(Optional<MachinesSpec> written) {
        List<MachineSpec> given = written.filter(all -> !usesNodes(written))
                .map(MachinesSpec::machines)
                .orElse(List.of());
        List<MachineSpec> used = files.map(read -> read.imported().runOn(given)).orElse(given);
        return used.isEmpty()
                ? Optional.empty()
                : Optional.of(written.orElseGet(() -> MachinesSpec.of(used)).with(used));
    }

    private Change change(What what, Map<String, WorkloadSpec> current, List<MachineSpec> machines) {
        return switch (what) {
            case What.Update update -> update(update, current);
            case What.Rollback rollback -> new Change.Rollback(rollback.workload());
            case What.Scale scale -> {
                current.computeIfPresent(scale.workload(), (name, running) -> running.scaled(scale.to()));
                yield new Change.Scale(scale.workload(), scale.to());
            }
            case What.Drain drain -> new Change.Drain(number(drain.machine(), machines));
            case What.Upgrade upgrade -> throw new IllegalStateException("an upgrade consists of several changes");
            case What.Activate activate -> new Change.Activate(number(activate.machine(), machines));
        };
    }

    private Change update(What.Update update, Map<String, WorkloadSpec> current) {
        String name = update.workload();
        WorkloadSpec before = current.get(name);
        if (before == null) {
            throw new IllegalArgumentException("there is no workload '" + name + "' to update; the workloads are "
                    + String.join(", ", current.keySet()));
        }
        WorkloadSpec described =
                update.to().map(files -> described(name, files)).orElse(before);
        // Removing an autoscaler leaves the replicas as they are, unless one of the manifests states a number.
        boolean keeps = ReplicaReset.isScaled(before)
                && !ReplicaReset.isScaled(described)
                && ReplicaReset.of(before, described).isEmpty();
        WorkloadSpec after =
                graced(update.with(), update.with().applyTo(keeps ? described.scaled(before.replicas()) : described));
        if (after.kind() != before.kind()) {
            throw new IllegalArgumentException("an update cannot change the kind of " + name + " from "
                    + word(before.kind()) + " to " + word(after.kind()) + ": orchestrators reject that");
        }
        if (after.containers().equals(before.containers())) {
            after = rebuilt(after);
        }
        current.put(name, after);
        Optional<Integer> reset = update.to().isPresent() ? ReplicaReset.of(before, after) : Optional.empty();
        return reset.isEmpty() && after.equals(before.revised(after.containers()))
                ? new Change.Update(name, after.containers())
                : new Change.Redeploy(after.kube()
                        .map(terms -> terms.stating(reset))
                        .map(after::under)
                        .orElse(after));
    }

    private static String word(WorkloadSpec.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** Finds a workload in files other than the deployed ones. */
    private WorkloadSpec described(String name, DeployedFiles in) {
        List<WorkloadSpec> all = in.imported().workloads();
        WorkloadSpec workload = all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the new files have no workload '" + name
                        + "'; they have "
                        + String.join(", ", all.stream().map(WorkloadSpec::name).toList())));
        ContainerValues known = values.get(name);
        return known == null ? inWholeSeconds(workload) : graced(known, known.applyTo(workload));
    }

    /**
     * The same workload with a new tag, as after a build without changes: orchestrators only replace containers that
     * differ.
     */
    private static WorkloadSpec rebuilt(WorkloadSpec workload) {
        List<ContainerSpec> containers = new ArrayList<>(workload.containers());
        ContainerSpec first = containers.get(0);
        containers.set(0, first.from(first.image().named(first.image().name() + "+")));
        return workload.revised(containers);
    }

    private static int number(String machine, List<MachineSpec> machines) {
        for (int i = 0; i < machines.size(); i++) {
            if (machines.get(i).name().equals(machine)) {
                return i;
            }
        }
        throw new IllegalArgumentException("there is no machine '" + machine + "'" + KNOWN_MACHINES
                + String.join(
                        ", ", machines.stream().map(MachineSpec::name).limit(10).toList())
                + (machines.size() > 10 ? ", ..." : ""));
    }
}
