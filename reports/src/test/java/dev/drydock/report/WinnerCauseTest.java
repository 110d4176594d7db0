package dev.drydock.report;

import static dev.drydock.report.SampleSweep.P99;
import static dev.drydock.report.SampleSweep.POLICY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Comparing;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Population;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.VariantRecordBuilder;
import dev.drydock.report.answer.Answer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A ranking's answer says how much of the cause its winner cuts. */
class WinnerCauseTest {
    private static final Population REQUESTS = new Population("api", "request");
    private static final Cause QUEUE = new Cause("queue", "queue", "in the queue", "");
    private static final Cause WORK = new Cause("work", "work", "on work", "");
    private static final Cause TIMEOUT = new Cause("timeout", "timeouts", "they timed out", "");

    private final SampleSweep sweep = new SampleSweep();

    private VariantRecord waiting(String policy, double millis) {
        sweep.at(POLICY, policy).p99(millis + 10);
        List<TimeSpent.Part> parts =
                List.of(new TimeSpent.Part(QUEUE, 0, millis * 1e6), new TimeSpent.Part(WORK, 1e6, 10e6));
        return VariantRecordBuilder.builder(sweep.run().variants().getLast())
                .times(List.of(new TimeSpent(REQUESTS, Measures.SOJOURN, parts, new TimeSpent.Example(1, 0, 1))))
                .build();
    }

    private VariantRecord failing(String policy, double share) {
        sweep.at(POLICY, policy).with(Measures.ERRORS, share);
        CauseSummary timeouts =
                new CauseSummary(REQUESTS, Fate.FAILED, Measures.ERRORS, TIMEOUT, 1e4 * share, share, 1e-3, 5, 1, 0);
        return VariantRecordBuilder.builder(sweep.run().variants().getLast())
                .causes(List.of(timeouts))
                .build();
    }

    private RunRecord run(VariantRecord... variants) {
        return sweep.run().withVariants(List.of(variants));
    }

    private static String ranked(RunRecord run, String measure) {
        return Answer.of(run.comparing(new Comparing(POLICY, measure, "", "", "", List.of())))
                .orElseThrow();
    }

    @Test
    void theWinnerCutsAWait() {
        assertThat(ranked(run(waiting("random", 90), waiting("round-robin", 40), waiting("jsq", 5)), P99))
                .startsWith("`jsq` had the lowest p99 latency: 15.00 ms")
                .endsWith("With `random`, slow requests spent 90.0 ms in the queue; `jsq` cut that to 5.00 ms.");
    }

    @Test
    void theWinnerCutsFailures() {
        assertThat(ranked(run(failing("random", 0.2), failing("jsq", 0.02)), Measures.ERRORS))
                .startsWith("`jsq` ranked first")
                .contains("because they timed out; `jsq` cut those from 20 % to 2 %.");
    }

    @Test
    void aSweepHasNoWinnerAndSaysItUnderWhy() {
        RunRecord run = run(waiting("random", 90), waiting("jsq", 5));

        assertThat(Answer.of(run).orElseThrow()).doesNotContain(" cut ");
        assertThat(Answer.to(run, Optional.empty()).rest())
                .contains("With `jsq`, that time fell from 90.0 ms to 5.00 ms.");
    }
}
