package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.RestartPolicy;
import com.github.dockerjava.api.model.Ulimit;
import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.fleet.Capabilities.Kind;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.FleetProcessSpec;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.fleet.RunOwner;
import dev.drydock.live.fleet.ShutdownGuard;
import dev.drydock.live.fleet.image.Tarball;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.program.Main;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Runs the processes of one run as containers of a Docker engine. */
public final class DockerFleet implements ProcessFleet {
    private final DockerEngine engine;
    private final Options options;
    private final String program;
    private final ConcurrentLinkedQueue<DockerProcess> containers = new ConcurrentLinkedQueue<>();
    private final Map<Installation, String> images = new HashMap<>();
    private final ShutdownGuard guard;
    private Run run;

    /**
     * Options of a fleet.
     *
     * @param base an image with Java 25 or newer that the engine has, to use instead of one built from this machine's
     *     Java
     * @param plugins additional jars for the class path of every process
     * @param graceNanos how long to wait after this program is terminated (Ctrl-C) for the results to be collected,
     *     before the run is removed
     * @param notes receives sentences about slow steps and removed leftovers
     */
    public record Options(Optional<String> base, List<Path> plugins, long graceNanos, Consumer<String> notes) {
        /** The runtime of this machine, no plugins, no grace period. */
        public static Options defaults(Consumer<String> notes) {
            return new Options(Optional.empty(), List.of(), 0, notes);
        }
    }

    /**
     * The open run.
     *
     * @param refused the limits with which the engine does not start a container
     */
    private record Run(
            String name, Map<String, String> labels, LiveImage image, RunNetwork network, Set<Kind> refused) {}

    private DockerFleet(DockerEngine engine, Options options, String program) {
        this.engine = engine;
        this.options = options;
        this.program = program;
        this.guard = new ShutdownGuard(this::remove, options.graceNanos());
    }

    /**
     * Connects to the engine selected by {@code DOCKER_HOST}, the current Docker context or the default socket, and
     * removes the leftovers of killed programs.
     *
     * @throws FleetException when no engine answers; the message suggests a solution
     */
    public static DockerFleet connect(Options options) {
        DockerEngine engine = DockerEngine.connect();
        DockerRuns.removeLeftovers(engine, options.notes());
        return new DockerFleet(engine, options, Main.class.getName());
    }

    /** Creates a fleet whose processes run another program. */
    static DockerFleet running(DockerEngine engine, String program, List<Path> libraries) {
        return new DockerFleet(engine, new Options(Optional.empty(), libraries, 0, note -> {}), program);
    }

    @Override
    public Capabilities capabilities() {
        return EngineProbes.of(engine, run == null ? LiveImage.of(engine, options) : run.image())
                .capabilities();
    }

    @Override
    public void open(String name) {
        if (run != null) {
            throw new FleetException("this fleet already has a run");
        }
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,60}")) {
            throw new FleetException(
                    "a run's name must consist of letters, digits, dots, dashes and underscores, not '" + name + "'");
        }
        LiveImage image = LiveImage.of(engine, options);
        Set<Kind> refused = EngineProbes.of(engine, image).refused();
        Map<String, String> labels = RunOwner.self().labels(name);
        guard.watch();
        run = new Run(name, labels, image, guard.make(() -> RunNetwork.create(engine, name, labels)), refused);
    }

    @Override
    public Address address(int index, Port port) {
        return new Address(run().network().address(index), port.number());
    }

    @Override
    public String folder(int index) {
        return LiveImage.FOLDER;
    }

    @Override
    public FleetProcess create(FleetProcessSpec spec) {
        Run of = run();
        String image = spec.programs()
                .map(programs ->
                        images.computeIfAbsent(programs, each -> ProgramImage.of(engine, of.image(), each, options)))
                .orElse(of.image().reference());
        return guard.make(() -> create(of, spec, image));
    }

    private FleetProcess create(Run of, FleetProcessSpec spec, String image) {
        String name = of.network().name() + "-" + spec.name();
        engine.call(
                "create the volume " + name,
                () -> engine.client()
                        .createVolumeCmd()
                        .withName(name)
                        .withLabels(of.labels())
                        .exec());
        String address = of.network().address(spec.index());
        List<String> command = new ArrayList<>(of.image().program(spec.heapBytes(), program, List.of(LiveImage.PLAN)));
        if (spec.programs().isPresent()) {
            command.addAll(1, Installation.javaOptions(ProgramImage.FOLDER));
        }
        String network = spec.host()
                .map(host -> "container:" + of.network().name() + "-" + host)
                .orElse(of.network().name());
        String id = engine.call("create the container " + name, () -> {
            CreateContainerCmd create = engine.client()
                    .createContainerCmd(image)
                    .withName(name)
                    .withLabels(of.labels())
                    .withUser(Tarball.USER + ":" + Tarball.USER)
                    .withCmd(command)
                    .withHostConfig(limits(spec, network, name, of.refused()));
            return (spec.host().isPresent()
                            ? create
                            : create.withHostName(spec.name()).withIpv4Address(address))
                    .exec()
                    .getId();
        });
        engine.call(
                "copy the plan of " + spec.name(),
                () -> engine.client()
                        .copyArchiveToContainerCmd(id)
                        .withTarInputStream(new ByteArrayInputStream(plan(spec)))
                        .withRemotePath(LiveImage.VOLUME)
                        .exec());
        DockerProcess container = new DockerProcess(
                engine, spec.name(), new DockerProcess.Place(id, of.network().name(), address));
        containers.add(container);
        return container;
    }

    /** Returns the settings of a container, without the limits that the engine refuses. */
    static HostConfig limits(FleetProcessSpec spec, String network, String volume, Set<Kind> refused) {
        HostConfig config = HostConfig.newHostConfig()
                .withNetworkMode(network)
                .withMounts(List.of(new Mount()
                        .withType(MountType.VOLUME)
                        .withSource(volume)
                        .withTarget(LiveImage.VOLUME)))
                .withReadonlyRootfs(true)
                .withTmpFs(Map.of("/tmp", "rw,nosuid,nodev,noexec,size=64m,mode=1777"))
                .withCapDrop(Capability.ALL)
                .withSecurityOpts(List.of("no-new-privileges"))
                .withPidsLimit(1_024L)
                .withUlimits(List.of(new Ulimit("core", 0L, 0L)))
                .withRestartPolicy(RestartPolicy.noRestart())
                .withLogConfig(
                        new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "512m", "max-file", "4")));
        if (spec.processors() > 0 && !refused.contains(Kind.PROCESSOR_LIMIT)) {
            config.withCpuPeriod(DockerProcess.PERIOD_MICROS).withCpuQuota(DockerProcess.quota(spec.processors()));
        }
        if (spec.memoryBytes() > 0 && !refused.contains(Kind.MEMORY_LIMIT)) {
            config.withMemory(spec.memoryBytes()).withMemorySwap(spec.memoryBytes());
        }
        return config;
    }

    /**
     * Returns an archive with the plan. The plan contains secrets, so it is passed neither on the command line nor in
     * the environment nor in a label.
     */
    private static byte[] plan(FleetProcessSpec spec) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Tarball tar = new Tarball(bytes)) {
            tar.folder(inVolume(LiveImage.FOLDER), 0700, Tarball.USER)
                    .file(inVolume(LiveImage.PLAN), Plans.write(spec.plan()), 0400, Tarball.USER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static String inVolume(String path) {
        return path.substring(LiveImage.VOLUME.length() + 1);
    }

    private Run run() {
        if (run == null) {
            throw new FleetException("the run is not open yet");
        }
        return run;
    }

    /** Removes everything that belongs to the run, or notes what is left, and closes the connection to the engine. */
    @Override
    public void close() {
        containers.forEach(DockerProcess::forget);
        try {
            guard.remove();
        } catch (FleetException left) {
            // What was measured is still right.
            options.notes().accept(left.getMessage() + "; drydock live clean tries again");
        } finally {
            engine.close();
        }
    }

    private void remove() {
        if (run != null) {
            DockerRuns.remove(engine, run.name());
        }
    }
}
