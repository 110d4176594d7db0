package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Zab.Bug;
import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.check.schedule.guided.Strategy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StrategiesTest {
    private static final Limits THREE = Limits.of(3).withProgress(true);

    private static GuidedSearch<?, ?, ?> search(Bug bug, Limits limits, List<Strategy> strategies) {
        return new GuidedSearch<>(new Zab(bug), new Zab.Options(), limits, 1, strategies);
    }

    /** Runs one schedule at a time, so that none follows the first failure. */
    private static Optional<Failure> first(GuidedSearch<?, ?, ?> search, int most) {
        Optional<Failure> found = Optional.empty();
        for (int left = most; left > 0 && found.isEmpty(); left--) {
            found = search.run(1);
        }
        return found;
    }

    @ParameterizedTest
    @CsvSource({
        "TORN_STEPS, EPOCH_BEFORE_HISTORY, 20",
        "TORN_STEPS, FORGETS_PROMISE, 20",
        "TORN_STEPS, ACK_BEFORE_DISK, 150",
        "TORN_STEPS, LAST_ZXID_ONLY, 150",
        "HELD_REPLIES, KEEPS_TAIL, 5",
        "FAR_BEHIND, BATCH_TAKES_TAIL, 60"
    })
    void aStrategySoonFindsItsKindOfBug(Strategy strategy, Bug bug, int schedules) {
        assertThat(first(search(bug, THREE, List.of(strategy)), schedules)
                        .orElseThrow()
                        .law())
                .isIn(Group.CLIENT_LAWS);
    }

    @Test
    void aHeldReplyGivesAShortCounterexampleThatReplays() {
        GuidedSearch<?, ?, ?> search = search(Bug.OLD_ACK, THREE, List.of(Strategy.HELD_REPLIES));
        Failure found = first(search, 15).orElseThrow();

        Failure reduced = new Reducer(search::group, found.law(), 10_000)
                .reduce(3, 0, found.events())
                .failure();

        Group<?, ?> group = search.group(reduced.members(), 0);
        assertThat(reduced.events()).hasSizeLessThan(60).allMatch(event -> event.perform(group));
        assertThat(group.violations()).contains(reduced.violation());
    }

    @Test
    void aLeaderThatNeverResendsIsStuckWithoutASecondElection() {
        Failure found = first(search(Bug.NEVER_RESENDS, THREE, List.of(Strategy.LOSS_UNDER_LEADER)), 10)
                .orElseThrow();

        assertThat(found.law()).isEqualTo(FairEnding.LAW);
        assertThat(found.events())
                .filteredOn(event -> event instanceof Action.Timeout timeout && timeout.timer() == Zab.Timer.ELECTION)
                .hasSize(1);
    }

    @Test
    void theFirstStressSchedulesHaveALongLogAndCheckProgressAfterIt() {
        List<Strategy> all = Strategy.stress();

        assertThat(first(search(Bug.COUNT_IN_A_BYTE, THREE, all), all.size())
                        .orElseThrow()
                        .law())
                .isEqualTo(FairEnding.LAW);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOSS_UNDER_LEADER", "TORN_STEPS", "HELD_REPLIES", "FAR_BEHIND", "LONG_LOG"})
    void theCorrectProtocolPassesInGroupsOfAnySize(Strategy strategy) {
        for (int members : List.of(1, 2, 5)) {
            GuidedSearch<?, ?, ?> search = search(Bug.NONE, THREE.withMembers(members), List.of(strategy));

            assertThat(search.run(2)).isEmpty();
            assertThat(search.coverage().acknowledgedWrites()).isPositive();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TORN_STEPS, EPOCH_BEFORE_HISTORY, CRASH",
        "HELD_REPLIES, OLD_ACK, SLOW_DISK",
        "LOSS_UNDER_LEADER, NEVER_RESENDS, LOSS"
    })
    void aFaultThatIsLeftOutDoesNotHappen(Strategy strategy, Bug bug, Fault needed) {
        assertThat(search(bug, THREE.without(needed), List.of(strategy)).run(15))
                .isEmpty();
    }
}
