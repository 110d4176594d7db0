package dev.drydock.cli.rollout;

import dev.drydock.live.orchestration.ContainerEvent;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.UpdateProgress;
import dev.drydock.record.Json;
import dev.drydock.scenario.placed.PlacedOutcome;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Results of a placement scenario on a real engine and in the model, as JSON. */
@Json(
        name = "placed",
        value = "An update on a real engine and in the model, with --live. Times are in nanoseconds since the change"
                + " was requested.")
public record PlacedJson(
        String engine,
        List<String> notes,

        @Json("Measured times of containers on this engine.")
        StartCosts costs,

        long stopLagNanos,
        List<Part> parts,
        List<Timeline> measured,
        @Json("Whether the model was close enough.") boolean holds) {

    @Json("A part of the scenario.")
    record Part(String title, List<Service> services) {
        static Part of(PlacedOutcome.Part part) {
            return new Part(
                    part.title(), part.services().stream().map(Service::of).toList());
        }
    }

    @Json("A workload.")
    record Service(
            String workload,

            @Json(value = "How its update ends in the model.", nullable = true)
            Optional<String> foretold,

            @Json(value = "How it ended.", nullable = true) Optional<String> measured,
            Step total,
            List<Step> steps,
            boolean holds) {
        static Service of(TimelineComparison service) {
            return new Service(
                    service.workload(),
                    service.predicted().map(UpdateProgress.State::words),
                    service.measured().map(UpdateProgress.State::words),
                    Step.of(service.total()),
                    service.steps().stream().map(Step::of).toList(),
                    service.holds());
        }
    }

    @Json(name = "step", value = "A step.")
    record Step(
            String what,

            @Json(value = "null if the model has no such step.", nullable = true)
            OptionalLong foretoldNanos,

            @Json(value = "null if it was not seen.", nullable = true)
            OptionalLong measuredNanos,

            boolean holds) {
        static Step of(TimelineComparison.Step step) {
            return new Step(step.what(), step.predicted(), step.measured(), step.holds());
        }
    }

    @Json("What happened on the engine in one part.")
    record Timeline(List<Event> events, List<Progress> progress) {
        static Timeline of(ContainerTimeline timeline) {
            return new Timeline(
                    timeline.events().stream().map(Event::of).toList(),
                    timeline.progress().stream().map(Progress::of).toList());
        }
    }

    @Json("An event of a container.")
    record Event(
            long nanos,
            @Json("Such as STARTED.") String what,
            String workload,
            String container,
            @Json("From 1; increased by each update.") int revision,
            @Json("Exit status, if it ended.") int code) {
        static Event of(ContainerEvent event) {
            return new Event(
                    event.nanos(),
                    event.what().name(),
                    event.workload(),
                    event.container(),
                    event.revision(),
                    event.code());
        }
    }

    @Json("A state of an update.")
    record Progress(
            long nanos,
            String workload,
            @Json("Such as COMPLETED.") String state,
            String message) {
        static Progress of(UpdateProgress progress) {
            return new Progress(
                    progress.nanos(), progress.workload(), progress.state().name(), progress.message());
        }
    }

    static PlacedJson of(PlacedOutcome outcome) {
        return new PlacedJson(
                outcome.engine().name(),
                outcome.placement().notes(),
                outcome.costs(),
                outcome.stopLagNanos(),
                outcome.parts().stream().map(Part::of).toList(),
                outcome.measured().stream().map(Timeline::of).toList(),
                outcome.holds());
    }
}
