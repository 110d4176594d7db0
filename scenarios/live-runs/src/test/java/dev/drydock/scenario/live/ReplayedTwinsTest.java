package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.outcome.LiveOutcome;
import dev.drydock.record.Checks;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Given the events of a simulated trial, the judge of live trials comes to the same measures and checks. No clock is involved,
 * so they must be equal. The properties {@code first} and {@code count} choose the scenarios. In about one of 1,500, only the
 * simulation sees a collapse, because live clients put half of their timeouts down to a stopped node.
 */
@Tag("simulation")
class ReplayedTwinsTest {
    private static final long END = 12_000_000_000L;

    /** These come from the counters of processes, or only simulations have them. */
    private static final Pattern NOT_REPLAYED =
            Pattern.compile("[bB]ytes|[mM]essages|syncs|utilisation|window|follower|fastCommits|rejectedOutOfOrder");

    /** The timeline lacks the election that precedes a running start. */
    private static final Pattern OF_ELECTIONS = Pattern.compile("first|lastingLeader|elections|split");

    /** From outside, nothing shows whether operations wait for one of these faults or in a queue. */
    private static final Pattern UNSEEN = Pattern.compile("slowDisk:|clock:|, network:");

    static LongStream seeds() {
        long first = Long.getLong("first", 1);
        return LongStream.range(first, first + Long.getLong("count", 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSameEventsGetTheSameJudgement(long seed) {
        String text = DrawnScenarios.ofGroup(seed);
        RecordedAsLive twins = new RecordedAsLive(LiveTrialPlans.lasting("12s", text), seed);

        Map<String, Object> live =
                judgement(LiveOutcome.of(twins.data()).trial().record(), text);
        Map<String, Object> simulated = judgement(twins.simulated.record(), text);

        assertThat(live)
                .as(text)
                .containsKeys(Checks.PROGRESS, Checks.COMPLETE)
                .usingRecursiveComparison()
                .withEqualsForType(ReplayedTwinsTest::isClose, Double.class)
                .isEqualTo(simulated);
    }

    private static Map<String, Object> judgement(TrialRecord trial, String text) {
        Map<String, Object> all = new TreeMap<>(trial.measures());
        trial.censored().forEach((name, value) -> all.put("unended " + name, value));
        all.keySet()
                .removeIf(name -> NOT_REPLAYED.matcher(name).find()
                        || (text.contains("start: running")
                                && OF_ELECTIONS.matcher(name).find())
                        || (name.equals(Measures.OVERLOADED)
                                && UNSEEN.matcher(text).find()));
        trial.verdicts().stream()
                .filter(verdict -> List.of(Checks.PROGRESS, Checks.COMPLETE).contains(verdict.name()))
                .forEach(verdict -> all.put(verdict.name(), verdict));
        all.put(
                "faults",
                trial.faults().stream()
                        .map(band -> band.what() + " " + band.fromNanos() + ".." + Math.min(END, band.untilNanos()))
                        .sorted()
                        .toList());
        return all;
    }

    /** Roles are replayed a nanosecond late, which shows in long times. */
    private static boolean isClose(double one, double other) {
        return Math.abs(one - other) <= Math.abs(other) / 1e6;
    }
}
