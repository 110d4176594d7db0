package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.ServerObserver;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.KeySource;
import dev.drydock.sim.service.traffic.RequestDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** One simulated queue whose messages and faults come from a test. Each server has one consumer, and is down until it is started. */
public final class ModelBroker implements QueueWitness {
    public final Simulation simulation;
    public final QueueParts parts;
    public final Broker broker;

    private final List<Event> events = new ArrayList<>();
    private final List<Remark> remarks = new ArrayList<>();
    /** By row. */
    private final Map<Integer, Message> messages = new HashMap<>();

    private Listener listener = (row, event) -> {};

    /** A message: its number from 1, and where it is stored. */
    public record Message(int number, int partition, long offset) {}

    /** Something that happened to a message; without a step, it was stored. */
    public record Event(long nanos, Message message, Step step, int server, String why) {}

    /** Something that happened to the broker or to a consumer. */
    public record Remark(long nanos, String text) {}

    /** Sees each event when it happens. */
    public interface Listener {
        void happened(int row, Event event);
    }

    public ModelBroker(BrokerSpec settings, int consumers, long seed) {
        this(settings, consumers, seed, Optional.empty());
    }

    ModelBroker(BrokerSpec settings, int consumers, long seed, Optional<Distribution> latency) {
        ServiceSpec spec = ServiceSpec.of(
                        "orders",
                        Optional.empty(),
                        Distribution.constant(1),
                        new ServersSpec(
                                Collections.nCopies(consumers, ServerSpec.DEFAULTS), Optional.empty(), Discipline.FIFO),
                        new BalancerSpec(List.of(Brokers.policy(settings)), 1, latency))
                .withQueue(Optional.of(QueueSpec.PLAIN));
        Window window =
                new Window(0, Duration.ofDays(1).toNanos(), Duration.ofHours(1).toNanos());
        simulation = new Simulation(seed);
        SimServers servers = new SimServers(simulation, spec);
        parts = QueueParts.of(simulation, spec, window, servers, new ServiceStats(window), false);
        broker = Brokers.of(settings).broker(parts);
        parts.ledger().watch(this);
        NoListener none = new NoListener();
        servers.observer(none);
        servers.start(none);
        IntStream.range(0, consumers).forEach(server -> fail(server, new Trouble.Crash(false)));
        servers.observer(new Consumers(parts, broker));
    }

    /** Replaces discovery, which consumers do not need, and for the consumers until all servers are down. */
    private static final class NoListener implements Discovery, ServerObserver {
        @Override
        public void opened(SimServer server) {}

        @Override
        public void cameUp(SimServer server) {}

        @Override
        public void changed(SimServer server) {}

        @Override
        public void took(SimServer server, Job job) {}

        @Override
        public void letGo(SimServer server) {}

        @Override
        public void answers(SimServer server, Job job, Ended ended) {}

        @Override
        public void subscribe(String service, int balancer, Subscriber subscriber) {}

        @Override
        public void up(String service, int server) {}

        @Override
        public void leaves(String service, int server) {}
    }

    public SimServer server(int server) {
        return parts.servers().at(server);
    }

    /** Starts a server, or ends its fault. */
    public void start(int server) {
        server(server).condition(Condition.WELL);
    }

    /** Gives a server a fault, until it is started again. */
    public void fail(int server, Trouble trouble) {
        server(server).condition(Condition.of(List.of(trouble)));
    }

    /** Begins or ends an outage of the broker. */
    public void outage(boolean begins) {
        broker.outage(this, begins);
    }

    /** Publishes a message whose key is {@code key-1} for rank 0, and so on. */
    public void publish(int rank, Duration work) {
        RequestDraw draw = new RequestDraw();
        draw.key = KeySource.hash(rank);
        draw.work = work.toNanos();
        broker.begin(draw, null, 0);
    }

    public void pass(Duration time) {
        simulation.runFor(time.toNanos());
    }

    /** Simulates until a condition holds, and fails if that takes two hours. */
    public void await(String what, BooleanSupplier condition) {
        long end = simulation.now() + Duration.ofHours(2).toNanos();
        while (!condition.getAsBoolean()) {
            if (simulation.nextTime().orElse(Long.MAX_VALUE) > end) {
                throw new AssertionError("waited two simulated hours for " + what);
            }
            simulation.step();
        }
    }

    public void listen(Listener seeing) {
        listener = seeing;
    }

    /** Returns the events of one kind, in order. */
    public List<Event> events(Step step) {
        return events.stream().filter(event -> event.step == step).toList();
    }

    /** Returns the remarks that contain a text, in order. */
    public List<Remark> remarks(String text) {
        return remarks.stream().filter(remark -> remark.text.contains(text)).toList();
    }

    @Override
    public void published(long now, int row, long serial, boolean poisoned) {
        messages.put(row, new Message((int) serial, -1, 0));
    }

    @Override
    public void stored(long now, int row, int partition, long offset, String key) {
        messages.put(row, new Message(messages.get(row).number, partition, offset));
        step(now, row, null, -1, "");
    }

    @Override
    public void step(long now, int row, Step step, int server, String why) {
        events.add(new Event(now, messages.get(row), step, server, why));
        listener.happened(row, events.getLast());
    }

    @Override
    public void remark(long now, Notice notice) {
        remarks.add(new Remark(now, notice.text()));
    }
}
