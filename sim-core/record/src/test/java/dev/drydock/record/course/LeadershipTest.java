package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.Role;
import dev.drydock.record.Measures;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    private final Leadership leadership = new Leadership(3, new Window(100, 1_000, 100), new Nothing());

    LeadershipTest() {
        for (int node = 0; node < 3; node++) {
            leadership.setRunning(0, node, true);
        }
    }

    @Test
    void leaderlessTimeIsThatWithoutARunningLeaderOfTheHighestTerm() {
        leadership.changeRole(150, 0, Role.CANDIDATE, 1);
        leadership.changeRole(200, 0, Role.LEADER, 1);
        leadership.crash(300, 0);
        leadership.changeRole(450, 1, Role.LEADER, 2);
        leadership.setRunning(500, 1, false);
        leadership.setRunning(520, 1, true);
        assertThat(measured(1_000))
                .containsEntry(Measures.LEADERLESS_TOTAL, 100.0 + 150 + 20)
                .containsEntry(Measures.LEADERLESS_LONGEST, 150.0)
                .containsEntry(Measures.LEADERLESS_MEAN, 85.0)
                .containsEntry(Measures.FIRST_TIMEOUT, 150.0)
                .containsEntry(Measures.FIRST_LEADER, 200.0);
    }

    @Test
    void anOldLeaderCountsUntilAHigherTermIsLedAndNotAfterThat() {
        leadership.changeRole(50, 0, Role.LEADER, 1);
        leadership.changeRole(400, 1, Role.CANDIDATE, 2);
        leadership.changeRole(500, 1, Role.LEADER, 2);
        assertThat(leadership.leader()).isEqualTo(1);
        leadership.crash(600, 1);
        assertThat(leadership.leader()).isZero();
        assertThat(measured(1_000)).containsEntry(Measures.LEADERLESS_TOTAL, 400.0);
    }

    @Test
    void anElectionIsSplitWhenNobodyWinsItsTermAndAnotherFollows() {
        leadership.changeRole(10, 0, Role.PRE_CANDIDATE, 0);
        leadership.changeRole(20, 0, Role.CANDIDATE, 1);
        leadership.changeRole(20, 1, Role.CANDIDATE, 1);
        assertThat(measured(30))
                .containsEntry(Measures.ELECTIONS, 1.0)
                .containsEntry(Measures.SPLIT_VOTES, 0.0)
                .doesNotContainKey(Measures.SPLIT)
                .containsEntry(Measures.FIRST_TIMEOUT, 10.0);
        leadership.changeRole(40, 0, Role.CANDIDATE, 2);
        leadership.changeRole(50, 0, Role.LEADER, 2);
        assertThat(measured(60))
                .containsEntry(Measures.ELECTIONS, 2.0)
                .containsEntry(Measures.SPLIT_VOTES, 1.0)
                .containsEntry(Measures.SPLIT, 1.0);
    }

    @Test
    void whereNobodyPlaysAPartNobodyOughtToLead() {
        assertThat(measured(1_000)).isEmpty();
    }

    @Test
    void withoutALeaderAllTimeIsLeaderless() {
        leadership.changeRole(0, 0, Role.FOLLOWER, 0);
        assertThat(measured(1_000))
                .containsEntry(Measures.LEADERLESS_TOTAL, 900.0)
                .containsEntry(Measures.LEADERLESS_LONGEST, 900.0)
                .doesNotContainKeys(Measures.LEADERLESS_MEAN, Measures.FIRST_LEADER, Measures.FIRST_TIMEOUT);
    }

    @Test
    void withoutALeaderEveryTimeUntilOneIsOpen() {
        leadership.changeRole(0, 0, Role.FOLLOWER, 0);
        assertThat(censored(measured(1_000)))
                .containsEntry(Measures.FIRST_LEADER, 1_000.0)
                .containsEntry(Measures.LASTING_LEADER, 1_000.0)
                .containsEntry(Measures.FIRST_TIMEOUT, 1_000.0)
                .containsEntry(Measures.LEADERLESS_LONGEST, 900.0)
                .doesNotContainKey(Measures.LEADERLESS_MEAN);
    }

    @Test
    void aLossThatIsNotOverLastsAtLeastToTheEnd() {
        leadership.changeRole(50, 0, Role.LEADER, 1);
        leadership.crash(700, 0);
        Map<String, Double> measures = measured(1_000);
        assertThat(measures).containsEntry(Measures.LEADERLESS_MEAN, 300.0);
        assertThat(censored(measures))
                .containsEntry(Measures.LEADERLESS_MEAN, 300.0)
                .containsEntry(Measures.LEADERLESS_LONGEST, 300.0)
                .containsEntry(Measures.LEADERLESS_TOTAL, 300.0)
                .doesNotContainKey(Measures.FIRST_LEADER);
    }

    @Test
    void whatIsOverIsNotOpen() {
        leadership.changeRole(200, 0, Role.LEADER, 1);
        leadership.crash(300, 0);
        leadership.changeRole(400, 1, Role.LEADER, 2);
        assertThat(censored(measured(1_000))).isEmpty();
    }

    @Test
    void aLeaderThatIsDeposedWithinASecondHasNotLasted() {
        long second = 1_000_000_000;
        Leadership group = new Leadership(3, new Window(0, 10 * second, second), new Nothing());
        group.setRunning(0, 0, true);
        group.setRunning(0, 1, true);
        group.changeRole(second, 0, Role.LEADER, 1);
        group.changeRole(second + 80_000_000, 0, Role.FOLLOWER, 2);
        group.changeRole(2 * second, 1, Role.LEADER, 2);
        group.changeRole(4 * second, 0, Role.LEADER, 3);
        Map<String, Double> measures = new TreeMap<>();
        group.measure(10 * second, measures);
        assertThat(measures)
                .containsEntry(Measures.FIRST_LEADER, 1.0 * second)
                .containsEntry(Measures.LASTING_LEADER, 2.0 * second);
    }

    private Map<String, Double> censored(Map<String, Double> measures) {
        Map<String, Double> times = new TreeMap<>();
        leadership.censored(1_000, measures, times);
        return times;
    }

    private Map<String, Double> measured(long until) {
        Map<String, Double> measures = new TreeMap<>();
        leadership.measure(until, measures);
        return measures;
    }

    private static final class Nothing implements Leadership.Sent {
        @Override
        public long messages() {
            return 0;
        }

        @Override
        public long bytes() {
            return 0;
        }
    }
}
