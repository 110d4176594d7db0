package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.BlkioRateDevice;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.LocalNodeState;
import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.fleet.Capabilities.Feature;
import dev.drydock.live.fleet.Capabilities.Kind;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.RunOwner;
import dev.drydock.live.fleet.ShutdownGuard;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Tests in a temporary container which features an engine and its kernel support. A test that fails means that the
 * feature is missing. Only a container that starts and can be reached is required.
 */
final class EngineProbes {
    private static final Map<String, Findings> KNOWN = new ConcurrentHashMap<>();

    /** The sets of limits with which a container is started until the engine accepts one; the largest come first. */
    private static final List<Set<Kind>> LIMITS = List.of(
            Set.of(Kind.MEMORY_LIMIT, Kind.PROCESSOR_LIMIT, Kind.DISK_THROTTLE),
            Set.of(Kind.MEMORY_LIMIT, Kind.PROCESSOR_LIMIT),
            Set.of(Kind.MEMORY_LIMIT, Kind.DISK_THROTTLE),
            Set.of(Kind.PROCESSOR_LIMIT, Kind.DISK_THROTTLE),
            Set.of(Kind.MEMORY_LIMIT),
            Set.of(Kind.PROCESSOR_LIMIT),
            Set.of(Kind.DISK_THROTTLE),
            Set.of());

    private static final int PORT = 7_000;
    private static final long MEMORY_BYTES = 128L << 20;
    private static final int WRITTEN_BYTES = 2 << 20;
    private static final long BYTES_PER_SECOND = 8L << 20;
    private static final int SILENCE_MILLIS = 200;
    private static final int PATIENCE_MILLIS = 30_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final DockerEngine engine;
    private final LiveImage image;
    private final RunNetwork network;
    private final Map<String, String> labels;
    private final Optional<String> disk;
    private final Requests requests;
    private final ShutdownGuard guard;
    /** The engine's reason for each limit with which it does not start a container. */
    private final Map<Kind, String> refused = new EnumMap<>(Kind.class);

    private int created;
    private String address;
    private DockerProcess container;

    /**
     * The result of the tests.
     *
     * @param refused the limits with which the engine does not start a container
     */
    record Findings(Capabilities capabilities, Set<Kind> refused) {}

    /** Sends requests to the {@link ProbeProcess} in a container. */
    interface Requests {
        /** Returns the answer to a line; empty if there is none in time. */
        String ask(String address, String line, int patienceMillis);
    }

    private EngineProbes(
            DockerEngine engine,
            LiveImage image,
            Optional<String> disk,
            Requests requests,
            String run,
            ShutdownGuard guard) {
        this.engine = engine;
        this.image = image;
        this.disk = disk;
        this.requests = requests;
        this.guard = guard;
        this.labels = RunOwner.self().labels(run);
        this.network = guard.make(() -> RunNetwork.create(engine, run, labels));
    }

    /** Returns an engine's features. They are tested once per engine while this program runs. */
    static Findings of(DockerEngine engine, LiveImage image) {
        Info info = engine.call(
                "report its version", () -> engine.client().infoCmd().exec());
        return KNOWN.computeIfAbsent(info.getId() + " " + info.getServerVersion(), key -> probe(engine, image, info));
    }

    /** Tests the features, without using earlier results. */
    static Findings probe(DockerEngine engine, LiveImage image, Info info) {
        return probe(engine, image, info, EngineDisk.of(info), EngineProbes::askOverTcp);
    }

    /** Tests the features with this disk, and with this way of reaching the container. */
    static Findings probe(DockerEngine engine, LiveImage image, Info info, Optional<String> disk, Requests requests) {
        String run = "probe-" + UUID.randomUUID().toString().substring(0, 8);
        ShutdownGuard guard = new ShutdownGuard(() -> DockerRuns.remove(engine, run), 0);
        guard.watch();
        try {
            return new EngineProbes(engine, image, disk, requests, run, guard).tryAll(info);
        } finally {
            guard.remove();
        }
    }

    private Findings tryAll(Info info) {
        startWithMostLimits();
        String limits = awaitStart();
        Feature reached = new Feature(Kind.INTERNAL_NETWORK, true, "reached at " + address);
        Feature memory = attempt(Kind.MEMORY_LIMIT, () -> memory(limits));
        Feature processors = attempt(Kind.PROCESSOR_LIMIT, this::processors);
        Feature throttling = attempt(Kind.DISK_THROTTLE, this::throttling);
        Feature pause = attempt(Kind.PAUSE, this::pause);
        Feature disconnect = attempt(Kind.DISCONNECT, () -> {
            if (!pause.works()) {
                // The first container may still be paused.
                start(Set.of());
                awaitStart();
            }
            return disconnect();
        });
        return new Findings(
                new Capabilities(
                        "Docker " + info.getServerVersion(),
                        List.of(reached, memory, processors, pause, disconnect, throttling, swarm(info))),
                Set.copyOf(refused.keySet()));
    }

    /** Runs the test of one feature. If the engine fails it, the feature is missing, with the engine's reason. */
    private Feature attempt(Kind kind, Supplier<Feature> test) {
        if (refused.containsKey(kind)) {
            return new Feature(kind, false, refused.get(kind));
        }
        try {
            return test.get();
        } catch (FleetException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return new Feature(kind, false, e.getMessage());
        }
    }

    /** Starts the container with as many limits as the engine accepts, and records why it refuses the others. */
    private void startWithMostLimits() {
        Map<Set<Kind>, String> reasons = new LinkedHashMap<>();
        for (Set<Kind> limits : LIMITS) {
            if (disk.isEmpty() && limits.contains(Kind.DISK_THROTTLE)) {
                continue;
            }
            try {
                start(limits);
            } catch (FleetException e) {
                if (limits.isEmpty() || !(e.getCause() instanceof DockerException)) {
                    throw e;
                }
                reasons.put(limits, e.getMessage());
                continue;
            }
            // The last set that adds a limit to the accepted ones adds only that limit, so its reason is about it.
            reasons.forEach((more, reason) -> {
                if (more.containsAll(limits)) {
                    more.stream().filter(kind -> !limits.contains(kind)).forEach(kind -> refused.put(kind, reason));
                }
            });
            return;
        }
    }

    /** Starts a new container, which the following tests use. */
    private void start(Set<Kind> limits) {
        int index = created++;
        address = network.address(index);
        container = guard.make(() -> {
            DockerProcess process = create(network.name() + "-" + index, limits);
            process.start();
            return process;
        });
    }

    private DockerProcess create(String name, Set<Kind> limits) {
        HostConfig config = HostConfig.newHostConfig().withNetworkMode(network.name());
        if (limits.contains(Kind.MEMORY_LIMIT)) {
            config.withMemory(MEMORY_BYTES).withMemorySwap(MEMORY_BYTES);
        }
        if (limits.contains(Kind.PROCESSOR_LIMIT)) {
            config.withCpuPeriod(DockerProcess.PERIOD_MICROS).withCpuQuota(DockerProcess.quota(1));
        }
        if (limits.contains(Kind.DISK_THROTTLE)) {
            config.withBlkioDeviceWriteBps(
                    List.of(new BlkioRateDevice().withPath(disk.orElseThrow()).withRate(BYTES_PER_SECOND)));
        }
        String id = engine.call(
                "create a container to test its features",
                () -> engine.client()
                        .createContainerCmd(image.reference())
                        .withName(name)
                        .withLabels(labels)
                        .withCmd(image.program(
                                32L << 20, ProbeProcess.class.getName(), List.of(String.valueOf(PORT), "/drydock")))
                        .withIpv4Address(address)
                        .withHostConfig(config)
                        .exec()
                        .getId());
        return new DockerProcess(engine, "probe", new DockerProcess.Place(id, network.name(), address));
    }

    /** Waits for the container's first answer, and returns the limits that it reports. */
    private String awaitStart() {
        String limits = await("limits");
        if (limits.isEmpty()) {
            throw silence();
        }
        return limits;
    }

    /**
     * Returns the reason why the container does not answer: its process has ended, or its address cannot be reached.
     */
    private FleetException silence() {
        if (container.isRunning()) {
            return new FleetException("a container is running, but cannot be reached at " + address
                    + ": Drydock needs an engine whose containers can be reached by their addresses, which neither"
                    + " rootless Docker nor Docker Desktop offers; set DOCKER_HOST to one that does (dockerd started by"
                    + " root on this machine), or use --fleet local");
        }
        List<String> words = container.lastErrors();
        return new FleetException("the container that tests the engine exited with status "
                + container.exitCode().orElse(0)
                + (container.isKilledForMemory() ? " because it ran out of memory" : "") + ": "
                + (words.isEmpty() ? "it wrote no error" : String.join("; ", words)));
    }

    private static Feature memory(String limits) {
        boolean works = limits.endsWith(" " + MEMORY_BYTES);
        return new Feature(
                Kind.MEMORY_LIMIT, works, works ? "enforced by the kernel" : "the kernel uses other limits: " + limits);
    }

    private Feature processors() {
        container.limitProcessors(0.5);
        String limits = await("limits");
        boolean works = limits.startsWith("50000/100000 ");
        return new Feature(
                Kind.PROCESSOR_LIMIT,
                works,
                works ? "can be changed while running" : "the kernel uses other limits: " + limits);
    }

    private Feature pause() {
        container.pause();
        boolean silent = ask("limits", SILENCE_MILLIS).isEmpty();
        container.unpause();
        boolean back = !await("limits").isEmpty();
        return new Feature(
                Kind.PAUSE,
                silent && back,
                silent ? (back ? "paused and resumed" : "could not be resumed") : "it answered while paused");
    }

    private Feature disconnect() {
        container.disconnect();
        boolean silent = ask("limits", SILENCE_MILLIS).isEmpty();
        container.connect();
        boolean back = !await("limits").isEmpty();
        return new Feature(
                Kind.DISCONNECT,
                silent && back,
                silent
                        ? (back ? "disconnected and reconnected" : "could not be reconnected")
                        : "it answered while disconnected");
    }

    private Feature throttling() {
        if (disk.isEmpty()) {
            return new Feature(Kind.DISK_THROTTLE, false, "the engine's disk is unknown");
        }
        String answer = ask("write " + WRITTEN_BYTES, PATIENCE_MILLIS);
        double seconds = answer.isEmpty() ? 0 : Long.parseLong(answer) / 1e9;
        double wanted = (double) WRITTEN_BYTES / BYTES_PER_SECOND;
        return new Feature(
                Kind.DISK_THROTTLE,
                seconds > 0.6 * wanted && seconds < 4 * wanted,
                "%d MiB at a limit of %d MiB/s took %.2f s"
                        .formatted(WRITTEN_BYTES >> 20, BYTES_PER_SECOND >> 20, seconds));
    }

    private static Feature swarm(Info info) {
        LocalNodeState state = info.getSwarm() == null ? null : info.getSwarm().getLocalNodeState();
        boolean works = state == LocalNodeState.INACTIVE || state == LocalNodeState.ACTIVE;
        return new Feature(
                Kind.SWARM,
                works,
                state == LocalNodeState.INACTIVE
                        ? "not in a swarm, one can be created"
                        : state == LocalNodeState.ACTIVE ? "the engine is part of a swarm" : "state " + state);
    }

    /** Repeats a request until it is answered; empty if there is no answer in time. */
    private String await(String line) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        String answer = ask(line, SILENCE_MILLIS);
        while (answer.isEmpty() && System.nanoTime() - deadline < 0 && container.isRunning()) {
            LockSupport.parkNanos(PAUSE_NANOS);
            answer = ask(line, SILENCE_MILLIS);
        }
        return answer;
    }

    private String ask(String line, int patienceMillis) {
        return requests.ask(address, line, patienceMillis);
    }

    private static String askOverTcp(String address, String line, int patienceMillis) {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(patienceMillis);
            socket.connect(new InetSocketAddress(address, PORT), patienceMillis);
            socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            String answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
            return answer == null ? "" : answer;
        } catch (IOException e) {
            return "";
        }
    }
}
