package dev.drydock.sim.service.connection;

import dev.drydock.balance.policy.PickFirst;
import dev.drydock.balance.policy.RoundRobin;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.information.ServerReports;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.traffic.RequestDraw;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A simulated gRPC client with its servers. */
final class ModelChannel implements ScriptedChannel, Discovery {
    private static final long SECOND = 1_000_000_000L;

    private final Simulation simulation = new Simulation(1);
    private final SimServers servers;
    private final Balancers balancers;
    private Subscriber client;

    ModelChannel(Settings settings) {
        ServiceSpec spec = service(settings);
        Window window = new Window(0, 86_400 * SECOND, 3600 * SECOND);
        servers = new SimServers(simulation, spec);
        ServerReports reports = new ServerReports(simulation, spec, servers);
        balancers = new Balancers(simulation, spec, window, new ServiceStats(window), servers, reports);
        servers.observer(reports);
        servers.start(this);
        balancers.start(this);
        // Otherwise the client would take the others for servers that are still starting.
        IntStream.range(settings.listed, SERVERS).forEach(server -> fail(server, new Trouble.Drain()));
        client.listed(IntStream.range(0, settings.listed).toArray());
    }

    private static ServiceSpec service(Settings settings) {
        ConnectionSpec connections = new ConnectionSpec(
                ConnectionSpec.Protocol.GRPC,
                Optional.of(ConnectionSpec.Mode.CLIENT),
                /* size= */ Optional.empty(),
                settings.streams,
                /* reuse= */ Optional.empty(),
                /* connect= */ Optional.empty(),
                /* connectCostNanos= */ 0,
                /* connectTimeoutNanos= */ 20 * SECOND,
                /* maxBackoffNanos= */ 120 * SECOND,
                settings.idleTimeout.map(Duration::toNanos),
                /* maxIdle= */ Optional.empty(),
                settings.maxAge.map(Duration::toNanos),
                /* jitter= */ 0.1,
                /* maxRequests= */ Optional.empty(),
                settings.keepalive.map(time -> new ConnectionSpec.Keepalive(time.toNanos(), time.toNanos(), false)),
                ConnectionSpec.Resolve.ON_CLOSE,
                /* resolveIntervalNanos= */ 0);
        PolicySpec<?> policy = settings.roundRobin
                ? usual(new RoundRobin.Provider())
                : new PolicySpec<>(new PickFirst.Provider(), new PickFirst.Options(false));
        ServerSpec server = new ServerSpec(100, 1, 1, "", SpeedChanges.NONE);
        return ServiceSpec.of(
                "api",
                Optional.empty(),
                Distribution.constant(1),
                new ServersSpec(Collections.nCopies(SERVERS, server), Optional.empty(), Discipline.FIFO)
                        .withKeepAliveTimeoutNanos(settings.serverIdleTimeout.map(Duration::toNanos)),
                new BalancerSpec(List.of(policy), 1, Optional.of(Distribution.constant(100_000)))
                        .withConnections(Optional.of(connections)));
    }

    private static <O extends Record> PolicySpec<O> usual(PolicyProvider<O> provider) {
        return new PolicySpec<>(provider, provider.defaults());
    }

    @Override
    public void subscribe(String service, int balancer, Subscriber subscriber) {
        client = subscriber;
    }

    @Override
    public void up(String service, int server) {}

    @Override
    public void leaves(String service, int server) {}

    @Override
    public Supplier<Outcome> send(Duration work) {
        AtomicReference<Outcome> outcome = new AtomicReference<>(Outcome.PENDING);
        RequestDraw draw = new RequestDraw();
        draw.work = work.toNanos();
        balancers.begin(draw, (tag, ended, waited) -> outcome.set(ended.isOk() ? Outcome.OK : Outcome.FAILED), 0);
        return outcome::get;
    }

    @Override
    public void list(int... listed) {
        client.listed(listed);
    }

    private void fail(int server, Trouble trouble) {
        servers.at(server).condition(Condition.of(List.of(trouble)));
    }

    @Override
    public void stop(int server) {
        fail(server, new Trouble.Closing());
    }

    @Override
    public void crash(int server) {
        fail(server, new Trouble.Crash(false));
    }

    @Override
    public void freeze(int server) {
        fail(server, new Trouble.Pause());
    }

    @Override
    public void start(int server) {
        servers.at(server).condition(Condition.WELL);
    }

    @Override
    public long requests(int server) {
        return servers.at(server).requests();
    }

    private long count(String measure) {
        Map<String, Double> measures = new HashMap<>();
        balancers.endpoints().orElseThrow().stats().measure("", measures);
        return measures.get("connections." + measure).longValue();
    }

    @Override
    public long opened() {
        return count("opened");
    }

    @Override
    public long attempts() {
        return count("opened") + count("failed");
    }

    @Override
    public long lookUps() {
        return count("lookups");
    }

    @Override
    public Duration now() {
        return Duration.ofNanos(simulation.now());
    }

    @Override
    public void pass(Duration time) {
        simulation.runFor(time.toNanos());
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
        long end = simulation.now() + 120 * SECOND;
        while (!condition.getAsBoolean()) {
            if (simulation.nextTime().orElse(Long.MAX_VALUE) > end) {
                throw new AssertionError("waited two simulated minutes for " + what);
            }
            simulation.step();
        }
    }

    @Override
    public void close() {}
}
