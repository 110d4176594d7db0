package dev.drydock.sim.service;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.call.CalledGroup;
import dev.drydock.sim.service.call.Calls;
import dev.drydock.sim.service.cause.GroupRules;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.measure.InProgress;
import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.Consumers;
import dev.drydock.sim.service.queue.DeadLetters;
import dev.drydock.sim.service.queue.Handovers;
import dev.drydock.sim.service.queue.Journeys;
import dev.drydock.sim.service.queue.MessageTrace;
import dev.drydock.sim.service.queue.Outages;
import dev.drydock.sim.service.queue.QueueLaws;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.WatchedConsumers;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestTarget;
import dev.drydock.sim.trace.Tracing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/** A queue, or a service whose servers pull its requests from a broker. */
final class QueuedService extends Service implements InProgress {
    /** A queue shares the backlog of another to which at least one in this many of its messages go. */
    private static final int NOTICEABLE = 100;

    /** The time for which it holds messages back on purpose; 0 if it does not. */
    final long delay;

    private final BrokerSpec settings;
    private final QueueParts parts;
    private final Broker broker;
    private final Consumers consumers;
    private final Outages outages;
    private final boolean consumed;
    private final boolean awaited;
    /** Null if all servers exist from the start. */
    private final ServerPool pool;

    private final MessageRoutes routes;
    private final Handovers handovers;
    /** Null unless messages are followed to or from other queues. */
    private final Journeys journeys;
    /** Whether its messages are meant to be handled, and no other queue answers for them all. */
    private final boolean answers;
    /** Itself, and the queues from which dead letters can reach it. */
    private List<Service> sources = List.of();
    /** Null if dead letters are discarded. */
    private DeadLetters deadLetters;
    /** Whether the load ended during a fault, with enough consumers left: a backlog that grows then is no overload. */
    private boolean interrupted;
    /** The number of messages that waited for a delivery when the load ended. */
    private long waitingAtEnd;

    /**
     * Creates the parts of a queue.
     *
     * @param awaited whether any publisher waits for an answer
     */
    QueuedService(
            Simulation simulation,
            ServiceSpec spec,
            Window window,
            boolean awaited,
            MessageRoutes routes,
            Handovers handovers) {
        super(simulation, spec, window);
        this.settings = spec.broker().orElseThrow();
        this.parts = QueueParts.of(simulation, spec, window, servers, stats, awaited);
        this.broker = Brokers.of(settings).broker(parts);
        this.consumers = new Consumers(parts, broker);
        this.outages = new Outages(parts, window.endNanos());
        this.consumed = spec.isConsumed();
        this.pool = spec.servers().containers().isPresent()
                ? new ServerPool(simulation, spec.servers().servers().getFirst(), servers, ServerPool.Users.NONE)
                : null;
        this.awaited = awaited;
        this.routes = routes;
        this.handovers = handovers;
        this.delay = routes.delayNanos(spec);
        this.journeys = routes.isOnARoute(spec) ? new Journeys(parts, window, routes, handovers) : null;
        this.answers = consumed
                || spec.traffic().isPresent()
                || (awaited && !routes.next(spec).isEmpty());
        parts.ledger().causes().explainedBy(this::rules);
        servers.observer(consumers);
        spec.queue().ifPresent(queue -> stats.countsMessages());
        if (spec.contents().backlog() > 0) {
            parts.ledger().stats().beginsBehind();
        }
    }

    @Override
    RequestTarget entry() {
        return broker;
    }

    @Override
    ServerPool pool() {
        return pool;
    }

    PulledQueue pulled() {
        return new PulledQueue(parts, broker, consumers);
    }

    @Override
    void connect(Function<String, Service> named, CalledGroup group) {
        super.connect(named, group);
        for (Service callee : ServiceEnding.needed(this, named)) {
            parts.ledger()
                    .causes()
                    .failedCalls()
                    .needs(callee.spec.name(), callee.pool() != null, () -> ServiceEnding.isDown(callee));
        }
        sources = routes.deadLetterSources(spec).stream()
                .map(source -> named.apply(source.name()))
                .toList();
        if (!spec.deadLetterTargets().isEmpty() || routes.retries(spec).isPresent()) {
            deadLetters = new DeadLetters(
                    spec,
                    routes,
                    name -> asTarget(named.apply(name)),
                    handovers,
                    simulation.stream("service/" + spec.streamName() + "/dead-letters"));
            parts.ledger().forwardDeadLetters(deadLetters);
        }
    }

    private static DeadLetters.Target asTarget(Service service) {
        return new DeadLetters.Target(
                service.spec, service.entry(), service instanceof QueuedService queue ? queue.journeys : null);
    }

    @Override
    ServiceStats reported() {
        return journeys == null ? stats : journeys.stats();
    }

    @Override
    boolean dependsOn(Service other) {
        return answers
                && other instanceof QueuedService queue
                && queue.journeys != null
                && NOTICEABLE * queue.journeys.visitsFrom(spec.name())
                        > reported().begun();
    }

    /** Returns when the latest message has waited out the {@link #delay}; 0 if there was none. */
    long lastDue() {
        return journeys.latestArrival() < 0 ? 0 : journeys.latestArrival() + delay;
    }

    /** Notes that the trial is over, and until when its messages are known not to have been handled. */
    void over(long until) {
        if (journeys != null) {
            journeys.over(until);
        }
    }

    @Override
    long sentTo(Service other) {
        return super.sentTo(other) + (deadLetters == null ? 0 : deadLetters.sentTo(other.spec.name()));
    }

    @Override
    void start() {
        if (consumed) {
            servers.start(new KnownServers(0));
        }
        outages.start(simulation, broker);
    }

    @Override
    void watch(ServiceWitness witness, int number) {
        PolicySpec<?> policy = spec.balancer().policy();
        witness.service(
                number,
                new ServiceWitness.Described(
                        spec.name(),
                        0,
                        policy.provider().name(),
                        policy.provider().summary()));
        QueueWitness ofQueue = witness.queue(number);
        if (ofQueue != null) {
            servers.observer(WatchedConsumers.of(parts, consumers, ofQueue));
        }
    }

    @Override
    void trace(Tracing tracing) {
        MessageTrace.start(parts, tracing);
    }

    @Override
    InProgress inProgress() {
        return this;
    }

    @Override
    public LongStream arrivals() {
        return broker.open();
    }

    @Override
    public String notConserved(long expected) {
        long open = broker.laws().open();
        return open == expected ? null : expected + " messages should be under way, " + open + " are";
    }

    /** Takes stock when the trial is over. */
    @Override
    void close(long now) {
        consumers.close();
        broker.close(now);
    }

    QueueLaws laws() {
        return broker.laws();
    }

    @Override
    void measure(String prefix, Map<String, Double> measures) {
        if (consumed) {
            super.measure(prefix, measures);
            busy().ifPresent(share -> measures.put(prefix + QueueMeasures.BUSY, share));
        } else {
            Map<String, Double> all = new TreeMap<>();
            reported().measure(prefix, all);
            // A queue of dead letters is meant to keep them.
            all.keySet().removeIf(name -> !answers && !name.equals(prefix + Measures.ARRIVALS));
            measures.putAll(all);
        }
        if (hasMeasures()) {
            parts.ledger().stats().measure(prefix, isDisturbed(), measures);
            if (journeys != null && answers) {
                journeys.measure(prefix, awaited, measures);
            }
        }
    }

    /** Returns the share of their time in which consumers had a message in the handler. */
    private OptionalDouble busy() {
        return parts.ledger().stats().busyShare(simulation.now());
    }

    @Override
    void markWarmup() {
        super.markWarmup();
        reported().markWarmup(simulation.now());
    }

    @Override
    void markEnd() {
        super.markEnd();
        reported().markEnd(simulation.now());
        waitingAtEnd = parts.ledger().stats().length();
        double capacity = servers.all().stream()
                .filter(SimServer::isInService)
                .mapToDouble(server -> server.rate() * server.spec().cores())
                .sum();
        interrupted = (broker.isDown()
                        || parts.ledger().stats().hasPause()
                        || !servers.all().stream().allMatch(SimServer::isInService))
                && stats.begun() * spec.work().mean() < capacity * simulation.now();
    }

    /** Messages that are never handled stay in the queue, so they count. Dead letters are meant to stay, and delays to be waited out. */
    @Override
    boolean backlogGrows(List<FaultBand> passing) {
        if (!consumed) {
            return spec.traffic().isPresent() && !routes.isDelayQueue(spec) && stats.backlogGrows(true);
        }
        return stats.backlogGrows(false)
                && (delay == 0 || waitingAtEnd > Math.sqrt((double) stats.begun()))
                && !stats.isExplainedBy(passing)
                && !isBounded()
                && !(interrupted && stats.over() == stats.begun());
    }

    @Override
    boolean sheds(double excess) {
        return isBounded() || (excess == 0 && settings.limitsBacklog()) || failsLately(excess);
    }

    /** The model knows how brokers share out messages. */
    @Override
    boolean spreads(double perSecond) {
        return true;
    }

    @Override
    boolean repeatsRequests() {
        return parts.ledger().stats().redeliversLately();
    }

    /** Returns true if a limit on its length or on the age of its messages has acted, so that it does not grow for ever. */
    private boolean isBounded() {
        return settings.limitsDeliveries() && parts.ledger().stats().isLimited();
    }

    /** Without messages, zeros would meet every bound. But an empty queue of dead letters is a result if its source had messages. */
    private boolean hasMeasures() {
        return sources.stream().anyMatch(source -> source.stats.begun() > 0);
    }

    @Override
    boolean keepsAll() {
        return !consumed && spec.traffic().isEmpty() && !settings.expires();
    }

    private boolean isDisturbed() {
        QueueSpec.Contents contents = parts.contents();
        return consumed
                && (pool != null
                        || contents.backlog() > 0
                        || !contents.outages().isEmpty()
                        || !spec.servers().faults().isEmpty());
    }

    @Override
    void censored(String prefix, boolean overloaded, Map<String, Double> times) {
        if (hasMeasures()) {
            parts.ledger().stats().censored(prefix, isDisturbed(), overloaded, times);
        }
    }

    @Override
    void record(String prefix, Recording recording) {
        parts.ledger().causes().record(prefix, answers, rules(), recording);
        parts.ledger().stats().record(spec.name(), recording);
    }

    @Override
    void calls(Calls calls) {
        if (spec.calls().toGroup()) {
            calls.followGroup(parts.ledger().causes().watchGroup().ownCalls());
        }
    }

    @Override
    void watchGroup() {
        parts.ledger().causes().watchGroup();
    }

    @Override
    Optional<GroupRules> groupRules() {
        return parts.ledger().causes().group().flatMap(known -> known.ownCalls().ofGroup());
    }

    @Override
    void exposedToGroup(List<GroupRules> calls, boolean alone) {
        parts.ledger().causes().group().ifPresent(known -> known.exposedTo(calls));
    }

    @Override
    void waitsFor(OverloadedCallee callee) {
        super.waitsFor(callee);
        parts.ledger().causes().waitsFor(callee);
    }

    private QueueRules rules() {
        return broker.rules(new QueueRules.Trial(spec, parts.ledger().causes(), busy().orElse(0), servers.cpuSupply()));
    }

    @Override
    List<TimelineEvent> timeline(String prefix) {
        return consumers.timeline(prefix);
    }

    @Override
    List<ServerLoad> loads() {
        return consumed ? super.loads() : List.of();
    }

    Outages outages() {
        return outages;
    }
}
