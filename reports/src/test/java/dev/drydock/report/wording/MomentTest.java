package dev.drydock.report.wording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.SampleFailures;
import dev.drydock.verdict.Moment;
import org.junit.jupiter.api.Test;

class MomentTest {
    private final TrialRecord trial =
            SampleFailures.twoLeaders().variants().getFirst().trials().get(1);

    private long of(TrialRecord of, String check, String detail) {
        return Moment.of(of, new Verdict(check, Verdict.Status.BROKEN, detail)).orElse(-1);
    }

    @Test
    void aWrongAnswerIsSeenWhenItArrives() {
        assertThat(of(trial, "linearizable", "no order explains it")).isEqualTo(21_416_000_000L);
        assertThat(Moment.of(trial.withConflict(null), trial.verdicts().getLast())
                        .orElseThrow())
                .isEqualTo(21_416_000_000L);
    }

    @Test
    void anInvariantNamesItsMoment() {
        assertThat(Moment.of(trial, trial.verdicts().getFirst()).orElseThrow()).isEqualTo(20_900_000_000L);
    }

    @Test
    void nothingSucceededAfterTheLastFault() {
        long last = trial.faults().getLast().untilNanos();

        assertThat(of(trial, "progress", "no operation succeeded after the last fault"))
                .isEqualTo(last)
                .isLessThan(trial.simulatedNanos());
    }

    @Test
    void otherChecksHaveNone() {
        assertThat(of(trial, "complete", "crash n1 is planned for 70 s, but the trial ends at 60 s"))
                .isEqualTo(-1);
    }
}
