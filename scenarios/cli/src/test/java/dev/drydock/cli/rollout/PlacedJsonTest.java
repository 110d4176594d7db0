package dev.drydock.cli.rollout;

import dev.drydock.cli.PrintedJson;
import dev.drydock.live.orchestration.ContainerEvent;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.PlacementEngine.Capacity;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.UpdateProgress;
import dev.drydock.report.json.JsonTree;
import dev.drydock.scenario.placed.LivePlacement;
import dev.drydock.scenario.placed.PlacedOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacedJsonTest {
    @Test
    void matchesTheSchema() {
        ContainerTimeline timeline = new ContainerTimeline(
                List.of(new ContainerEvent(5, ContainerEvent.What.STARTED, "web", "c1", 2, 0)),
                List.of(
                        new UpdateProgress(1, "web", UpdateProgress.State.UPDATING, ""),
                        new UpdateProgress(9, "web", UpdateProgress.State.COMPLETED, "done")));
        ContainerTimeline nothing = new ContainerTimeline(List.of(), List.of());
        List<TimelineComparison> services = List.of(
                TimelineComparison.of("web", List.of(timeline), timeline),
                TimelineComparison.of("web", List.of(nothing), timeline));
        String json = JsonTree.text(PlacedJson.of(new PlacedOutcome(
                new LivePlacement(null, true, List.of(), null, List.of("A note.")),
                new Capacity("Docker 27", 4000, 1 << 30),
                new StartCosts(List.of(1L), List.of(2L), List.of(3L), List.of(4L)),
                7,
                List.of(new PlacedOutcome.Part("the start", services)),
                List.of(timeline))));

        PrintedJson.assertMatchesSchema("rollout", json);
        PrintedJson.assertMatchesSchema("live", json);
    }
}
