package dev.drydock.cli.live;

import dev.drydock.live.fleet.HostCores;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.scenario.live.SystemChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of a live run that affect the measurements or the comparison. */
final class LiveRunOptions {
    private static final int DEFAULT_SIMULATED = 20;

    /** With fewer, a single live trial gets no verdict. */
    private static final int FEWEST_SIMULATED = 8;

    @Option(
            names = "--trials",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of live trials. Default: ${DEFAULT-VALUE}.")
    int trials;

    @Option(
            names = "--compare",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Also run the simulation and compare the results. Default: on.")
    boolean compare;

    @Option(
            names = "--simulated-trials",
            paramLabel = "N",
            description = "Number of simulated trials. Default: the number of trials in the scenario, with a"
                    + " minimum of 8 and a maximum of 20.")
    Integer simulatedTrials;

    @Mixin
    FleetOptions fleets;

    @Option(
            names = "--system",
            paramLabel = "NAME",
            description = "Run a real system in place of Drydock's own implementation. For a consensus group, use"
                    + " 'etcd' or 'zookeeper'. For a load-balanced service, use 'nginx' or 'haproxy'. Plug-ins"
                    + " can add other systems.")
    private String system;

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "Docker image for --system. The image must already be available to the Docker engine."
                    + " Default: an image built from the locally installed program.")
    private String image;

    @Option(
            names = "--system-option",
            paramLabel = "KEY=VALUE",
            description = "Option to pass to the real system, such as reads=serializable for etcd; may be repeated.")
    private Map<String, String> systemOptions = new TreeMap<>();

    @Option(names = "--plain", description = "Turn off authentication between nodes.")
    private boolean plain;

    @Option(names = "--spin", description = "Simulate request processing with a busy loop instead of sleeping.")
    private boolean spin;

    @Option(
            names = "--trace",
            description = "Record every message, timer and disk write of the first trial in trace.jsonl. Tracing"
                    + " slows the nodes down.")
    private boolean trace;

    @Option(
            names = "--proof",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description =
                    "After each trial, kill all nodes at once, restart them and read back every key." + " Default: on.")
    private boolean proof;

    void check() {
        if (trials < 1 || trials > 1_000) {
            throw new InputException("--trials must be between 1 and 1000, not " + trials);
        }
        if (simulatedTrials != null && simulatedTrials < 1) {
            throw new InputException("--simulated-trials must be at least 1, not " + simulatedTrials);
        }
        if (system == null && (image != null || !systemOptions.isEmpty())) {
            throw new InputException((image != null ? "--image" : "--system-option")
                    + " needs a real system: add --system, such as --system etcd");
        }
        if (image != null && !fleets.isDocker()) {
            throw new InputException("--image needs Docker: remove it or --fleet local");
        }
        if (system != null && plain) {
            throw new InputException("--plain concerns Drydock's own nodes, which --system replaces: remove it");
        }
    }

    /**
     * The real system of the run, if one was named.
     *
     * @throws InputException if there is none of that name
     */
    Optional<SystemChoice> system(Protocols protocols) {
        if (system == null) {
            return Optional.empty();
        }
        SystemChoice choice = new SystemChoice(
                system,
                Optional.ofNullable(image),
                systemOptions,
                Protocols.loader(protocols.jars()),
                fleets.isDocker());
        try {
            if (!choice.names().contains(system)) {
                throw new InputException("--system must be one of " + String.join(", ", choice.names()) + ", not '"
                        + system + "'; a system of your own needs --plugin");
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new InputException("a system of a plug-in cannot be used: " + e.getMessage(), e);
        }
        return Optional.of(choice);
    }

    /** Settings for the live trials of a scenario. */
    LiveOptions live(Scenario scenario, Optional<SystemChoice> choice) {
        return new LiveOptions(
                plain ? Security.Mode.PLAIN : Security.Mode.MAC,
                trace,
                proof,
                spin ? ServerPart.Manner.SPIN : ServerPart.Manner.SLEEP,
                fleets.limits(scenario),
                choice,
                fleets.isDocker() ? HostCores.allowed() : List.of());
    }

    /** Number of simulated trials per variant. */
    int simulated(Scenario scenario) {
        return simulatedTrials != null
                ? simulatedTrials
                : Math.clamp(scenario.measure().trials(), FEWEST_SIMULATED, DEFAULT_SIMULATED);
    }
}
