package dev.drydock.manifest.kube;

import dev.drydock.manifest.CheckCommand;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.PodResources;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads containers of a pod. */
final class ContainerReader {
    /** Assumed compressed size of an image whose size is unknown. */
    static final long IMAGE_BYTES = 100L << 20;

    private static final long SECOND = 1_000_000_000L;
    private static final List<String> HANDLERS = List.of("exec", "httpGet", "tcpSocket", "grpc");

    private final long graceNanos;
    private final List<LimitRange> ranges;
    private final List<Needs> needs = new ArrayList<>();

    /**
     * @param graceNanos termination grace period of the pod
     * @param ranges of its namespace, which have defaults for resources
     */
    ContainerReader(long graceNanos, List<LimitRange> ranges) {
        this.graceNanos = graceNanos;
        this.ranges = ranges;
    }

    /** The needs of the containers that have been read. */
    List<Needs> needs() {
        return needs;
    }

    /** Reads a container that runs as long as the pod. */
    ContainerSpec main(Part part) {
        return container(part, Behaviour.USUAL);
    }

    /** Reads a container that must exit before the others start: it is assumed to work for one second. */
    ContainerSpec init(Part part) {
        Behaviour usual = Behaviour.USUAL;
        return container(
                part,
                new Behaviour(
                        usual.start(),
                        usual.ready(),
                        usual.stop(),
                        0,
                        0,
                        0,
                        Optional.of(new Behaviour.Exits(Distribution.constant(SECOND), 0)),
                        Optional.empty()));
    }

    private ContainerSpec container(Part part, Behaviour behaviour) {
        String name = part.at("name").text("?");
        Needs own = Needs.read(name, part.at("resources"));
        for (LimitRange range : ranges) {
            own = range.defaulted(own);
        }
        needs.add(own);
        return new ContainerSpec(
                name,
                image(part),
                Needs.resources(own.requests()),
                Needs.resources(own.limits()),
                Optional.empty(),
                probe(part.at("startupProbe"), part, true),
                probe(part.at("readinessProbe"), part, false),
                probe(part.at("livenessProbe"), part, true)
                        .filter(any -> part.written()
                                .flatMap(whole -> PodReferences.unknownPort(whole, "livenessProbe"))
                                .isEmpty()),
                graceNanos,
                RestartPolicy.NO,
                behaviour);
    }

    private static ImageSpec image(Part part) {
        Optional<String> image = part.at("image").text();
        if (image.isEmpty()) {
            part.at("image").error("a container needs an image");
        }
        String name = image.orElse("?");
        boolean present = part.at("imagePullPolicy").text("").equals("Never");
        return present ? ImageSpec.present(name) : ImageSpec.of(name, IMAGE_BYTES);
    }

    /** Reads a probe. One that makes the same request as the readiness probe fails for the same needs. */
    private static Optional<HealthCheck> probe(Part part, Part container, boolean onceIsEnough) {
        if (!part.isPresent()) {
            return Optional.empty();
        }
        long handlers = HANDLERS.stream()
                .map(part::at)
                .filter(Part::isPresent)
                .map(Part::used)
                .count();
        if (handlers != 1) {
            part.error("a probe must have exactly one of exec, httpGet, tcpSocket and grpc, not " + handlers);
        }
        int successes = orDefault(part.at("successThreshold"), 1);
        if (onceIsEnough && successes != 1) {
            part.at("successThreshold").error("must be 1 for a liveness or startup probe");
        }
        long interval = orDefault(part.at("periodSeconds"), 10) * SECOND;
        return Optional.of(new HealthCheck(
                part.at("initialDelaySeconds").seconds(0),
                interval,
                orDefault(part.at("timeoutSeconds"), 1) * SECOND,
                orDefault(part.at("failureThreshold"), 3),
                successes,
                0,
                interval,
                isQueued(part),
                !part.at("tcpSocket").isPresent()
                        && request(part, container).equals(request(container.at("readinessProbe"), container))));
    }

    /** Returns what a probe asks, with the defaults filled in and a named port as its number. */
    private static List<Object> request(Part probe, Part container) {
        Part http = probe.at("httpGet");
        Part grpc = probe.at("grpc");
        String port = word((http.isPresent() ? http : grpc).at("port"));
        String number = container.written().flatMap(whole -> whole.under("ports")).stream()
                .flatMap(ports -> ports.elements().stream())
                .filter(each -> each.under("name")
                        .flatMap(YamlValue::text)
                        .filter(port::equals)
                        .isPresent())
                .flatMap(each -> each.under("containerPort").flatMap(YamlValue::text).stream())
                .findFirst()
                .orElse(port);
        return List.of(
                http.isPresent(),
                number,
                word(http.at("path")).replaceFirst("^/", ""),
                word(grpc.at("service")),
                words(probe.at("exec").at("command")));
    }

    private static String word(Part part) {
        return part.written().flatMap(YamlValue::text).orElse("");
    }

    /** True if the server must answer a probe; the kernel accepts the connection of a tcpSocket probe by itself. */
    private static boolean isQueued(Part probe) {
        Part exec = probe.at("exec");
        return exec.isPresent()
                ? CheckCommand.asksTheServer(words(exec.at("command")))
                : !probe.at("tcpSocket").isPresent();
    }

    /** Returns the words of a command as they are written; braces in them are no template. */
    private static List<String> words(Part command) {
        return command.each().stream()
                .flatMap(word -> word.written().flatMap(YamlValue::text).stream())
                .toList();
    }

    /** A number above 0; the API treats 0 as missing. */
    private static int orDefault(Part part, int otherwise) {
        int number = part.whole(otherwise, 0);
        return number == 0 ? otherwise : number;
    }

    /** Reads the settings that only Kubernetes has. */
    PodContainer terms(Part part) {
        return new PodContainer(
                PreStopReader.read(part.at("lifecycle")),
                -1,
                grace(part.at("startupProbe")),
                grace(part.at("livenessProbe")),
                Optional.empty(),
                PodResources.NONE);
    }

    /** Termination grace period after this probe has failed; if empty, that of the pod applies. */
    private static Optional<Long> grace(Part probe) {
        Part own = probe.at("terminationGracePeriodSeconds");
        return own.isPresent() ? Optional.of(own.seconds(0)) : Optional.empty();
    }
}
