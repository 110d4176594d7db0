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

        assertThat(MeanDifference.unpaired(WAIT, LEFT, more).pValue())
                .isCloseTo(new TTest().tTest(LEFT, more), within(1e-12));
        assertThat(MeanDifference.paired(WAIT, LEFT, RIGHT).pValue())
                .isCloseTo(new TTest().pairedTTest(LEFT, RIGHT), within(1e-12));
    }

    @Test
    void aDifferenceThatIsSignificantAloneIsNotAmongMany() {
        MeanDifference clear = MeanDifference.paired(WAIT, LEFT, RIGHT);
        List<MeanDifference> all = new ArrayList<>(List.of(clear));
        all.addAll(Collections.nCopies(9, MeanDifference.paired(WAIT, LEFT, LEFT)));
        MeanDifference.Corrected alone = MeanDifference.corrected(all, 0.95).getFirst();
        all.addAll(Collections.nCopies(9, MeanDifference.unpaired(WAIT, LEFT, RIGHT)));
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

        assertThat(MeanDifference.paired(WAIT, never, always).pValue()).isGreaterThan(0.05);
        assertThat(MeanDifference.unpaired(WAIT, never, always).pValue()).isGreaterThan(0.05);
    }

    @Test
    void losingEveryRequestInsteadOfNoneIsSignificant() {
        Measure lost = OperationMeasures.all().stream()
                .filter(each -> each.name().equals(Measures.LOST_OPERATIONS))
                .findFirst()
                .orElseThrow();

        assertThat(MeanDifference.paired(lost, new double[] {0, 0, 0}, new double[] {1, 1, 1})
                        .pValue())
                .isLessThan(0.05);
    }
}
