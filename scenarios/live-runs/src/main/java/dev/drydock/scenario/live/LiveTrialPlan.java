package dev.drydock.scenario.live;

import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.conduct.RunPlan.Window;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.conduct.Tenancy;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.load.CallLog;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.CounterReading;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Security;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.live.proxy.ProxySystem;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.live.system.Systems;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.course.Miss;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.Saturation;
import dev.drydock.sim.workload.WorkloadSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The processes, load and faults of one trial as a live run. The load is the one that the simulator draws for the same
 * seed, so that differences between model and measurement are not due to chance.
 */
final class LiveTrialPlan {
    private final TrialSpec spec;
    private final long seed;
    private final LiveOptions options;
    private final Optional<GroupMembers> group;
    private final Optional<RegistryMembers> registry;
    private final Optional<StoreMembers> store;
    private final Optional<StoreLoadPlan> load;
    private final Optional<ContainerMembers> containers;
    private final List<ServiceMembers> services = new ArrayList<>();

    /**
     * Prepares a trial without addresses.
     *
     * @throws InputException if live runs do not support a part of it
     */
    LiveTrialPlan(TrialSpec spec, long seed, LiveOptions options) {
        this.spec = spec;
        this.seed = seed;
        this.options = options;
        KeyRefusals.check(spec);

        RandomStream random = new RandomStream(seed);
        this.group =
                spec.cluster().map(cluster -> new GroupMembers(cluster, options.limits(), options.trace(), random));
        this.containers = spec.deployment().map(deployment -> new ContainerMembers(spec, seed, options));
        this.registry = spec.services().stream()
                .flatMap(all -> all.services().stream())
                .map(ServiceSpec::balancer)
                .flatMap(balancer -> balancer.discovery().map(each -> SystemPlans.of(each, balancer.count())).stream())
                .findFirst()
                .map(system -> new RegistryMembers(spec.cluster().orElseThrow(), system, options.limits()));
        this.store = options.system().flatMap(SystemChoice::store).map(this::store);
        this.load = spec.cluster()
                .filter(cluster -> cluster.workload().isPresent())
                .map(cluster -> new StoreLoadPlan(cluster, seed, options.limits(), store));
        // The first service with traffic has the measures without a prefix.
        spec.services()
                .ifPresent(all -> all.services().stream()
                        .sorted(Comparator.comparing(
                                service -> service.traffic().isEmpty()))
                        .forEach(service -> services.add(
                                new ServiceMembers(service, all.measure(), seed, options, registry, containers))));
        if (services.size() > 1 && (registry.isPresent() || proxy().isPresent())) {
            throw new InputException(
                    "live runs with a real registry or proxy support only one service: remove the others, or "
                            + (registry.isPresent() ? "balancer.discovery" : "--system"));
        }
        options.system().flatMap(SystemChoice::proxy).ifPresent(proxy -> {
            if (services.isEmpty()) {
                throw new InputException(proxy.name() + " takes the place of balancers, so the scenario must have a"
                        + " service: add one, or remove --system");
            }
        });
    }

    private StoreMembers store(StoreSystem system) {
        if (registry.isPresent()) {
            throw new InputException("the nodes of this scenario are already those of the real registry that"
                    + " balancer.discovery names: remove --system");
        }
        ClusterSpec cluster = spec.cluster()
                .orElseThrow(
                        () -> new InputException(
                                "--system " + system.id()
                                        + " takes the place of a group's nodes, but the scenario has none: add nodes.group, or name a proxy"));
        return new StoreMembers(cluster, system, options);
    }

    /**
     * Creates the plan with placeholder addresses, so that unsupported settings are rejected before anything starts.
     */
    void requirePlannable() {
        Address anywhere = new Address("127.0.0.1", 1);
        try {
            plan(Collections.nCopies(processes(), new ProcessAddress(anywhere, anywhere, anywhere, "")));
        } catch (IllegalArgumentException beyondALimit) {
            throw new InputException("this scenario cannot run live: " + beyondALimit.getMessage(), beyondALimit);
        }
    }

    /**
     * Finds the programs of the trial's real system, if it has one.
     *
     * @throws FleetException if they are not installed
     */
    Optional<Installation> programs() {
        return registry.map(each -> Systems.of(each.system()).installation())
                .or(() -> store.map(StoreMembers::programs))
                .or(() -> proxy().map(ProxyMembers::installation));
    }

    private Optional<ProxyMembers> proxy() {
        return services.stream().findFirst().flatMap(ServiceMembers::proxy);
    }

    /** Returns the configurations of the real proxies among these processes, ordered by number. */
    List<ProxySystem.Configuration> configurations(RunPlan plan) {
        return proxy().map(each -> each.configurations(plan.members())).orElse(List.of());
    }

    /** Number of processes. */
    int processes() {
        return group.map(nodes -> nodes.names().size()).orElse(0)
                + (load.isPresent() ? 1 : 0)
                + services.stream().mapToInt(ServiceMembers::processes).sum()
                + containers.map(ContainerMembers::processes).orElse(0);
    }

    /** Creates the plan of the run without its {@link #programs}, with the processes at these addresses, in this order. */
    RunPlan plan(List<ProcessAddress> addresses) {
        List<Member> members = new ArrayList<>();
        group.ifPresent(nodes -> members.addAll(registry.map(real -> real.nodes(addresses))
                .or(() -> store.map(real -> real.at(addresses, nodes)))
                .orElseGet(() -> nodes.at(addresses, Security.of(options.security())))));
        load.ifPresent(clients -> members.add(clients.at(addresses, addresses.get(members.size()))));
        CallPlans calls = calls(addresses, members.size());
        services.forEach(service -> members.addAll(service.at(addresses, members.size(), calls)));
        containers.ifPresent(neighbours -> members.addAll(neighbours.at(addresses, members.size())));
        MeasureSpec measure = measure();
        RandomStreams streams = new RandomStreams(seed);
        SortedMap<String, RecurringFaults<?, ServerMeans>> serverFaults = new TreeMap<>();
        for (ServiceMembers service : services) {
            serverFaults.put(
                    service.name(), service.faults(streams, serverFaults.isEmpty() ? "" : service.name() + "."));
        }
        return new RunPlan(
                members,
                group.map(nodes -> nodes.plan(streams)),
                serverFaults,
                new Window(measure.durationNanos(), measure.warmupNanos(), grace(), measure.intervalNanos()),
                testsDurability() && load.isPresent(),
                streams::stream,
                services.stream().findFirst().flatMap(ServiceMembers::registry),
                Optional.empty(),
                containers.map(ContainerMembers::tenancy).orElse(Tenancy.NONE));
    }

    /** @param first the index of the first service's first address */
    private CallPlans calls(List<ProcessAddress> addresses, int first) {
        Map<String, List<Address>> entrances = new TreeMap<>();
        int next = first;
        for (ServiceMembers service : services) {
            entrances.put(service.name(), service.entrances(addresses, next));
            next += service.processes();
        }
        return new CallPlans(spec, seed, entrances, site -> load.orElseThrow().ofCaller(addresses, site));
    }

    private long grace() {
        long ofOperations = spec.cluster()
                .flatMap(ClusterSpec::workload)
                .map(WorkloadSpec::giveUpNanos)
                .orElse(0L);
        // Clients give up before the faults are undone.
        return Math.max(ofOperations, services.isEmpty() ? 0 : TrialData.Served.PATIENCE_NANOS) + 2_000_000_000L;
    }

    private MeasureSpec measure() {
        return spec.cluster()
                .map(ClusterSpec::measure)
                .orElseGet(() -> spec.services().orElseThrow().measure());
    }

    /** Reads the operations and the calls of a run. */
    ClientReports reports(RunResults collected) {
        return new ClientReports(spec, load, collected, lastedNanos(collected));
    }

    /** Host measurements, together with the load generators' own notes and lateness. */
    LiveRecord measurements(RunResults collected) {
        LiveRecord live = collected.live();
        List<String> notes = new ArrayList<>(live.notes());
        registry.ifPresent(each -> notes.add(each.note()));
        List<LiveRecord.Sampled> sampled = new ArrayList<>(live.sampled());
        collected.results().forEach((name, results) -> {
            notes.addAll(results.notes());
            sampled.add(LiveRecord.Sampled.of(LiveRecord.Kind.LATE, name, results.lateness()));
        });
        return new LiveRecord(live.engine(), live.means(), sampled, live.usage(), notes, live.servers());
    }

    /** Names the real system or registry, if there is one. */
    Map<Circumstance, String> realSystem(RunResults collected) {
        return store.map(each -> each.measured(collected.version()))
                .or(() -> proxy().map(each -> each.measured(collected.version())))
                .map(name -> Map.of(Circumstance.SYSTEM, name))
                .or(() -> registry.map(each -> Map.of(Circumstance.REGISTRY, each.measured(collected.version()))))
                .orElse(Map.of());
    }

    /** Sentences about the real system, which belong beside the answer. */
    List<String> systemNotes(RunResults collected) {
        return store.map(StoreMembers::notes)
                .or(() -> proxy().map(each -> each.notes(collected.version())))
                .orElse(List.of());
    }

    /** Sentences about what the limits of load generators and servers did to the results. */
    List<String> loadWarnings(RunResults collected, ClientReports reports) {
        List<String> warnings = new ArrayList<>(
                store.map(each -> each.warnings(reports.operations)).orElse(List.of()));
        if (collected.results().values().stream().anyMatch(LoadResults::heldBack)
                || collected.calls().values().stream().anyMatch(CallLog::heldBack)) {
            warnings.add("A load generator or calling server reached its limit of " + LoadBounds.DEFAULT.connections()
                    + " open requests at one balancer or node, and held back further ones. The simulation has no such"
                    + " limit, so latencies and errors can differ. Lower the load, or shorten the timeout.");
        }
        if (collected.counted().stream()
                .anyMatch(reading -> reading.counters().getOrDefault(CounterReading.TURNED_AWAY, 0L) > 0)) {
            warnings.add(
                    "A server reached its limit of " + HttpLimits.DEFAULT.connections()
                            + " connections, one for each attempt that it has not answered, and reset further ones. The simulation has no such limit, so errors can differ. Lower the load, or set caller.tell to true.");
        }
        return warnings;
    }

    /** Sentences about keys that do not act as in the simulation. */
    List<String> warnings() {
        return Stream.of(
                        containers.stream().flatMap(each -> each.warnings().stream()),
                        group.filter(any -> store.isPresent()).flatMap(GroupMembers::warning).stream(),
                        services.stream().flatMap(each -> each.warning().stream()),
                        KeyWarnings.of(spec, options, store.isPresent() || registry.isPresent()).stream())
                .flatMap(some -> some)
                .toList();
    }

    /** Duration of the load: as planned, unless the run was stopped. */
    long lastedNanos(RunResults collected) {
        return Math.min(collected.watchedNanos(), measure().durationNanos());
    }

    /** Collects everything that goes into the record of the run. */
    TrialData material(int number, RunResults collected, ClientReports reports) {
        MeasureSpec measure = measure();
        Optional<List<Attempted>> operations = load.map(clients -> reports.operations);
        var window = new dev.drydock.record.course.Window(
                measure.warmupNanos(), lastedNanos(collected), measure.intervalNanos());
        return new TrialData(
                number,
                seed,
                collected.startNanos(),
                window,
                group.map(GroupMembers::names).orElse(List.of()),
                group.map(GroupMembers::voters).orElse(List.of()),
                collected.events().stream()
                        .filter(event -> isShown(event, collected.startNanos()))
                        .toList(),
                collected.actions().stream()
                        .filter(action -> !RegistryMembers.isAgent(action.subject()))
                        .toList(),
                operations,
                services.stream()
                        .map(service -> service.served(collected, reports))
                        .toList(),
                missing(collected),
                collected.counted(),
                reports.offered(),
                services.stream().findFirst().flatMap(service -> service.lists(collected, window)),
                spec.cluster()
                        .map(cluster -> new TrialData.Layout(
                                cluster.clientPlaces(),
                                cluster.group().leaders(),
                                cluster.workload()
                                        .filter(load -> load.arrivals() instanceof ArrivalSpec.Closed)
                                        .isPresent(),
                                registry.isPresent() || store.isPresent(),
                                cluster.workload()
                                        .map(load -> new TrialData.Patience(
                                                load.timeoutNanos(),
                                                load.giveUpNanos(),
                                                cluster.group().protocol().tuning())),
                                cluster.group().protocol().learners(),
                                measure.startsRunning() || registry.isPresent() || store.isPresent(),
                                cluster.workload()
                                        .flatMap(load -> Saturation.lastingRate(load.starts(), window.endNanos())),
                                tooMuch -> cluster.workload()
                                        .flatMap(load ->
                                                Saturation.spike(load.starts(), window.endNanos() - 1, tooMuch))))
                        .orElse(TrialData.Layout.NONE),
                collected.tenants());
    }

    /** Returns what was planned and did not take place. After a stop, that is the rest of the load with its faults. */
    private List<Miss> missing(RunResults collected) {
        return lastedNanos(collected) < measure().durationNanos()
                ? List.of(Miss.ofApparatus("the load was stopped before its end"))
                : Stream.concat(
                                services.stream().flatMap(service -> service.missing(collected).stream()),
                                collected.missing().stream())
                        .toList();
    }

    /** Returns true if all keys are to be read back after a crash. A stale read could not show that a write was lost. */
    boolean testsDurability() {
        return options.proof() && !spec.readsMayBeStale();
    }

    /** The timeline does not show how a registry filled its lists before the run. */
    private boolean isShown(LiveEvent event, long startNanos) {
        return registry.isEmpty() || event.what() != LiveEvent.What.REMARK || event.nanos() >= startNanos;
    }
}
