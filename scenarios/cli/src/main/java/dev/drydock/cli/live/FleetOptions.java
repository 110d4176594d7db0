package dev.drydock.cli.live;

import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.fleet.docker.DockerFleet;
import dev.drydock.live.fleet.local.LocalFleet;
import dev.drydock.scenario.ContainerLimits;
import dev.drydock.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Options shared by all commands that start real processes. */
final class FleetOptions {
    /** No grace period: commands collect all measurements before they exit. */
    private static final long GRACE_NANOS = 0;

    private static final long MEBI = 1 << 20;

    /** Where processes run. */
    enum Kind {
        docker,
        local
    }

    @Option(
            names = "--fleet",
            paramLabel = "KIND",
            defaultValue = "docker",
            description = "Where to run the processes (one of: ${COMPLETION-CANDIDATES}). With 'local', the"
                    + " processes run directly on this machine. Local processes have no resource limits and"
                    + " cannot be disconnected from the network. Default: ${DEFAULT-VALUE}.")
    private Kind kind;

    @Option(
            names = "--base",
            paramLabel = "IMAGE",
            description = "Base image with Java 25 or newer. The image must already be available to the Docker"
                    + " engine. Default: an image built from the local Java installation.")
    private String base;

    @Option(
            names = "--cpus",
            paramLabel = "N",
            description =
                    "CPU limit per container in cores, or 0 for no limit; overrides the value in the" + " scenario.")
    private Double processors;

    @Option(
            names = "--memory",
            paramLabel = "MIB",
            description = "Memory limit per container in MiB; overrides the value in the scenario. Half of this"
                    + " memory is used for the Java heap.")
    private Integer memoryMebibytes;

    boolean isDocker() {
        return kind == Kind.docker;
    }

    /** Resource limits of each process of a live run. */
    Limits limits(Scenario scenario) {
        ContainerLimits configured = scenario.live().orElse(ContainerLimits.DEFAULTS);
        ContainerLimits limits = new ContainerLimits(
                processors == null ? configured.cpu() : processors,
                memoryMebibytes == null ? configured.memoryBytes() : memoryMebibytes * MEBI);
        return new Limits(limits.cpu(), limits.memoryBytes(), limits.memoryBytes() / 2);
    }

    /**
     * Creates a fleet for one run.
     *
     * @param notes receives sentences about slow steps and cleaned-up leftovers
     */
    ProcessFleet open(List<Path> plugins, Consumer<String> notes) {
        return switch (kind) {
            case docker ->
                DockerFleet.connect(new DockerFleet.Options(Optional.ofNullable(base), plugins, GRACE_NANOS, notes));
            case local -> new LocalFleet(plugins, notes);
        };
    }
}
