package dev.drydock.scenario.live;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.server.Condition;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.BoardPlan;
import dev.drydock.live.plan.BalancerPart.ProbePlan;
import dev.drydock.live.plan.BalancerPart.ServerPlace;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.RegistryLink;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.balancer.Zones;
import dev.drydock.sim.service.fault.ServerFaults;
import dev.drydock.sim.service.load.Disturbances;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.InformationSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ProbeSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.spec.WorkPer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A balanced service as processes: its servers, its balancers, and its load generator. */
final class ServiceMembers {

    private final ServiceSpec spec;
    private final List<ServerSpec> specs;

    /** Empty if only other services call it. */
    private final Optional<ServiceLoad> load;

    private final long seed;
    private final Member.Limits limits;
    private final ServerPart.Manner manner;
    private final Zones zones;
    private final MeasureSpec measure;
    private final Optional<RegistryMembers> registry;
    private final Optional<ProxyMembers> proxy;

    /** @param containers those of the scenario, if it has any */
    ServiceMembers(
            ServiceSpec spec,
            MeasureSpec measure,
            long seed,
            LiveTrials.LiveOptions options,
            Optional<RegistryMembers> registry,
            Optional<ContainerMembers> containers) {
        this.registry = registry;
        this.spec = spec;
        this.measure = measure;
        this.seed = seed;
        this.limits = options.limits();
        this.manner = isInContainers() ? ServerPart.Manner.METERED : options.manner();
        this.zones = new Zones(spec);
        this.specs = isInContainers()
                ? containers.orElseThrow().servers(spec)
                : spec.servers().servers();
        if (isInContainers()) {
            if (options.system().isPresent()) {
                throw new InputException(
                        "live runs do not support --system together with servers in containers: remove it, or servers.containers from "
                                + spec.name());
            }
            specs.forEach(zones::add);
        }
        this.proxy = options.system()
                .flatMap(choice -> choice.proxy()
                        .map(system -> new ProxyMembers(
                                spec,
                                choice,
                                system,
                                caller().orElse(CallerOptions.NONE),
                                health().orElse(HealthOptions.NONE))));
        if (proxy.isEmpty() && spec.balancer().connections().isPresent()) {
            throw new InputException("live runs do not support connections, because a live balancer chooses for each"
                    + " request: remove balancer.connections from " + spec.name() + ", or use a real proxy with"
                    + " --system");
        }
        if (proxy.isEmpty() && spec.balancer().slots().limits()) {
            throw new InputException("live runs support maxconn only with a real proxy: add --system haproxy, or remove"
                    + " balancer.maxconn from " + spec.name());
        }
        // A real proxy sends every attempt with the headers of the first.
        this.load = spec.traffic()
                .map(any ->
                        new ServiceLoad(proxy.isPresent() ? spec.withWorkPer(WorkPer.REQUEST) : spec, measure, seed));
    }

    /** Returns true if its servers are containers of the scenario. */
    boolean isInContainers() {
        return spec.servers().containers().isPresent();
    }

    /** Returns the name of a server's process; servers are numbered from 0. */
    static String serverName(ServiceSpec service, int number) {
        return service.name() + "-" + ServerSpec.name(number);
    }

    /** Number of processes: servers, balancers, their agents, and a load generator. */
    int processes() {
        return (hasAgents() ? 2 : 1) * machines().size() + (load.isPresent() ? 1 : 0);
    }

    private boolean hasAgents() {
        return registry.filter(RegistryMembers::hasAgents).isPresent();
    }

    /** The names of the servers, then of the balancers. */
    private List<String> machines() {
        return Stream.concat(serverNames().stream(), balancerNames().stream()).toList();
    }

    private List<String> serverNames() {
        return IntStream.range(0, specs.size())
                .mapToObj(i -> serverName(spec, i))
                .toList();
    }

    private List<String> balancerNames() {
        return IntStream.rangeClosed(1, spec.balancer().count())
                .mapToObj(i -> spec.name() + "-b" + i)
                .toList();
    }

    private String loadName() {
        return spec.name() + "-load";
    }

    /** Where other services reach its balancers, if its processes are at the addresses of the run from this index on. */
    List<Address> entrances(List<ProcessAddress> all, int first) {
        return all.subList(first + specs.size(), first + machines().size()).stream()
                .map(ProcessAddress::client)
                .toList();
    }

    /** The processes of the service, at the addresses of the run from this index on. */
    List<Member> at(List<ProcessAddress> all, int first, CallPlans calls) {
        List<String> names = machines();
        List<Member> agents = new ArrayList<>();
        List<ProcessAddress> addresses = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            ProcessAddress at = all.get(first + i);
            if (hasAgents()) {
                agents.add(registry.orElseThrow().agent(names.get(i), at, all));
            }
            addresses.add(
                    hasAgents() ? at.guest(all.get(first + names.size() + i).folder()) : at);
        }
        List<ProcessAddress> servers = addresses.subList(0, serverNames().size());
        List<Address> entrances = addresses.stream()
                .skip(servers.size())
                .map(ProcessAddress::client)
                .toList();
        List<Member> members = new ArrayList<>(agents);
        for (int i = 0; i < names.size(); i++) {
            ProcessAddress at = addresses.get(i);
            Member.Kind kind = i < servers.size() ? Member.Kind.SERVER : Member.Kind.BALANCER;
            Optional<Member> agent = hasAgents() ? Optional.of(agents.get(i)) : Optional.empty();
            Optional<RegistryLink> link = registry.map(each -> each.link(kind, agent, all));
            ProcessPart part = kind == Member.Kind.SERVER
                    ? server(i, at.client(), entrances, link, calls)
                    : proxy.isPresent()
                            ? proxy.get().part(i - servers.size(), at, servers)
                            : balancer(i - servers.size(), at.client(), servers, link);
            // A container of the scenario gets its own limit once it is warm.
            Member.Limits own = kind == Member.Kind.SERVER && isInContainers() ? limits.anyProcessors() : limits;
            members.add(new Member(names.get(i), kind, part, at, own, agent.map(Member::name)));
        }
        load.ifPresent(clients -> members.add(new Member(
                loadName(), Member.Kind.LOAD, clients.part(entrances), all.get(first + members.size()), limits)));
        return members;
    }

    private ServerPart server(
            int number, Address at, List<Address> balancers, Optional<RegistryLink> link, CallPlans calls) {
        ServersSpec servers = spec.servers();
        ServerSpec server = specs.get(number);
        boolean idle = policy().hears().contains(Hears.IDLENESS);
        return new ServerPart(
                spec.name(),
                number,
                at,
                server.cores(),
                server.speed(),
                servers.queue(),
                servers.discipline(),
                manner,
                PacePlans.of(server.changes()),
                Quantiles.of(spec.work()),
                servers.admission().map(rule -> options(rule, AdmissionOptions.class, "admission")),
                spec.balancer().signals().loadWindowNanos(),
                idle ? balancers : List.of(),
                HttpLimits.DEFAULT,
                seedOf("server", number),
                link,
                calls.of(spec, number, specs.size()));
    }

    private BalancerPart balancer(int number, Address at, List<ProcessAddress> servers, Optional<RegistryLink> link) {
        BalancerSpec balancer = spec.balancer();
        return new BalancerPart(
                spec.name(),
                number,
                balancer.count(),
                zones.ofBalancers().get(number),
                zones.ofBalancers(),
                at,
                policy().provider().name(),
                Plans.json().valueToTree(policy().options()),
                places(number, servers),
                caller(),
                health(),
                board(),
                probes(balancer.signals().probes()),
                HttpLimits.DEFAULT,
                seedOf("balancer", number),
                link,
                spec.servers().priorities(),
                measure.startsRunning());
    }

    /** Returns a seed that no other process of the trial has. */
    private long seedOf(String role, int number) {
        return new RandomStreams(seed)
                .stream("service/" + spec.streamName() + "/live-" + role + "/" + number)
                        .nextLong();
    }

    private List<ServerPlace> places(int balancer, List<ProcessAddress> servers) {
        Delays within = spec.balancer().latency().map(Quantiles::of).orElse(Delays.NONE);
        Delays between = spec.balancer().betweenZones().map(Quantiles::of).orElse(within);
        List<ServerPlace> places = new ArrayList<>();
        for (int i = 0; i < serverNames().size(); i++) {
            ServerSpec server = specs.get(i);
            boolean crosses = zones.ofServer(i) != zones.ofBalancers().get(balancer);
            places.add(new ServerPlace(
                    "s" + (i + 1),
                    servers.get(i).client(),
                    server.weight(),
                    zones.ofServer(i),
                    server.speed(),
                    crosses ? between : within));
        }
        return places;
    }

    /**
     * How often balancers poll the load of servers, if their policy reads it. What a simulated balancer knows without delay is polled at the
     * shortest interval.
     */
    private Optional<BoardPlan> board() {
        InformationSpec information = policy().sees(spec.balancer().signals().information());
        boolean knows = spec.balancer().count() == 1
                && information.refreshNanos().isEmpty()
                && !policy().hears().contains(Hears.WORK);
        return !knows
                ? Optional.of(new BoardPlan(
                        Math.max(
                                BoardPlan.LEAST_NANOS,
                                information.refreshNanos().orElse(BoardPlan.CURRENT.refreshNanos())),
                        information.apart(),
                        seedOf("board", 0)))
                : Optional.empty();
    }

    /** A sentence if its policy has to do with less than the current load of servers, which it knows in a simulation. */
    Optional<String> warning() {
        return proxy.isPresent() ? Optional.empty() : LoadStandIns.warning(spec, board().isPresent());
    }

    private static ProbePlan probes(ProbeSpec probes) {
        return new ProbePlan(probes.latency().map(Quantiles::of), probes.loss(), probes.costNanos());
    }

    private PolicySpec<?> policy() {
        return spec.balancer().policies().getFirst();
    }

    private Optional<CallerOptions> caller() {
        return spec.caller().map(caller -> options(caller, CallerOptions.class, "caller"));
    }

    private Optional<HealthOptions> health() {
        return spec.balancer().health().map(health -> options(health, HealthOptions.class, "health"));
    }

    private <T> T options(Object factory, Class<T> type, String what) {
        if (!type.isInstance(factory)) {
            throw new InputException("live runs do not support this " + what + " of " + spec.name());
        }
        return type.cast(factory);
    }

    String name() {
        return spec.name();
    }

    /** The real proxy that takes the place of its balancers, if there is one. */
    Optional<ProxyMembers> proxy() {
        return proxy;
    }

    /**
     * The faults of its servers, which are those of a simulated trial with the same seed.
     *
     * @param prefix of its servers' names in the record
     */
    ServerFaults faults(RandomStreams streams, String prefix) {
        return new ServerFaults(spec, prefix, measure.durationNanos(), streams::stream);
    }

    /** The condition of each server after the faults that begin at time 0. */
    private List<Condition> initialConditions() {
        List<Condition> conditions =
                new ArrayList<>(Collections.nCopies(serverNames().size(), Condition.WELL));
        faults(new RandomStreams(seed), "").start(new Simulation(seed), changed -> changed.forEach(conditions::set));
        return conditions;
    }

    /** The part of the run plan that describes its registry, if it has one. */
    Optional<RunPlan.Registry> registry() {
        return registry.map(each -> {
            List<Condition> initial = initialConditions();
            return new RunPlan.Registry(
                    each.system(),
                    IntStream.range(0, initial.size())
                            .filter(server -> !initial.get(server).down()
                                    && !initial.get(server).drained())
                            .boxed()
                            .toList());
        });
    }

    /** Measures the lists of its balancers, if it has a registry. */
    Optional<TrialData.Lists> lists(RunResults collected, Window window) {
        return registry.map(each -> {
            ListReplay replay = new ListReplay(
                    window,
                    collected.startNanos(),
                    initialConditions(),
                    balancerNames().size());
            replay.add(collected.events(), collected.actions(), serverNames(), balancerNames());
            collected.unserved().forEach(replay::add);
            return replay.measure(spec.name());
        });
    }

    /** Describes its traffic if that never came or stopped. */
    Optional<Miss> missing(RunResults collected) {
        return load.map(clients -> clients.requests(collected.results().get(loadName())))
                .flatMap(requests -> Completeness.ofTraffic(
                        spec.name(),
                        spec.traffic().orElseThrow().clients(),
                        requests.size(),
                        requests.stream()
                                .filter(request -> request.endedNanos() == Long.MAX_VALUE)
                                .mapToLong(TrialData.Request::arrivedNanos),
                        measure.durationNanos()));
    }

    TrialData.Served served(RunResults collected, ClientReports reports) {
        List<TrialData.Server> servers = new ArrayList<>();
        for (int i = 0; i < serverNames().size(); i++) {
            servers.add(new TrialData.Server(serverNames().get(i), specs.get(i).cores()));
        }
        List<TrialData.Request> direct = load.map(
                        clients -> clients.requests(collected.results().get(loadName())))
                .orElse(List.of());
        List<TrialData.Request> called = reports.to(spec.name());
        return new TrialData.Served(
                spec.name(),
                Stream.concat(direct.stream(), called.stream())
                        .map(request -> request.stoppedAt(collected.watchedNanos()))
                        .toList(),
                servers,
                balancerNames(),
                load.map(clients -> clients.offered(direct)).orElse(0L) + called.size(),
                spec.traffic().map(TrafficSpec::clients).orElse(0),
                spec.servers().containers().map(ContainerServers::workload),
                reports.of(spec),
                new Disturbances(spec, measure.durationNanos())::passing);
    }
}
