package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.command.UpdateContainerCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerNetwork;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.ResourceSample;
import dev.drydock.live.plan.CpuAllowance;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** A process in a container of a Docker engine. */
final class DockerProcess implements FleetProcess {
    /** Period of the kernel's processor quota, in microseconds. */
    static final long PERIOD_MICROS = 100_000;

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final DockerEngine engine;
    private final String name;
    private final String id;
    private final String network;
    private final String address;
    private final ContainerOutput output;
    private final Usage usage = new Usage();

    /** Identifies a container and its address. */
    record Place(String id, String network, String address) {}

    DockerProcess(DockerEngine engine, String name, Place place) {
        this.engine = engine;
        this.name = name;
        this.id = place.id();
        this.network = place.network();
        this.address = place.address();
        this.output = new ContainerOutput(engine, id);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void start() {
        command("start", () -> engine.client().startContainerCmd(id).exec());
        output.started();
    }

    @Override
    public void kill() {
        if (isRunning()) {
            endBy("kill", () -> engine.client().killContainerCmd(id).exec());
        }
    }

    @Override
    public boolean takesAddressAlong() {
        return true;
    }

    /** Ends the container. It may have ended by itself in the meantime, which the engine reports as an error. */
    private void endBy(String what, Runnable way) {
        try {
            way.run();
        } catch (DockerException e) {
            if (isRunning()) {
                throw new FleetException(
                        "Docker could not " + what + " " + name + ": " + DockerEngine.errorMessage(e), e);
            }
        }
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (isRunning()) {
            if (System.nanoTime() - deadline > 0) {
                throw new FleetException("Docker could not " + what + " " + name + ": it is still running");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    @Override
    public void pause() {
        command("pause", () -> engine.client().pauseContainerCmd(id).exec());
    }

    @Override
    public void unpause() {
        command("unpause", () -> engine.client().unpauseContainerCmd(id).exec());
    }

    /** Disconnects the process from the run's network. */
    void disconnect() {
        command(
                "disconnect",
                () -> engine.client()
                        .disconnectFromNetworkCmd()
                        .withContainerId(id)
                        .withNetworkId(network)
                        .withForce(true)
                        .exec());
    }

    /** Reconnects the process, with the same address. */
    void connect() {
        ContainerNetwork endpoint =
                new ContainerNetwork().withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(address));
        command(
                "connect",
                () -> engine.client()
                        .connectToNetworkCmd()
                        .withContainerId(id)
                        .withNetworkId(network)
                        .withContainerNetwork(endpoint)
                        .exec());
    }

    @Override
    public void limitProcessors(double processors) {
        command("limit the CPUs of", () -> limited(processors, PERIOD_MICROS).exec());
    }

    @Override
    public void allow(CpuAllowance allowance) {
        String cores = allowance.cores().stream().map(String::valueOf).collect(Collectors.joining(","));
        command(
                "set the CPUs of",
                () -> limited(allowance.limit(), allowance.periodNanos() / 1_000)
                        .withCpuShares(allowance.shares())
                        .withCpusetCpus(cores)
                        .exec());
        // An engine drops what its kernel does not support, with no more than a warning.
        JsonNode set = engine.get("/containers/" + id + "/json").path("HostConfig");
        if (set.path("CpuShares").asInt(0) != allowance.shares()
                || !set.path("CpusetCpus").asString("").equals(cores)
                || (set.path("CpuQuota").asLong(0) > 0) != (allowance.limit() > 0)) {
            throw new FleetException("Docker did not set the limit, the shares and the cores of " + name
                    + "; its kernel must have the control groups cpu and cpuset");
        }
    }

    private UpdateContainerCmd limited(double processors, long periodMicros) {
        return engine.client()
                .updateContainerCmd(id)
                .withCpuPeriod(periodMicros)
                .withCpuQuota(processors == 0 ? -1 : quota(processors, periodMicros));
    }

    /** Returns the quota for this number of processors, at least the kernel's minimum. */
    static long quota(double processors) {
        return quota(processors, PERIOD_MICROS);
    }

    private static long quota(double processors, long periodMicros) {
        return Math.max(1_000, Math.round(processors * periodMicros));
    }

    @Override
    public boolean isRunning() {
        return Boolean.TRUE.equals(state().getRunning());
    }

    @Override
    public OptionalInt exitCode() {
        ContainerState state = state();
        boolean ended = "exited".equals(state.getStatus()) || "dead".equals(state.getStatus());
        return ended && state.getExitCodeLong() != null
                ? OptionalInt.of(Math.toIntExact(state.getExitCodeLong()))
                : OptionalInt.empty();
    }

    @Override
    public boolean isKilledForMemory() {
        return Boolean.TRUE.equals(state().getOOMKilled());
    }

    @Override
    public ResourceSample sample() {
        var statistics = engine.get("/containers/" + id + "/stats?stream=false&one-shot=true");
        return usage.add(System.nanoTime(), statistics);
    }

    @Override
    public void follow(Consumer<String> to) {
        output.follow(to);
    }

    @Override
    public void awaitLines() {
        output.await();
    }

    @Override
    public List<String> lastErrors() {
        return engine.call("read the error output of " + name, output::lastErrors);
    }

    /** Stops passing on output. */
    void forget() {
        output.close();
    }

    private ContainerState state() {
        return engine.call(
                "inspect " + name,
                () -> engine.client().inspectContainerCmd(id).exec().getState());
    }

    private void command(String what, Runnable command) {
        engine.call(what + " " + name, () -> {
            command.run();
            return null;
        });
    }
}
