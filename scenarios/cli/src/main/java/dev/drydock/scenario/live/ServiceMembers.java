package dev.drydock.scenario.live;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.live.conduct.Member;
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
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.balancer.Zones;
import dev.drydock.sim.service.fault.ServerFaults;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.InformationSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ProbeSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A balanced service as processes: its servers, its balancers, and its load generator. */
final class ServiceMembers {

    private final ServiceSpec spec;
    private final ServiceLoad load;
    private final long seed;
    private final Member.Limits limits;
    private final ServerPart.Manner manner;
    private final Zones zones;
    private final MeasureSpec measure;

    ServiceMembers(ServiceSpec spec, MeasureSpec measure, long seed, LiveTrials.LiveOptions options) {
        this.spec = spec;
        this.measure = measure;
        this.seed = seed;
        this.limits = options.limits();
        this.manner = options.manner();
        this.zones = new Zones(spec);
        require();
        this.load = new ServiceLoad(spec, measure, seed);
    }

    private void require() {
        if (spec.fanOut().isPresent() || !spec.calls().equals(CallsSpec.NONE)) {
            throw new InputException(
                    "live runs do not support requests to several servers or to other services: remove fanOut and"
                            + " calls from " + spec.name());
        }
        if (spec.servers().containers().isPresent()
                || spec.balancer().discovery().isPresent()) {
            throw new InputException(
                    "live runs need a fixed list of servers: remove containers and discovery from " + spec.name());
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

    /** Number of processes: servers, balancers, and a load generator. */
    int processes() {
        return serverNames().size() + balancerNames().size() + 1;
    }

    private List<String> serverNames() {
        return IntStream.rangeClosed(1, spec.servers().servers().size())
                .mapToObj(i -> spec.name() + "-s" + i)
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

    /** The processes of the service at these addresses. */
    List<Member> at(List<ProcessAddress> addresses) {
        List<Member> members = new ArrayList<>();
        List<ProcessAddress> servers = addresses.subList(0, serverNames().size());
        List<ProcessAddress> balancers = addresses.subList(servers.size(), addresses.size() - 1);
        List<Address> entrances = balancers.stream().map(ProcessAddress::client).toList();
        for (int i = 0; i < servers.size(); i++) {
            ProcessAddress at = servers.get(i);
            ServerPart part = server(i, at.client(), entrances);
            members.add(new Member(serverNames().get(i), Member.Kind.SERVER, part, at, limits));
        }
        for (int i = 0; i < balancers.size(); i++) {
            ProcessAddress at = balancers.get(i);
            BalancerPart part = balancer(i, at.client(), servers);
            members.add(new Member(balancerNames().get(i), Member.Kind.BALANCER, part, at, limits));
        }
        members.add(new Member(loadName(), Member.Kind.LOAD, load.part(entrances), addresses.getLast(), limits));
        return members;
    }

    private ServerPart server(int number, Address at, List<Address> balancers) {
        ServersSpec servers = spec.servers();
        ServerSpec server = servers.servers().get(number);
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
                RandomStream.mix(seed + number));
    }

    private BalancerPart balancer(int number, Address at, List<ProcessAddress> servers) {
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
                spec.caller().map(caller -> options(caller, CallerOptions.class, "caller")),
                balancer.health().map(health -> options(health, HealthOptions.class, "health")),
                board(),
                probes(balancer.signals().probes()),
                HttpLimits.DEFAULT,
                RandomStream.mix(seed - number));
    }

    private List<ServerPlace> places(int balancer, List<ProcessAddress> servers) {
        Delays within = spec.balancer().latency().map(Quantiles::of).orElse(Delays.NONE);
        Delays between = spec.balancer().betweenZones().map(Quantiles::of).orElse(within);
        List<ServerPlace> places = new ArrayList<>();
        for (int i = 0; i < serverNames().size(); i++) {
            ServerSpec server = spec.servers().servers().get(i);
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
                        information.apart()))
                : Optional.empty();
    }

    private static ProbePlan probes(ProbeSpec probes) {
        return new ProbePlan(probes.latency().map(Quantiles::of), probes.loss(), probes.costNanos());
    }

    private PolicySpec<?> policy() {
        return spec.balancer().policies().getFirst();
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

    /** The faults of its servers, which are those of a simulated trial with the same seed. */
    ServerFaults faults(RandomStreams streams) {
        return new ServerFaults(spec, "", measure.durationNanos(), streams::stream);
    }

    TrialData.Served served(RunResults collected) {
        List<TrialData.Server> servers = new ArrayList<>();
        for (int i = 0; i < serverNames().size(); i++) {
            servers.add(new TrialData.Server(
                    serverNames().get(i), spec.servers().servers().get(i).cores()));
        }
        List<TrialData.Request> requests = load.requests(collected.results().get(loadName()));
        return new TrialData.Served(spec.name(), requests, servers, balancerNames(), load.offered(requests));
    }
}
