package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.Measures;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.ExpectParser;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a scenario expects to hold, to fail, or either. */
class JudgementTest {
    private static final Verdict STUCK = new Verdict("complete", Status.BROKEN, "update web was not finished");
    private static final Verdict DONE = new Verdict("complete", Status.HELD, "everything happened");
    private static final Verdict LAW = new Verdict("Election Safety", Status.BROKEN, "two leaders");

    private static Expectation judged(String expect, Verdict verdict) {
        return Judgement.of(List.of(ExpectParser.parse(expect, Measures.catalogue())), null, List.of(verdict), 3)
                .getFirst();
    }

    private static Status left(String expect, Verdict verdict) {
        List<Expect> expects = List.of(ExpectParser.parse(expect, Measures.catalogue()));
        return Judgement.withoutExpected(expects, List.of(verdict)).getFirst().status();
    }

    @Test
    void aFailureThatIsExpectedSpeaksAgainstNothing() {
        assertThat(judged("not complete", STUCK))
                .isEqualTo(new Expectation("not complete", Status.HELD, STUCK.detail()));
        assertThat(left("not complete", STUCK)).isEqualTo(Status.HELD);
        assertThat(left("not invariants", LAW)).isEqualTo(Status.HELD);
    }

    @Test
    void aFailureThatDoesNotComeIsMissed() {
        assertThat(judged("not complete", DONE).status()).isEqualTo(Status.BROKEN);
        assertThat(judged("not complete", DONE).detail()).isEqualTo("complete failed in no trial");
    }

    @Test
    void aCheckMayHoldOrFail() {
        assertThat(judged("complete or not", DONE).status()).isEqualTo(Status.HELD);
        assertThat(judged("complete or not", STUCK).status()).isEqualTo(Status.HELD);
        assertThat(left("complete or not", STUCK)).isEqualTo(Status.HELD);
    }

    @Test
    void anotherFailureStays() {
        assertThat(left("not complete", LAW)).isEqualTo(Status.BROKEN);
        assertThat(left("complete", STUCK)).isEqualTo(Status.BROKEN);
        assertThat(judged("complete", STUCK).status()).isEqualTo(Status.BROKEN);
    }
}
