package dev.drydock.cli.manifest;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Imported;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.record.Json;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Imported files as JSON. */
@Json(
        name = "imported",
        value = "Imported files. Times are in nanoseconds, sizes in bytes, CPU in thousandths of a core.")
public record ImportJson(
        @Json(value = "Version of this format.", oneOf = "1")
        int format,

        @Json("Such as compose or kubernetes.") String origin,

        @Json("Whether the files have no errors; otherwise the exit status is 2.")
        boolean accepted,

        List<Workload> workloads,
        List<Machine> machines,
        List<Route> routes,
        List<Message> findings) {
    static final String POSITION = "From 1; 0 for the whole file.";

    @Json(name = "workload", value = "A service, or a Kubernetes controller.")
    record Workload(
            String name,
            @Json("Such as replicated.") String kind,
            int replicas,
            List<Container> containers,
            @Json("Containers that run first.") List<Container> init,
            Map<String, String> labels,
            List<Dependency> dependsOn) {
        static Workload of(WorkloadSpec workload) {
            return new Workload(
                    workload.name(),
                    word(workload.kind()),
                    workload.replicas(),
                    workload.containers().stream().map(Container::of).toList(),
                    workload.init().stream().map(Container::of).toList(),
                    workload.labels(),
                    workload.dependsOn().stream()
                            .map(each -> new Dependency(each.on(), word(each.condition())))
                            .toList());
        }
    }

    @Json("A workload that must start first.")
    record Dependency(String on, String condition) {}

    @Json(name = "container", value = "A container.")
    record Container(
            String name,
            String image,
            Amounts requests,
            Amounts limits,
            Optional<Check> health,
            Optional<Check> readiness,
            Optional<Check> liveness,
            Optional<Check> startup,
            @Json("Time between SIGTERM and SIGKILL.") long stopGrace,
            @Json("When it is restarted.") String restart) {
        static Container of(ContainerSpec container) {
            return new Container(
                    container.name(),
                    container.image().name(),
                    Amounts.of(container.requests()),
                    Amounts.of(container.limits()),
                    container.health().map(Check::of),
                    container.readiness().map(Check::of),
                    container.liveness().map(Check::of),
                    container.startup().map(Check::of),
                    container.stopGraceNanos(),
                    word(container.restart().mode()));
        }
    }

    @Json(name = "resources", value = "0 if not stated. Further resources have their own names.")
    record Amounts(
            long cpu,
            long memory,
            long disk,
            @Json(inline = true) Map<String, Long> others) {
        static Amounts of(Resources resources) {
            return new Amounts(
                    resources.cpuMillis(), resources.memoryBytes(), resources.diskBytes(), resources.others());
        }
    }

    @Json(name = "healthCheck", value = "A check of a container's health.")
    record Check(
            long delay, long interval, long timeout, int retries, int successes, long startPeriod, long startInterval) {
        static Check of(HealthCheck check) {
            return new Check(
                    check.delayNanos(),
                    check.intervalNanos(),
                    check.timeoutNanos(),
                    check.retries(),
                    check.successes(),
                    check.startPeriodNanos(),
                    check.startIntervalNanos());
        }
    }

    @Json("A machine named in the files.")
    record Machine(String name, Amounts capacity, Map<String, String> labels) {}

    @Json("A way into workloads.")
    record Route(String name, List<String> workloads, List<Integer> ports) {}

    @Json("A message about the files.")
    record Message(
            @Json("ignored: the key is not simulated") Finding.Kind kind,
            String file,
            @Json(POSITION) int line,
            @Json(POSITION) int column,

            @Json("Of the key, such as services.web.deploy.")
            String path,

            String text) {
        static Message of(Finding finding) {
            return new Message(
                    finding.kind(), finding.file(), finding.line(), finding.column(), finding.path(), finding.text());
        }
    }

    static ImportJson of(Imported imported) {
        return new ImportJson(
                1,
                word(imported.origin()),
                imported.isAccepted(),
                imported.workloads().stream().map(Workload::of).toList(),
                imported.machines().stream()
                        .map(each -> new Machine(each.name(), Amounts.of(each.capacity()), each.labels()))
                        .toList(),
                imported.routes().stream()
                        .map(each -> new Route(each.name(), each.workloads(), each.ports()))
                        .toList(),
                imported.findings().stream().map(Message::of).toList());
    }

    /** Writes a constant as a text, so that the schema stays open for further ones. */
    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
