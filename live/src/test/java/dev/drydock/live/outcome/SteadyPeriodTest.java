package dev.drydock.live.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.Action;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveCounters.Counted;
import dev.drydock.record.LiveCounters.Period;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SteadyPeriodTest {

    private static final long SECOND = 1_000_000_000L;
    private static final long BEGAN = 500 * SECOND;
    private static final List<String> NODES = List.of("n1", "n2");

    private final List<LiveEvent> events = new ArrayList<>(List.of(role(-1, "n1", "LEADER")));
    private final List<ControllerAction> actions = new ArrayList<>();

    @Test
    void aReadingWithoutTheStoresMetricsIsSkipped() {
        Period period = period().orElseThrow();
        assertThat(period.succeeded()).isEqualTo(18);
        assertThat(period.busyCores()).isEqualTo(1);
        assertThat(period.nodes().getFirst().nanos()).isEqualTo(17 * SECOND);
        assertThat(period.nodes().getFirst().perSecond(LiveCounters.SYNCS)).isEqualTo(10);
    }

    @Test
    void itIsTheLongestReignBeforeTheFirstFault() {
        events.addAll(List.of(role(4, "n1", "FOLLOWER"), role(5, "n2", "LEADER")));
        actions.add(new ControllerAction(BEGAN + 9 * SECOND, ControllerAction.What.DOWN, "n2", "crash", null, 0));
        Period period = period().orElseThrow();
        assertThat(List.of(period.fromNanos(), period.toNanos())).containsExactly(5 * SECOND, 9 * SECOND);
        assertThat(period.nodes()).extracting(Counted::leader).containsExactly(false, true);
        assertThat(period.nodes().getLast().counters()).containsEntry(LiveCounters.PROCESSOR, SECOND);
    }

    @Test
    void aRestartEndsIt() {
        events.add(new LiveEvent(BEGAN + 15 * SECOND, "n2", LiveEvent.What.STARTED, "", 0));
        assertThat(period().orElseThrow().toNanos()).isEqualTo(15 * SECOND);
    }

    @Test
    void aFaultInTheWarmUpLeavesNone() {
        actions.add(new ControllerAction(BEGAN + SECOND, ControllerAction.What.PAUSED, "n2", "pause", null, 0));
        assertThat(period()).isEmpty();
    }

    private static LiveEvent role(int second, String node, String role) {
        return new LiveEvent(BEGAN + second * SECOND, node, LiveEvent.What.ROLE, role, 1);
    }

    /** Each second has an operation and a reading; the reading at the end of the warm-up lacks the syncs. */
    private Optional<Period> period() {
        List<CounterReading> readings = new ArrayList<>();
        List<TrialData.Attempted> operations = new ArrayList<>();
        for (long second = 0; second <= 20; second++) {
            long at = second * SECOND;
            TreeMap<String, Long> counters = new TreeMap<>(Map.of(LiveCounters.PROCESSOR, at / 4));
            if (second != 2) {
                counters.put(LiveCounters.SYNCS, 10 * second);
            }
            NODES.forEach(node -> readings.add(new CounterReading(BEGAN + at, node, counters)));
            operations.add(new TrialData.Attempted(
                    new Operation(0, new Action.Write("k", "v"), at, at, at + 5, Outcome.OK), at + 5, 1));
        }
        TrialData data = new TrialData(
                1,
                1,
                BEGAN,
                new Window(2 * SECOND, 20 * SECOND, SECOND),
                NODES,
                NODES,
                events,
                actions,
                Optional.of(operations),
                List.of(),
                List.of(),
                readings,
                operations.size(),
                Optional.empty(),
                TrialData.Layout.NONE,
                List.of());
        return SteadyPeriod.of(0, data, List.of(), new MachineUse(OptionalDouble.of(0.5), Set.of()), 2);
    }
}
