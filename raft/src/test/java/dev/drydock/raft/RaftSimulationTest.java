package dev.drydock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.RandomSchedule;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** Goal: no schedule breaks a law, and the group makes progress after every one of them. */
@Tag("simulation")
class RaftSimulationTest {

    @Property(tries = 500)
    void keepsItsPromisesUnderAnySchedule(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 5) int size,
            @ForAll boolean preVote,
            @ForAll boolean checkQuorum,
            @ForAll boolean small,
            @ForAll @IntRange(min = 0, max = 12) int snapshotEvery) {
        play(seed, size, options(preVote, checkQuorum, small, snapshotEvery));
    }

    @Tag("long")
    @Property(tries = 50_000)
    void keepsItsPromisesUnderManySchedules(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 7) int size,
            @ForAll boolean preVote,
            @ForAll boolean checkQuorum,
            @ForAll boolean small,
            @ForAll @IntRange(min = 0, max = 12) int snapshotEvery) {
        play(seed, size, options(preVote, checkQuorum, small, snapshotEvery));
    }

    /**
     * Returns options for a schedule.
     *
     * @param small whether messages, windows and queues are so small that their limits are reached
     * @param snapshotEvery number of entries between snapshots, with the minimum kept before them; odd numbers also
     *     turn on reads by followers
     */
    private static RaftOptions options(boolean preVote, boolean checkQuorum, boolean small, int snapshotEvery) {
        return RaftOptions.DEFAULTS
                .withPreVote(preVote)
                .withCheckQuorum(checkQuorum)
                .withMaxEntriesPerAppend(small ? 2 : 1_024)
                .withMaxBytesPerAppend(small ? 64 : 65_536)
                .withMaxInflightAppends(small ? 2 : 64)
                .withMaxPending(small ? 8 : 1_024)
                .withMaxInflightBytes(small ? 100 : 1 << 20)
                .withSnapshots(snapshotEvery, snapshotEvery % 3, small ? 7 : 1_024)
                .withFollowerReads(snapshotEvery % 2 == 1);
    }

    private static void play(long seed, int size, RaftOptions options) {
        Group<RaftState, RaftMessage> group = RaftWords.group(size, new Raft(options));
        RandomSchedule schedule = new RandomSchedule(group, RaftWords.ODDS, seed);
        schedule.run(3_000);
        assertThat(group.violations()).isEmpty();

        int before = group.acknowledged();
        schedule.heal();
        assertThat(group.violations()).isEmpty();
        assertThat(group.acknowledged()).isGreaterThan(before);
        for (int number = 2; number <= size; number++) {
            assertThat(group.state(number).lastApplied())
                    .isEqualTo(group.state(1).lastApplied());
            assertThat(group.node(number).writes("word"))
                    .isEqualTo(group.node(1).writes("word"));
        }
    }
}
