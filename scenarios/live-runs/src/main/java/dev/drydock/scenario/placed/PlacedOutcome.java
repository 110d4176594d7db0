package dev.drydock.scenario.placed;

import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.PlacementEngine.Capacity;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.UpdateProgress;
import java.util.List;

/**
 * Results of a placement scenario on a real engine, compared with the model.
 *
 * @param costs overhead of containers on the engine, which was given to the model
 * @param stopLagNanos additional time, compared with the model, until the orchestrator signalled a process to stop
 * @param parts the start, then each change
 * @param measured one timeline for each part
 */
public record PlacedOutcome(
        LivePlacement placement,
        Capacity engine,
        StartCosts costs,
        long stopLagNanos,
        List<Part> parts,
        List<ContainerTimeline> measured) {
    public PlacedOutcome {
        parts = List.copyOf(parts);
        measured = List.copyOf(measured);
    }

    /**
     * The time from one change to the next.
     *
     * @param title a description for users
     */
    public record Part(String title, List<TimelineComparison> services) {
        public Part {
            services = List.copyOf(services);
        }

        /** True if every service behaved as predicted. */
        public boolean holds() {
            return services.stream().allMatch(TimelineComparison::holds);
        }
    }

    /** True if every change went as predicted; without changes, if the start did. */
    public boolean holds() {
        return parts.stream().skip(parts.size() > 1 ? 1 : 0).allMatch(Part::holds);
    }

    /** Returns the update of the last part, which must be that of one service. */
    public TimelineComparison update() {
        return parts.getLast().services().getFirst();
    }

    /** True if the engine completed that update, and neither paused it nor rolled it back. */
    public boolean isUpdated() {
        TimelineComparison update = update();
        // Compose reports no state of an update.
        return update.measured()
                .map(UpdateProgress.State.COMPLETED::equals)
                .orElse(!placement.swarm() && update.total().measured().isPresent());
    }
}
