package dev.drydock.scenario;

import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.operator.OperatorSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.workload.WorkloadSpec;
import dev.drydock.trial.MachineFaultsKind;
import dev.drydock.trial.PartProvider;
import dev.drydock.trial.PartSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A scenario with every default filled in.
 *
 * @param title one line
 * @param about a paragraph: the question, the set-up, what to look for
 * @param seed from which all random numbers are derived
 * @param durationNanos simulated time of a trial
 * @param machines that run containers or shards; empty if the scenario describes none
 * @param nodes a consensus group, containers, or both; empty without nodes
 * @param services balanced services; empty without services
 * @param live resource limits of containers in live runs; the defaults when empty
 * @param sweep values to try, a list or a map from names to values, by the path of the key that they replace, and
 *     under {@code points} maps that set several keys together; every combination is a variant
 * @param answer names of the measures and checks that answer its question; empty for the usual ones
 * @param parts the options of further kinds of parts, by their keys
 * @param monitor what is written for Prometheus and Grafana; empty if the scenario does not say
 * @param figures how figures are labelled and scaled; empty if the scenario does not say
 */
public record Scenario(
        String title,
        String about,
        long seed,
        long durationNanos,
        NetworkSpec network,
        Optional<MachinesSpec> machines,
        Optional<Nodes> nodes,
        List<ServiceSpec> services,
        Optional<WorkloadSpec> workload,
        List<FaultSpec> faults,
        List<OperatorSpec> operator,
        Measuring measure,
        List<Expect> expect,
        Optional<ContainerLimits> live,
        Map<String, Object> sweep,
        List<String> answer,
        Map<String, Record> parts,
        Optional<Monitoring> monitor,
        Optional<FigureOptions> figures) {
    /** Creates a scenario with the usual figures. */
    public Scenario(
            String title,
            String about,
            long seed,
            long durationNanos,
            NetworkSpec network,
            Optional<MachinesSpec> machines,
            Optional<Nodes> nodes,
            List<ServiceSpec> services,
            Optional<WorkloadSpec> workload,
            List<FaultSpec> faults,
            List<OperatorSpec> operator,
            Measuring measure,
            List<Expect> expect,
            Optional<ContainerLimits> live,
            Map<String, Object> sweep,
            List<String> answer,
            Map<String, Record> parts,
            Optional<Monitoring> monitor) {
        this(
                title,
                about,
                seed,
                durationNanos,
                network,
                machines,
                nodes,
                services,
                workload,
                faults,
                operator,
                measure,
                expect,
                live,
                sweep,
                answer,
                parts,
                monitor,
                Optional.empty());
    }

    /** Creates a scenario that does not say what is monitored. */
    public Scenario(
            String title,
            String about,
            long seed,
            long durationNanos,
            NetworkSpec network,
            Optional<MachinesSpec> machines,
            Optional<Nodes> nodes,
            List<ServiceSpec> services,
            Optional<WorkloadSpec> workload,
            List<FaultSpec> faults,
            List<OperatorSpec> operator,
            Measuring measure,
            List<Expect> expect,
            Optional<ContainerLimits> live,
            Map<String, Object> sweep,
            List<String> answer,
            Map<String, Record> parts) {
        this(
                title,
                about,
                seed,
                durationNanos,
                network,
                machines,
                nodes,
                services,
                workload,
                faults,
                operator,
                measure,
                expect,
                live,
                sweep,
                answer,
                parts,
                Optional.empty());
    }

    /** Creates a scenario with the usual answer and no further parts. */
    public Scenario(
            String title,
            String about,
            long seed,
            long durationNanos,
            NetworkSpec network,
            Optional<MachinesSpec> machines,
            Optional<Nodes> nodes,
            List<ServiceSpec> services,
            Optional<WorkloadSpec> workload,
            List<FaultSpec> faults,
            List<OperatorSpec> operator,
            Measuring measure,
            List<Expect> expect,
            Optional<ContainerLimits> live,
            Map<String, Object> sweep) {
        this(
                title,
                about,
                seed,
                durationNanos,
                network,
                machines,
                nodes,
                services,
                workload,
                faults,
                operator,
                measure,
                expect,
                live,
                sweep,
                List.of(),
                Map.of());
    }

    public Scenario {
        answer = List.copyOf(answer);
        parts = Collections.unmodifiableMap(new TreeMap<>(parts));
        services = List.copyOf(services);
        faults = List.copyOf(faults);
        operator = List.copyOf(operator);
        expect = List.copyOf(expect);
        sweep = Collections.unmodifiableMap(new LinkedHashMap<>(sweep));
    }

    /**
     * Returns the specification of a trial. A warm-up that a pilot is to determine is 0.
     *
     * @throws IllegalArgumentException if parts of the scenario contradict each other; the message is for the user
     */
    public TrialSpec trial(Protocols protocols) {
        MeasureSpec measures = new MeasureSpec(
                durationNanos,
                measure.warmupNanos().orElse(0),
                measure.intervalNanos(),
                measure.untilLeader(),
                TrialStart.isRunning(this));
        Optional<Nodes> running = RegistryGroup.of(PresetCosts.nodesOf(this), services);
        return new TrialSpec(
                running.flatMap(Nodes::group).map(group -> cluster(group, running.get(), protocols, measures)),
                services.isEmpty() ? Optional.empty() : Optional.of(new ServicesSpec(routed(protocols), measures)),
                nodes.flatMap(Nodes::deployed).map(deployed -> deployed.on(machines, measures)),
                further(protocols));
    }

    private List<PartSpec<?>> further(Protocols protocols) {
        List<PartSpec<?>> further = new ArrayList<>();
        if (Shards.of(this).isPresent() && nodes.flatMap(Nodes::deployed).isEmpty()) {
            machines.filter(all -> !all.faults().isEmpty())
                    .ifPresent(
                            all -> further.add(new PartSpec<>(MachineFaultsKind.INSTANCE, all.with(all.machines()))));
        }
        parts.forEach((key, options) -> further.add(part(protocols.parts().get(key), options)));
        return further;
    }

    @SuppressWarnings("unchecked") // The options were read into the provider's own record.
    private static <O extends Record> PartSpec<O> part(PartProvider<O> provider, Record options) {
        return new PartSpec<>(provider, (O) options);
    }

    /** The services; those without a policy get the one of their orchestrator. */
    private List<ServiceSpec> routed(Protocols protocols) {
        Optional<PolicySpec<?>> usual = nodes.flatMap(Nodes::deployed).map(deployed -> deployed.routing(protocols));
        return services.stream()
                .map(service -> service.balancer().policies().isEmpty() && usual.isPresent()
                        ? service.withBalancer(service.balancer().withPolicies(List.of(usual.get())))
                        : service)
                .toList();
    }

    /** The same scenario with other settings for measuring. */
    public Scenario measured(Measuring other) {
        return with(seed, durationNanos, other, expect);
    }

    /** The same scenario with another seed. */
    public Scenario seeded(long other) {
        return with(other, durationNanos, measure, expect);
    }

    /** The same scenario with other expectations. */
    public Scenario expecting(List<Expect> others) {
        return with(seed, durationNanos, measure, others);
    }

    /** The same scenario with another duration. */
    public Scenario lasting(long nanos) {
        return with(seed, nanos, measure, expect);
    }

    private Scenario with(long otherSeed, long otherNanos, Measuring otherMeasure, List<Expect> otherExpect) {
        return new Scenario(
                title,
                about,
                otherSeed,
                otherNanos,
                network,
                machines,
                nodes,
                services,
                workload,
                faults,
                operator,
                otherMeasure,
                otherExpect,
                live,
                sweep,
                answer,
                parts,
                monitor,
                figures);
    }

    private ClusterSpec cluster(NodeGroup group, Nodes nodes, Protocols protocols, MeasureSpec measures) {
        GroupSpec members = new GroupSpec(
                protocol(
                                protocols.inScenarios().get(group.protocol()),
                                nodes.options().get(group.protocol()))
                        .withLearners(group.learners()),
                group.places().isEmpty()
                        ? Collections.nCopies(group.count(), new Place("here", "", ""))
                        : group.places(),
                group.initialLog(),
                group.down(),
                group.spares(),
                group.containers(),
                group.shards().isPresent() ? List.of() : group.leaders(),
                nodes.like().isPresent());
        return new ClusterSpec(
                group.shards()
                        .map(shards -> members.sharded(shards.on(machines, group, network.topology())))
                        .orElse(members),
                network,
                nodes.disk(),
                nodes.cpu(),
                nodes.clock(),
                workload,
                faults,
                operator,
                measures);
    }

    @SuppressWarnings("unchecked") // The options were read into the provider's own record.
    private static <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> protocol(
            ProtocolProvider<S, M, O> provider, Record options) {
        return new ProtocolSpec<>(provider, (O) options);
    }
}
