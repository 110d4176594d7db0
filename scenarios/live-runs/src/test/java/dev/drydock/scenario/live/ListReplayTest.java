package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.Measures;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListReplayTest {
    private static final long SECOND = 1_000_000_000;
    private static final long START = 500 * SECOND;
    private static final Condition DOWN = Condition.of(List.of(new Trouble.Crash(false)));

    private static long at(int seconds) {
        return START + seconds * SECOND;
    }

    private static LiveEvent listed(int seconds, String servers) {
        return new LiveEvent(at(seconds), "b1", LiveEvent.What.LISTED, servers, 0);
    }

    private static Unserved.Pick pick(int seconds, int server) {
        return new Unserved.Pick(at(seconds), server);
    }

    /** In a run of 20 s, s2 is killed after 4 s, and s3, which is down at first, starts after 10 s. */
    private static TrialData.Lists replay(List<List<Unserved.Pick>> failed, LiveEvent... lists) {
        List<LiveEvent> events = new ArrayList<>(List.of(listed(-2, "[0]"), listed(-1, "[0,1]")));
        events.addAll(List.of(lists));
        events.add(new LiveEvent(at(9), "s3", LiveEvent.What.READY, "", 0));
        events.add(new LiveEvent(
                at(10), "s3", LiveEvent.What.CONDITION, Plans.json().writeValueAsString(Condition.WELL), 0));
        ListReplay replay = new ListReplay(
                new Window(0, 20 * SECOND, SECOND), START, List.of(Condition.WELL, Condition.WELL, DOWN), 1);
        replay.add(
                events,
                List.of(
                        new ControllerAction(at(2), ControllerAction.What.DOWN, "n1", "", null, 0),
                        new ControllerAction(at(4), ControllerAction.What.DOWN, "s2", "", null, 0)),
                List.of("s1", "s2", "s3"),
                List.of("b1"));
        replay.add(new Unserved(failed, true));
        return replay.measure("api");
    }

    @Test
    void eachMistakeOfTheListIsMeasuredWithItsLosses() {
        TrialData.Lists lists = replay(
                List.of(List.of(pick(3, 1)), List.of(pick(5, 0), pick(5, 1), pick(6, 1)), List.of(pick(15, -1))),
                listed(7, "[0]"),
                listed(12, "[0,2]"),
                listed(14, "[]"),
                listed(16, "[0,2]"),
                listed(21, "[]"));

        assertThat(lists.measures())
                .containsEntry("discovery.deadListed", 3e9)
                .containsEntry("discovery.newWait", 2e9)
                .containsEntry("discovery.livingRemoved", 2.0)
                .containsEntry("discovery.lost.dead", 1.0)
                .containsEntry("discovery.lost.new", 0.0)
                .containsEntry("discovery.lost.removed", 1.0)
                .containsEntry(Measures.STALE, 7 / 20.0);
        assertThat(lists.censored()).isEmpty();
    }

    @Test
    void aServerThatIsNeverRemovedGivesOnlyALowerBound() {
        assertThat(replay(List.of()).censored()).containsEntry("discovery.deadListed", 16e9);
    }
}
