package dev.drydock.scenario.placed.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Sizes;
import dev.drydock.scenario.placed.rollout.ChangeResult.Agreement;
import dev.drydock.scenario.placed.rollout.ChangeResult.Aspect;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a real course agrees with the model's. */
class ChangeResultTest {
    private static final int[] STEPS = {4, 1, 3, 1, 3, 2, 2, 2, 2, 3, 1, 3, 1, 4, 0, 4};

    private static ChangeCourse course(Outcome outcome, int seconds, int fewest, int toEvict, int... sizes) {
        List<Sizes> steps = IntStream.range(0, sizes.length / 2)
                .mapToObj(i -> new Sizes(sizes[2 * i], sizes[2 * i + 1]))
                .toList();
        return new ChangeCourse(
                outcome,
                seconds * 1_000_000_000L,
                0,
                "",
                List.of(new ChangeCourse.Workload("web", 4, fewest, 4, toEvict, steps)));
    }

    private static ChangeCourse done(int seconds) {
        return course(Outcome.DONE, seconds, 3, 0, STEPS);
    }

    private static ChangeResult compared(ChangeCourse real, boolean busy, ChangeCourse... model) {
        return ChangeResult.predicted("update of web", List.of(model), List.of(), List.of())
                .beside(real, "1.34.3", busy, List.of());
    }

    @Test
    void mergedStepsAgreeButAnotherSurgeDoesNot() {
        ChangeResult merged =
                compared(course(Outcome.DONE, 20, 3, 0, 4, 1, 3, 1, 3, 2, 1, 2, 1, 4, 0, 4), false, done(20));
        assertThat(new ChangeAnswer(merged).answer())
                .isEqualTo("The update of web took 20.0 s on Kubernetes, as the model predicts.");
        assertThat(compared(course(Outcome.DONE, 20, 2, 0, 4, 1, 4, 2, 0, 4), false, done(20))
                        .differences())
                .containsExactly(Aspect.FEWEST_READY, Aspect.SIZES);
    }

    @Test
    void aBusyHostExcusesOnlyALongerDuration() {
        assertThat(compared(done(26), false, done(20)).succeeds()).isTrue();
        assertThat(compared(done(27), false, done(20)).differences()).containsExactly(Aspect.DURATION);
        assertThat(compared(done(13), true, done(20)).differences()).containsExactly(Aspect.DURATION);
        ChangeResult slow = compared(done(40), true, done(20));
        assertThat(slow.succeeds()).isTrue();
        assertThat(new ChangeAnswer(slow).answer()).contains("too busy");
    }

    @Test
    void aWaitThatRunsOutDecidesNothing() {
        assertThat(new ChangeAnswer(compared(done(20), false, course(Outcome.UNDECIDED, 5, 3, 0))).answer())
                .startsWith("Undecided")
                .contains("--for");
        ChangeResult open = compared(course(Outcome.UNDECIDED, 5, 3, 0), false, done(20));
        assertThat(open.agreement()).contains(Agreement.UNDECIDED);
        assertThat(new ChangeAnswer(open).answer()).startsWith("Undecided").contains("--for");
        assertThat(compared(course(Outcome.STUCK, 5, 3, 0), false, done(20)).agreement())
                .contains(Agreement.DIFFERS);
    }

    @Test
    void aDrainIsComparedWithTrialsThatHadTheSamePodsOnTheNode() {
        ChangeCourse one = course(Outcome.DONE, 1, 3, 1);
        ChangeCourse two = course(Outcome.DONE, 1, 2, 2);
        assertThat(compared(two, false, one).agreement()).contains(Agreement.UNDECIDED);
        assertThat(compared(two, false, one, two).agreement()).contains(Agreement.AGREES);
        assertThat(compared(course(Outcome.DONE, 1, 3, 2), false, one, two).agreement())
                .contains(Agreement.DIFFERS);
    }

    @Test
    void anAgreeingCourseDoesNotExcuseOtherFailures() {
        ChangeResult result = ChangeResult.predicted(
                        "rollout", List.of(done(20)), List.of("api has no room"), List.of())
                .beside(done(20), "1.34.3", false, List.of());
        assertThat(result.succeeds()).isFalse();
        assertThat(new ChangeAnswer(result).answer()).isEqualTo("Failed: api has no room.");
    }

    @Test
    void aLuckyRealRunDoesNotPass() {
        ChangeResult lucky = compared(done(20), false, done(20), course(Outcome.STUCK, 5, 4, 0));
        assertThat(new ChangeAnswer(lucky).answer()).startsWith("Failed").endsWith("fails in 1 of 2 trials.");
    }
}
