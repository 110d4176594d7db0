package dev.drydock.sim.service.spec;

import dev.drydock.protocol.balance.CallerFactory;
import dev.drydock.sim.random.Distribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One service: servers that do the same work, and their balancers.
 *
 * @param name letters, digits, dashes and underscores; that of a queue may have dots
 * @param traffic requests from outside; empty for a service that only others call
 * @param work of a request, in time of a core of speed 1
 * @param fanOut for requests that ask several servers; one when empty
 * @param calls of a request to other services
 * @param caller timeouts, retries and the like; each request is sent once, and waited for, when empty
 * @param workPer whether retries and hedges repeat the work of the first attempt; see also {@link #legsShareWork}
 * @param streams identifies its random streams, so that a new name changes no draw; empty to use the name
 * @param queue present if it is a queue, whose policy is a broker and whose servers are consumers
 * @param proxy the real proxy that balances it, such as {@code haproxy}; it changes no trial
 * @param measured latency of the real service
 */
@RecordBuilder
@RecordBuilder.Options(emptyDefaultForOptional = true, enableGetters = false, addStaticBuilder = false)
public record ServiceSpec(
        String name,
        Optional<TrafficSpec> traffic,
        Distribution work,
        ServersSpec servers,
        BalancerSpec balancer,
        Optional<FanOutSpec> fanOut,
        CallsSpec calls,
        Optional<CallerFactory> caller,
        WorkPer workPer,
        String streams,
        Optional<QueueSpec> queue,
        Optional<String> proxy,
        Optional<MeasuredSpec> measured)
        implements ServiceSpecBuilder.With {
    private static final long MOST_CONNECTIONS = 1_000_000;

    /** @throws IllegalArgumentException with a sentence for the user */
    public ServiceSpec {
        ServiceNames.check(name, queue.isPresent());
        // While it is read from a file it is only called by its kind, and the place of the error has its name.
        String it = name.equals(queue.isPresent() ? "queue" : "service") ? "this " + name : name;
        if (traffic.isPresent() && traffic.get().load().isPresent() && !Double.isFinite(work.mean())) {
            throw new IllegalArgumentException("the load of " + it + " cannot be set: its work has no finite mean");
        }
        if (traffic.isPresent()
                && traffic.get().load().isPresent()
                && traffic.get().perSecond().isEmpty()) {
            throw new IllegalArgumentException(
                    "the load of " + it + " cannot be set: the rate of its arrivals is not known beforehand");
        }
        if (fanOut.isPresent() && traffic.isPresent() && traffic.get().containsWork()) {
            throw new IllegalArgumentException("the trace of " + it
                    + " contains the work of a request, but a request asks several servers: give the work for"
                    + " each server instead");
        }
        BrokerLimits.check(servers, balancer, fanOut.isPresent(), caller.isPresent());
        int count = servers.servers().size();
        boolean fixed = servers.containers().isEmpty();
        if (fixed
                && fanOut.isPresent()
                && fanOut.get().spread() == FanOutSpec.Spread.DISTINCT
                && fanOut.get().count() > count) {
            throw new IllegalArgumentException(
                    "a request to " + it + " cannot ask " + fanOut.get().count() + " different servers of " + count);
        }
        balancer.connections().ifPresent(connections -> requireFitting(connections, it, count, balancer, fanOut));
        if (balancer.slots().limits() && asksDifferentServers(fanOut)) {
            throw new IllegalArgumentException("a request to " + it + " cannot ask different servers, because it takes"
                    + " whichever has room: set fanOut.spread to by-policy, or remove balancer.maxconn");
        }
        if (caller.isPresent() && fanOut.map(FanOutSpec::cancel).orElse(false)) {
            throw new IllegalArgumentException(
                    "requests to " + it + " cannot have both a caller and fanOut.cancel: remove one of them");
        }
        if (calls.holdsCore() && !servers.discipline().isUninterrupted()) {
            throw new IllegalArgumentException("a core of " + it
                    + " can wait for calls only under the disciplines fifo, lifo and priority: remove"
                    + " holdsCore, or change the discipline");
        }
    }

    private static boolean asksDifferentServers(Optional<FanOutSpec> fanOut) {
        return fanOut.filter(each -> each.count() > 1 && each.spread() == FanOutSpec.Spread.DISTINCT)
                .isPresent();
    }

    private static void requireFitting(
            ConnectionSpec connections, String name, int servers, BalancerSpec balancer, Optional<FanOutSpec> fanOut) {
        // Without a policy of its own, it gets one that spreads requests.
        boolean unnamed = balancer.policies().isEmpty();
        boolean proxied = connections.mode().orElse(ConnectionSpec.Mode.TCP_PROXY) == ConnectionSpec.Mode.TCP_PROXY;
        boolean anyShared = proxied || balancer.policies().stream().anyMatch(connections::choosesPerConnection);
        if (anyShared && asksDifferentServers(fanOut)) {
            throw new IllegalArgumentException(
                    "a request to " + name + " cannot ask different servers, because it goes"
                            + " wherever its connections lead: set fanOut.spread to by-policy, or connections.mode to http-proxy");
        }
        boolean allShared =
                unnamed ? proxied : balancer.policies().stream().allMatch(connections::choosesPerConnection);
        long pools = (long) balancer.count() * (allShared ? 1 : servers);
        long kept = pools * (connections.ofGrpcClient() ? connections.poolSize() : 1);
        if (kept > MOST_CONNECTIONS) {
            throw new IllegalArgumentException(
                    "the balancers of " + name + " must keep at most " + MOST_CONNECTIONS + " connections, not " + kept
                            + ": lower balancer.count, connections.size or the number of servers");
        }
    }

    /** Returns the broker that its servers pull from; empty if its policy, or the first of several, chooses servers. */
    public Optional<BrokerSpec> broker() {
        return !balancer.policies().isEmpty() && balancer.policies().getFirst().options() instanceof BrokerSpec broker
                ? Optional.of(broker)
                : Optional.empty();
    }

    /** Returns the messages that it holds as a queue, and the outages of its broker; the defaults if it is no queue. */
    public QueueSpec.Contents contents() {
        return queue.orElse(QueueSpec.PLAIN).contents();
    }

    /** Returns false for a queue without consumers. */
    public boolean isConsumed() {
        return queue.orElse(QueueSpec.PLAIN).consumed();
    }

    /** Returns the names of the services and queues that it sends requests or dead letters to. */
    public List<String> targets() {
        return Stream.concat(calls.toServices().stream().map(CallSpec::service), deadLetterTargets().stream())
                .toList();
    }

    /** Returns the names of the services and queues that get its dead letters, its retries, and what it parks. */
    public List<String> deadLetterTargets() {
        return Stream.concat(
                        broker().flatMap(BrokerSpec::deadLetters).stream(),
                        routing().retry().stream()
                                .flatMap(retry -> Stream.concat(retry.via().stream(), retry.parkIn().stream())))
                .toList();
    }

    /** Returns its part in delayed retries; none if it is no queue. */
    public RoutingSpec routing() {
        return queue.orElse(QueueSpec.PLAIN).routing();
    }

    /** Returns its path in scenario files, such as {@code services.api}. */
    public String key() {
        return (queue.isPresent() ? "queues." : "services.") + name;
    }

    /** Returns the path of its arrivals in scenario files. */
    public String arrivalsKey() {
        return key() + (queue.isPresent() ? ".publish" : ".traffic.arrivals");
    }

    /** Returns the path of its calls in scenario files, below its {@link #key}. */
    public String callsKey() {
        return queue.isPresent() ? "consumers.calls" : "calls";
    }

    /** Returns the path of its servers in scenario files. */
    public String serversKey() {
        return key() + (queue.isPresent() ? ".consumers" : ".servers");
    }

    /** Returns the name that this service has in the names of random streams. */
    public String streamName() {
        return streams.isEmpty() ? name : streams;
    }

    /** Returns the default: separate work for each attempt, unless the traffic contains the work of each request. */
    public static WorkPer usualWorkPer(Optional<TrafficSpec> traffic) {
        return traffic.map(TrafficSpec::containsWork).orElse(false) ? WorkPer.REQUEST : WorkPer.ATTEMPT;
    }

    /** Returns a service in which a request asks one server and no other services, without a caller. */
    public static ServiceSpec of(
            String name, Optional<TrafficSpec> traffic, Distribution work, ServersSpec servers, BalancerSpec balancer) {
        return ServiceSpecBuilder.builder()
                .name(name)
                .traffic(traffic)
                .work(work)
                .servers(servers)
                .balancer(balancer)
                .calls(CallsSpec.NONE)
                .workPer(usualWorkPer(traffic))
                .streams("")
                .build();
    }

    /** Returns true if retries and hedges have their own work. */
    public boolean drawsAttempts() {
        return caller.isPresent() && workPer == WorkPer.ATTEMPT;
    }

    /**
     * Returns true if all servers that a request asks get the same work. With a caller, the service's {@code workPer} is
     * about the attempts for each of them, so that only the fan-out itself can ask for this.
     */
    public boolean legsShareWork() {
        WorkPer usual = caller.isEmpty() ? workPer : WorkPer.ATTEMPT;
        return fanOut.filter(each -> each.workPer().orElse(usual) == WorkPer.REQUEST)
                .isPresent();
    }

    /** Returns true if a request has parts: it asks several servers, or other services. */
    public boolean drawsParts() {
        return fanOut.isPresent() || !calls.calls().isEmpty();
    }

    /** Returns true if servers may have to cancel requests. */
    public boolean withdraws() {
        return caller.isPresent() || fanOut.map(FanOutSpec::cancel).orElse(false);
    }

    /**
     * Returns the work that arrives from outside as a share of the servers' capacity; empty without traffic at a known
     * rate, and for servers of unknown capacity.
     */
    public Optional<Double> offeredLoad() {
        return traffic.flatMap(TrafficSpec::perSecond)
                .filter(rate -> servers.capacity() > 0)
                .map(this::loadAt);
    }

    /** Returns the work of this many requests per second as a share of the servers' capacity. */
    public double loadAt(double perSecond) {
        return workAt(perSecond) / servers.capacity();
    }

    /** Returns how many cores of speed 1 this many requests per second keep busy. */
    public double workAt(double perSecond) {
        return perSecond * legs() * work.mean() / 1e9;
    }

    /** Returns its mean work for a request, in nanoseconds, divided by the number of calls if it makes any. */
    public double workPerCall() {
        return work.mean()
                / Math.max(1, calls.calls().stream().mapToInt(CallSpec::count).sum());
    }

    /** Returns the number of servers that a request asks. */
    public int legs() {
        return fanOut.map(FanOutSpec::count).orElse(1);
    }
}
