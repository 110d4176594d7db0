package dev.drydock.manifest.rollout;

import dev.drydock.manifest.change.Consequence;
import dev.drydock.record.Json;
import dev.drydock.report.JsonReport;
import java.util.List;
import java.util.Optional;

/** Predicted effects of changed files as JSON. */
@Json(name = "changes", value = "What changed files restart.")
public record ChangeJson(
        @Json(value = "Version of this format.", oneOf = "1")
        int format,

        List<Forecast> targets) {

    @Json("One way to deploy them.")
    record Forecast(
            @Json("Such as docker stack deploy.") String command,
            List<Workload> workloads,

            @Json(
                    value = "What is ignored in the files although it can change the answer; whole sentences.",
                    omitEmpty = true)
            List<String> warnings,

            @Json("The simulated update, if something is replaced.")
            Optional<JsonReport> updates,

            @Json(value = "Where scaling up, or a new workload, fails.", omitEmpty = true)
            List<Growth.Shortfall> shortfalls,

            @Json(
                    value = "A clause for each Service that loses all its pods, which fails the change.",
                    omitEmpty = true)
            List<String> emptiedServices) {
        static Forecast of(ChangeForecast forecast) {
            return new Forecast(
                    forecast.target().command(),
                    forecast.consequences().stream().map(Workload::of).toList(),
                    forecast.warnings(),
                    forecast.run().map(UpdateForecast::json),
                    forecast.growth().shortfalls(),
                    forecast.emptiedServices());
        }
    }

    @Json("A workload that differs.")
    record Workload(
            String name,
            @Json("Such as replaced.") String effect,

            @Json("Changed keys; those of a pod template are relative to it.")
            List<String> keys,

            @Json(omitEmpty = true) String note) {
        static Workload of(Consequence each) {
            List<String> keys = each.keys().stream()
                    .map(key -> key.replaceFirst("^spec\\.template\\.", ""))
                    .toList();
            return new Workload(each.workload(), each.effect().text(), keys, each.note());
        }
    }

    public static ChangeJson of(List<ChangeForecast> all) {
        return new ChangeJson(1, all.stream().map(Forecast::of).toList());
    }
}
