package dev.drydock.paxos.multi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.paxos.Mistaken;
import dev.drydock.protocol.Protocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the laws and the schedules of {@link MultiPaxosScheduleTest} reveal mistakes in Multi-Paxos. Method: random
 * schedules with one mistake at a time, until a law is broken. The numbers are the maximum number of schedules for each
 * mistake; most are found in the first.
 */
@Tag("simulation")
class SeededMistakesTest {
    private static final MultiPaxosOptions OPTIONS = MultiPaxosOptions.DEFAULTS
            .withWindow(4)
            .withMaxValuesPerMessage(2)
            .withMaxBytesPerMessage(65_536)
            .withMaxInflightAccepts(4)
            .withReads(ReadMode.QUORUM);

    @Test
    void aForgottenPromiseIsFound() {
        assertFound(600, "forgets-promise");
    }

    @Test
    void answeringBeforeTheWriteIsDurableIsFound() {
        assertFound(300, "answers-before-durable");
    }

    @Test
    void countingItselfTooEarlyIsFound() {
        assertFound(600, "counts-own-copy-early");
    }

    @Test
    void acceptingBelowThePromiseIsFound() {
        assertFound(300, "accepts-below-promise");
    }

    @Test
    void ignoringWhatWasAcceptedIsFound() {
        assertFound(300, "ignores-accepted");
    }

    @Test
    void takingTheFirstValueInsteadOfTheHighestNumberedIsFound() {
        assertFound(2_000, "takes-first-value");
    }

    @Test
    void leadingWithoutKnowingWhatWasChosenIsFound() {
        assertFound(300, "ignores-chosen");
    }

    @Test
    void skippingAGapIsFound() {
        assertFound(300, "skips-gaps");
    }

    @Test
    void readingWithoutAskingIsFound() {
        assertFound(300, "reads-without-asking");
    }

    @Test
    void readingBeforeWhatPhase1BroughtIsChosenIsFound() {
        assertFound(2_000, "reads-before-recovery");
    }

    @Test
    void leadingWithOnePromiseTooFewIsFound() {
        assertFound(300, "one-promise-too-few");
    }

    @Test
    void reusingABallotIsFound() {
        assertFound(2_000, "reuses-ballots");
    }

    @Test
    void changingMembersAtOnceIsFound() {
        Odds restless = MultiPaxosWords.ODDS.withAdministration(30).withTimer(MultiPaxosTimer.LEADER, 10);
        MultiPaxosOptions options = OPTIONS.withWindow(3).withReads(ReadMode.LOG);
        int seeds = seedsUntilFound(600, mistaken("changes-members-at-once", options), restless);
        assertThat(seeds).isLessThan(600);
    }

    /** Phase-2 quorums of two and phase-1 quorums of two among five acceptors, which the options refuse. */
    @Test
    void quorumsThatNeedNotIntersectAreFound() {
        MultiPaxosOptions apart = OPTIONS.with().phase1Quorum(2).phase2Quorum(2).build();
        assertThat(apart.quorums().objection(5)).isPresent();
        assertThat(seedsUntilFound(300, new MultiPaxos(apart), MultiPaxosWords.ODDS))
                .isLessThan(300);
    }

    /** The leader's clock jumps back to a time before the group elected another leader. */
    @Test
    void aLeaseThatTrustsAClockThatJumpedIsFound() {
        MultiPaxosOptions leased = OPTIONS.withReads(ReadMode.LEASE);
        assertThat(readAfterAJump(new MultiPaxos(leased)).violations()).isEmpty();
        assertThat(readAfterAJump(mistaken("trusts-jumped-clock", leased)).violations())
                .anyMatch(violation -> violation.contains("read"));
    }

    private static Group<MultiPaxosState, MultiPaxosMessage> readAfterAJump(
            Protocol<MultiPaxosState, MultiPaxosMessage> protocol) {
        Group<MultiPaxosState, MultiPaxosMessage> group = MultiPaxosWords.group(3, protocol);
        group.startAll();
        group.timeout(1, MultiPaxosTimer.LEADER);
        group.deliverAll();
        group.write(1, 1, "x");
        group.deliverAll();
        group.read(1, 2);
        // n1 is cut off for a second; the leases that the others granted end, and n2 leads and writes.
        group.isolate(1);
        group.pass(1_000_000_000);
        for (int number = 1; number <= 3; number++) {
            group.timeout(number, MultiPaxosTimer.LEASE);
        }
        group.timeout(2, MultiPaxosTimer.LEADER);
        group.deliverAll();
        group.write(2, 3, "y");
        group.deliverAll();
        assertThat(group.acknowledged()).isEqualTo(2);
        // n1 reads its clock, which then jumps back.
        group.read(1, 4);
        group.deliverAll();
        group.jumpClock(1, -1_000_000_000);
        group.read(1, 5);
        group.deliverAll();
        return group;
    }

    private static Protocol<MultiPaxosState, MultiPaxosMessage> mistaken(String name, MultiPaxosOptions options) {
        return Mistaken.create(new MultiPaxosProvider(), name, options);
    }

    private static void assertFound(int within, String mistake) {
        if (seedsUntilFound(within, mistaken(mistake, OPTIONS), MultiPaxosWords.ODDS) == within) {
            fail("none of " + within + " schedules broke an invariant");
        }
    }

    static int seedsUntilFound(int within, Protocol<MultiPaxosState, MultiPaxosMessage> protocol, Odds odds) {
        for (int seed = 0; seed < within; seed++) {
            Group<MultiPaxosState, MultiPaxosMessage> group = MultiPaxosWords.group(3 + 2 * (seed % 2), protocol);
            if (odds.administer() > 0) {
                group.addSpare();
                group.addSpare();
            }
            new RandomSchedule(group, odds, seed).run(1_500);
            if (!group.violations().isEmpty()) {
                return seed;
            }
        }
        return within;
    }
}
