package dev.drydock.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.Measures;
import dev.drydock.record.course.OperationMeasures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.commons.math3.stat.inference.TTest;
import org.junit.jupiter.api.Test;

class MeanDifferenceTest {
    private static final Measure WAIT = new Measure("wait", Unit.NANOSECONDS, Better.LOWER, "");
    private static final double[] LEFT = {10, 12, 11, 15, 9};
    private static final double[] RIGHT = {12, 13, 14, 16, 10};

    @Test
    void pValuesAreThoseOfCommonsMath() {
        double[] more = {12, 19, 14, 26, 10, 17, 21};

        assertThat(MeanDifference.of(WAIT, LEFT, more, false, 0).pValue())
                .isCloseTo(new TTest().tTest(LEFT, more), within(1e-12));
        assertThat(MeanDifference.of(WAIT, LEFT, RIGHT, true, 0).pValue())
                .isCloseTo(new TTest().pairedTTest(LEFT, RIGHT), within(1e-12));
    }

    @Test
    void aDifferenceThatIsSignificantAloneIsNotAmongMany() {
        MeanDifference clear = MeanDifference.of(WAIT, LEFT, RIGHT, true, 0);
        List<MeanDifference> all = new ArrayList<>(List.of(clear));
        all.addAll(Collections.nCopies(9, MeanDifference.of(WAIT, LEFT, LEFT, true, 0)));
        MeanDifference.Corrected alone = MeanDifference.corrected(all, 0.95).getFirst();
        all.addAll(Collections.nCopies(9, MeanDifference.of(WAIT, LEFT, RIGHT, false, 0)));
        MeanDifference.Corrected among = MeanDifference.corrected(all, 0.95).getFirst();

        assertThat(alone.pValue())
                .as("equal samples are no tests")
                .isEqualTo(clear.pValue())
                .isLessThan(0.05);
        assertThat(alone.estimate().low()).isPositive();
        assertThat(among.pValue()).isCloseTo(10 * clear.pValue(), within(1e-12));
        assertThat(among.estimate().low()).isNegative();
    }

    @Test
    void twoEventsInTwoTrialsAreNotSignificant() {
        double[] never = {0, 0};
        double[] always = {1, 1};

        assertThat(MeanDifference.of(WAIT, never, always, true, 0).pValue()).isGreaterThan(0.05);
        assertThat(MeanDifference.of(WAIT, never, always, false, 0).pValue()).isGreaterThan(0.05);
    }

    @Test
    void losingEveryRequestInsteadOfNoneIsSignificant() {
        Measure lost = OperationMeasures.all().stream()
                .filter(each -> each.name().equals(Measures.LOST_OPERATIONS))
                .findFirst()
                .orElseThrow();

        assertThat(MeanDifference.of(lost, new double[] {0, 0, 0}, new double[] {1, 1, 1}, true, 0)
                        .pValue())
                .isLessThan(0.05);
    }
}
