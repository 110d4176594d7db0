package dev.drydock.cli.rollout;

import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.TimelineComparison.Step;
import dev.drydock.live.orchestration.UpdateProgress;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.PrettyJson;
import dev.drydock.scenario.placed.PlacedOutcome;
import dev.drydock.scenario.placed.PlacedOutcome.Part;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Results of a placement scenario on a real engine and in the model, as JSON. Times are in nanoseconds since the change
 * was requested.
 */
final class PlacedJson {
    private PlacedJson() {}

    static String of(PlacedOutcome outcome) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("engine", outcome.engine().name());
        all.put("notes", outcome.placement().notes());
        all.put("costs", costs(outcome.costs()));
        all.put("stopLagNanos", outcome.stopLagNanos());
        all.put("parts", outcome.parts().stream().map(PlacedJson::part).toList());
        all.put(
                "measured",
                outcome.measured().stream().map(PlacedJson::timeline).toList());
        all.put("holds", outcome.holds());
        return PrettyJson.of(all);
    }

    private static Map<String, Object> costs(StartCosts costs) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("create", costs.create());
        all.put("start", costs.start());
        all.put("boot", costs.boot());
        all.put("stop", costs.stop());
        return all;
    }

    private static Map<String, Object> timeline(ContainerTimeline timeline) {
        return JsonMap.of(
                "events",
                timeline.events().stream()
                        .map(each -> JsonMap.of(
                                "nanos", each.nanos(),
                                "what", each.what().name(),
                                "workload", each.workload(),
                                "container", each.container(),
                                "revision", each.revision(),
                                "code", each.code()))
                        .toList(),
                "progress",
                timeline.progress().stream()
                        .map(each -> JsonMap.of(
                                "nanos", each.nanos(),
                                "workload", each.workload(),
                                "state", each.state().name(),
                                "message", each.message()))
                        .toList());
    }

    private static Map<String, Object> part(Part part) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("title", part.title());
        all.put("services", services(part.services()));
        return all;
    }

    private static List<Map<String, Object>> services(List<TimelineComparison> services) {
        return services.stream().map(PlacedJson::service).toList();
    }

    private static Map<String, Object> service(TimelineComparison service) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("workload", service.workload());
        all.put("foretold", service.predicted().map(UpdateProgress.State::words).orElse(null));
        all.put("measured", service.measured().map(UpdateProgress.State::words).orElse(null));
        all.put("total", step(service.total()));
        all.put("steps", service.steps().stream().map(PlacedJson::step).toList());
        all.put("holds", service.holds());
        return all;
    }

    private static Map<String, Object> step(Step step) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("what", step.what());
        all.put("foretoldNanos", orNull(step.predicted()));
        all.put("measuredNanos", orNull(step.measured()));
        all.put("holds", step.holds());
        return all;
    }

    private static Long orNull(OptionalLong time) {
        return time.isPresent() ? time.getAsLong() : null;
    }
}
