package dev.drydock.sim.service.load;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.Zipf;
import dev.drydock.sim.service.server.CpuSupply;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.KeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** Computes the capacity of one service from its cores, the time for which a request holds one, and how requests are shared out. */
final class Capacities {
    /** The partitions of more keys than this are not looked up. */
    private static final int MOST_KEYS = 10_000;

    private final ServiceSpec service;
    private final Disturbances disturbances;
    /** Those that serve in the long run; for containers, one representative for each. */
    private final List<Server> servers = new ArrayList<>();

    private final double work;
    /** Lower bound of the mean time for which a request waits for its calls. */
    private final double callNanos;
    /** Null unless a trial has shown where its containers run. */
    private final CpuSupply.Room room;

    private record Server(int number, int cores, double speed, double weight) {}

    /** @param callees those of all services that it calls, by name */
    Capacities(ServiceSpec service, Map<String, Capacities> callees, long end, TrialFindings findings) {
        this.service = service;
        this.disturbances = new Disturbances(service, end);
        this.room = findings.room(service).orElse(null);
        this.work = service.work().mean();
        DoubleStream calls = service.calls().toServices().stream()
                .mapToDouble(call -> call.needed() < call.count()
                        ? 0
                        : callees.get(call.service()).answerNanos());
        this.callNanos = service.calls().callOrder() == CallsSpec.Order.IN_TURN
                ? calls.sum()
                : calls.max().orElse(0);
        Optional<List<Double>> left = disturbances.settle() ? findings.speeds(service) : Optional.empty();
        double machine = ceiling().map(ContainerServers.Ceiling::speed).orElse(1.0);
        List<ServerSpec> specs = service.servers().servers();
        for (int i = 0; i < specs.size(); i++) {
            ServerSpec spec = specs.get(i);
            double speed = left.isPresent() ? left.get().get(i) : spec.speed();
            if (speed > 0) {
                servers.add(new Server(i, spec.cores(), speed * machine, spec.weight()));
            }
        }
    }

    /** Returns true if a core waits for the answers of calls. */
    static boolean holds(ServiceSpec service) {
        return service.calls().holdsCore() || service.broker().isPresent();
    }

    /** Returns the number of requests that one pool carries at a time. */
    static double slots(ConnectionSpec connections) {
        return (double) connections.poolSize() * connections.streamsEach();
    }

    Optional<ContainerServers.Ceiling> ceiling() {
        return service.servers().containers().flatMap(ContainerServers::ceiling);
    }

    /** Returns a lower bound of the mean time for which a caller waits. A publisher waits only for the broker. */
    private double answerNanos() {
        return service.queue().isPresent() || !isKnown() ? 0 : legNanos();
    }

    private double legNanos() {
        double fastest = servers.stream().mapToDouble(Server::speed).max().orElse(Double.POSITIVE_INFINITY);
        return work / fastest + callNanos + roundTripNanos();
    }

    private double roundTripNanos() {
        return 2 * service.balancer().latency().map(Distribution::mean).orElse(0.0);
    }

    /** Returns false if requests may take less work than they are said to, or servers may become faster. */
    private boolean isKnown() {
        return service.isConsumed()
                && Double.isFinite(work + callNanos)
                && !disturbances.swallow()
                && service.traffic().filter(TrafficSpec::containsWork).isEmpty()
                && service.fanOut()
                        .filter(each -> each.cancel() || each.needed() < each.count())
                        .isEmpty()
                && (service.servers().containers().isEmpty() || ceiling().isPresent())
                && service.servers().servers().stream()
                        .map(ServerSpec::changes)
                        .allMatch(changes ->
                                changes.drift().isEmpty() && changes.noise().isEmpty());
    }

    /** Returns true if nothing but the work of requests takes up its servers, and all of them can be used. */
    private boolean isPlain() {
        BalancerSpec balancer = service.balancer();
        return usesAllServers()
                && disturbances.onlySlowServers()
                && service.contents().poison().isEmpty()
                && !(holds(service) && !service.calls().calls().isEmpty())
                && !(balancer.latency().isPresent()
                        && service.broker()
                                .filter(broker -> broker.window() > 1)
                                .isPresent())
                && !balancer.policy().hears().contains(Policy.Hears.PROBES)
                && service.servers().servers().stream()
                        .allMatch(server -> server.changes().equals(SpeedChanges.NONE));
    }

    private boolean usesAllServers() {
        BalancerSpec balancer = service.balancer();
        return service.servers().containers().isEmpty()
                && service.servers().priorities().levels().isEmpty()
                && balancer.health().isEmpty()
                && balancer.discovery().isEmpty()
                && balancer.connections().isEmpty()
                && !balancer.slots().limits();
    }

    /** Returns its capacity for these requests. */
    Capacity of(List<Flow> flows) {
        if (!isKnown()) {
            return Capacity.UNKNOWN;
        }
        int replicas = ceiling().map(ContainerServers.Ceiling::replicas).orElse(1);
        long cores = replicas * servers.stream().mapToLong(Server::cores).sum();
        if (cores == 0) {
            return new Capacity(0, true, "no " + (service.queue().isPresent() ? "consumer" : "server") + " is left");
        }
        Capacity capacity =
                new Capacity(replicas * servers.stream().mapToDouble(this::rate).sum(), isPlain(), describe(cores));
        if (ceiling().isPresent()) {
            capacity = byProcessors(capacity, ceiling().get(), flows);
        }
        if (service.broker().isPresent()) {
            return byBroker(byWindow(capacity, replicas), (int) Math.min(cores, Integer.MAX_VALUE), flows);
        }
        return service.balancer().slots().limits()
                ? byMaxconn(capacity, replicas)
                : byReach(byConnections(byFixedShares(capacity), replicas));
    }

    private Capacity byMaxconn(Capacity all, int replicas) {
        BalancerSpec balancer = service.balancer();
        double slots = (double) balancer.count()
                * replicas
                * servers.size()
                * balancer.slots().maxconn().orElseThrow();
        return bySlots(all, slots, "balancer.maxconn allows ");
    }

    private Capacity bySlots(Capacity all, double slots, String what) {
        return all.orLower(
                slots * 1e9 / legNanos() / service.legs(),
                what + CountText.grouped((long) slots, "request") + " at a time, for " + LoadWords.time(legNanos())
                        + " each" + (service.calls().toGroup() ? " without the wait for the group" : ""));
    }

    private double perCore() {
        return servers.getFirst().speed() * 1e9 / work / service.legs();
    }

    /** Returns a lower bound of the cores of machines that this rate needs; 0 if the servers are not containers. */
    double coresFor(double perSecond) {
        return isKnown() && ceiling().isPresent() && !servers.isEmpty() ? perSecond / perCore() : 0;
    }

    /** Only the work of a request needs a processor, and not its wait for calls. */
    private Capacity byProcessors(Capacity byThreads, ContainerServers.Ceiling most, List<Flow> flows) {
        double perCore = perCore();
        double needed = coresFor(flows.stream().mapToDouble(Flow::perSecond).sum());
        String needs = "it needs " + LoadWords.cores(needed) + ", and ";
        Capacity all = byCores(
                byThreads,
                most.cpus(),
                perCore,
                needs + "cpuLimit gives its " + CountText.grouped(most.replicas(), "replica") + " %s");
        all = byCores(all, most.machineCpus(), perCore, needs + "its machines have %s");
        return room == null
                ? all
                : byCores(
                        all,
                        room.cores(),
                        perCore,
                        needs
                                + (room.neighbour().isEmpty()
                                        ? "gets %s on the machines where it runs"
                                        : "gets %s beside " + room.neighbour()));
    }

    private static Capacity byCores(Capacity all, double cores, double perCore, String why) {
        return Double.isInfinite(cores)
                ? all
                : all.orLower(cores * perCore, why.replace("%s", LoadWords.number(cores)));
    }

    private double rate(Server server) {
        return server.cores() * 1e9 / heldNanos(server) / service.legs();
    }

    private double heldNanos(Server server) {
        return work / server.speed() + (holds(service) ? callNanos : 0);
    }

    private String describe(long cores) {
        List<String> parts = new ArrayList<>();
        boolean waits = holds(service) && callNanos > 0;
        String worker = service.broker().isPresent() ? "consumer" : ceiling().isPresent() ? "thread" : "core";
        ceiling()
                .ifPresent(most -> parts.add("with " + CountText.grouped(most.replicas(), "replica")
                        + (waits
                                ? ""
                                : " of " + CountText.grouped(servers.getFirst().cores(), worker))));
        if (disturbances.settle()
                && servers.size() < service.servers().servers().size()) {
            parts.add("with "
                    + (service.queue().isPresent()
                            ? CountText.grouped(cores, "consumer")
                            : CountText.grouped(servers.size(), "server"))
                    + " left");
        }
        if (waits) {
            parts.add(CountText.grouped(cores, worker) + ", held for "
                    + LoadWords.time(
                            servers.stream().mapToDouble(this::heldNanos).min().orElseThrow())
                    + " at a time, including the wait for "
                    + service.calls().toServices().stream()
                            .map(CallSpec::service)
                            .distinct()
                            .collect(Collectors.joining(" and ")));
        }
        if (holds(service) && service.calls().toGroup()) {
            parts.add("even without the wait for the group");
        }
        return String.join("; ", parts);
    }

    /** If shares do not follow the load, the limit is the server that is weakest for its share. */
    private Capacity byFixedShares(Capacity all) {
        boolean asksAll = service.fanOut()
                .filter(each -> each.spread() == FanOutSpec.Spread.DISTINCT && each.count() == servers.size())
                .isPresent();
        boolean weighted = !asksAll && service.balancer().policy().weights() != Policy.Weights.IGNORED;
        if (!(asksAll || service.balancer().policy().provider().hasFixedShares())
                || !usesAllServers()
                || servers.size() < service.servers().servers().size()
                || (weighted && service.fanOut().isPresent())) {
            return all;
        }
        double sum = weighted ? servers.stream().mapToDouble(Server::weight).sum() : servers.size();
        Server weakest = servers.getFirst();
        for (Server server : servers) {
            if (rate(server) / (weighted ? server.weight() : 1) < rate(weakest) / (weighted ? weakest.weight() : 1)) {
                weakest = server;
            }
        }
        double share = (weighted ? weakest.weight() : 1) / sum;
        Capacity lower = all.orLower(
                rate(weakest) / share,
                ServerSpec.name(weakest.number()) + " gets " + LoadWords.percent(share) + " of the "
                        + (service.legs() > 1 ? "work" : "requests"));
        if (lower.equals(all) || service.fanOut().isPresent()) {
            return lower;
        }
        List<Capacity.Part> parts = new ArrayList<>();
        for (Server server : servers) {
            parts.add(
                    server.equals(weakest) ? 0 : parts.size(),
                    new Capacity.Part(
                            ServerSpec.name(server.number()), (weighted ? server.weight() : 1) / sum, rate(server)));
        }
        return new Capacity(lower.perSecond(), lower.exact(), lower.limit(), parts);
    }

    private Capacity byConnections(Capacity all, int replicas) {
        BalancerSpec balancer = service.balancer();
        ConnectionSpec connections = balancer.connections().orElse(null);
        if (connections == null || slots(connections) >= Integer.MAX_VALUE) {
            return all;
        }
        long pools = (long) balancer.count()
                * (connections.choosesPerConnection(balancer.policy()) ? 1 : (long) replicas * servers.size());
        return bySlots(all, pools * slots(connections), "its connections carry ");
    }

    /** Clients that stay with their servers reach no more of them than they have connections. */
    private Capacity byReach(Capacity all) {
        BalancerSpec balancer = service.balancer();
        ConnectionSpec connections = balancer.connections().orElse(null);
        boolean stay = connections == null
                ? balancer.policy().provider().isSticky()
                : connections.choosesPerConnection(balancer.policy())
                        && connections.maxAgeNanos().isEmpty()
                        && connections.maxRequests().isEmpty();
        if (!stay || balancer.health().isPresent() || service.fanOut().isPresent()) {
            return all;
        }
        long reached = (long) balancer.count() * (connections == null ? 1 : connections.poolSize());
        return all.orLower(
                reached * servers.stream().mapToDouble(this::rate).max().orElseThrow(),
                "its clients stay with " + CountText.grouped(reached, "server")
                        + (connections != null && connections.sharesProxy(balancer.policy())
                                ? ", because the policy chooses once for each connection; with connections.mode: http-proxy it chooses for each request"
                                : ""));
    }

    /** A message takes up its place in the window until its acknowledgement is back at the broker. */
    private Capacity byWindow(Capacity all, int replicas) {
        int window = service.broker().orElseThrow().window();
        return window == Integer.MAX_VALUE
                ? all
                : all.orLower(
                        1e9
                                * replicas
                                * window
                                * servers.stream()
                                        .mapToDouble(server -> server.cores() / (heldNanos(server) + roundTripNanos()))
                                        .sum(),
                        "a prefetch of " + window + ", with a round trip of " + LoadWords.time(roundTripNanos()));
    }

    /** A broker that ties messages to consumers is limited by the consumer that gets most. */
    private Capacity byBroker(Capacity all, int consumers, List<Flow> flows) {
        BrokerSpec broker = service.broker().orElseThrow();
        boolean keyed = broker.hashesKeys() && flows.stream().anyMatch(Flow::keyed);
        double share = keyed ? 1.0 / Math.min(consumers, broker.allPartitions()) : broker.busiestShare(consumers);
        if (share == 0) {
            return all;
        }
        double hottest = keyed ? hottestPartition(broker, flows) : 0;
        boolean hot = hottest > share;
        share = Math.max(share, hottest);
        double fastest = servers.stream().mapToDouble(this::heldNanos).min().orElseThrow();
        double slowest = servers.stream().mapToDouble(this::heldNanos).max().orElseThrow();
        boolean even = !keyed && share * consumers < 1 + 1e-9;
        String consumer = even && slowest > fastest ? "the slowest consumer gets " : "one consumer gets ";
        String where = hot || broker.partitions() == 0
                ? ""
                : " from " + CountText.grouped(broker.allPartitions(), "partition");
        Capacity limited = all.orLower(
                1e9 / (even ? slowest : fastest) / share,
                (hot ? "one partition gets " : consumer) + LoadWords.percent(share) + " of the messages" + where);
        return keyed || (!even && slowest > fastest) ? limited.atMost() : limited;
    }

    /** Returns the share of all messages that the most popular partition gets from the queue's own publishers; 0 if it is not known. */
    private double hottestPartition(BrokerSpec broker, List<Flow> flows) {
        KeySpec keys = service.traffic().flatMap(TrafficSpec::keys).orElse(null);
        double[] byRank = new double[0];
        if (keys instanceof KeySpec.Uniform uniform && uniform.count() <= MOST_KEYS) {
            byRank = new Zipf(uniform.count(), 0).shares();
        } else if (keys instanceof KeySpec.Zipf zipf && zipf.count() <= MOST_KEYS) {
            byRank = new Zipf(zipf.count(), zipf.exponent()).shares();
        }
        double own = flows.stream()
                .filter(flow -> flow.from().isEmpty())
                .mapToDouble(Flow::perSecond)
                .sum();
        return own == 0
                ? 0
                : broker.hottestPartition(byRank, service.contents().keyNames())
                        * own
                        / flows.stream().mapToDouble(Flow::perSecond).sum();
    }
}
