package dev.drydock.cli.manifest;

import dev.drydock.imports.Importer;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Source;
import dev.drydock.record.Json;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Map;

/** Imported proxies, traces and latency as JSON. */
@Json(name = "setup", value = "Imported configurations of proxies, traces and measured latency.")
public record SetupJson(
        @Json(value = "Version of this format.", oneOf = "1")
        int format,

        @Json("The format of each file, by its name.") Map<String, String> files,
        @Json("In the order of the scenario.") List<Service> services,
        @Json("Sentences about what was read.") List<String> notes,
        @Json("The text that --scenario writes.") String scenario) {

    @Json(name = "service", value = "A backend, an upstream, a cluster or a traced service.")
    record Service(
            @Json("Its name in the scenario.") String name,
            @Json("Number of servers.") int servers,
            @Json("Name of the balancing policy.") String policy,
            @Json("The services that it calls.") List<String> calls,
            @Json("Values that no file or option gave.") List<Guess> guesses,

            @Json("What could change the answer, but is not simulated as written.")
            List<Omitted> ignored) {}

    @Json("A guessed value.")
    record Guess(
            @Json("Path below the service.") String key,
            @Json("As YAML.") String value,
            @Json("Why it was guessed.") String reason) {}

    @Json("A directive that is left out or approximated.")
    record Omitted(
            @Json("Its name, without its value.") String directive,
            @Json("The file that has it.") String file,
            @Json(ImportJson.POSITION) int line,

            @Json("What is simulated in its place; may be empty.")
            String instead) {}

    static SetupJson of(Importer.Result result) {
        List<Service> services = result.scenario().services().stream()
                .flatMap(spec -> result.draft().find(spec.name()).map(draft -> service(spec, draft)).stream())
                .toList();
        return new SetupJson(1, result.formats(), services, result.draft().notes(), result.text());
    }

    private static Service service(ServiceSpec spec, DraftService draft) {
        return new Service(
                spec.name(),
                spec.servers().servers().size(),
                spec.balancer().policies().getFirst().provider().name(),
                draft.calls().stream()
                        .map(DraftService.Call::service)
                        .distinct()
                        .toList(),
                draft.settings().all().entrySet().stream()
                        .filter(each -> each.getValue().source().kind() == Source.Kind.GUESS)
                        .map(each -> new Guess(
                                each.getKey(),
                                each.getValue().yaml(),
                                each.getValue().source().detail()))
                        .toList(),
                draft.ignored().stream()
                        .distinct()
                        .map(each -> new Omitted(
                                each.directive(),
                                each.place().file(),
                                each.place().line(),
                                each.instead()))
                        .toList());
    }
}
