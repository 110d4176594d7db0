package dev.drydock.report.print;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.report.figure.Scale;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulerTest {
    @ParameterizedTest
    @CsvSource({"18, 1900", "0.03, 0.4", "3, 16", "1, 100000"})
    void aLogarithmicAxisHasRoundTicksWhereTheirValuesAre(double low, double high) {
        Ruler ruler = new Ruler(new Scale("", 1, low, high, Scale.Kind.LOG, List.of(), List.of()), 200, false);

        assertThat(ruler.high() - ruler.low()).isGreaterThan(2);
        for (int tick = (int) Math.ceil(ruler.low()); tick <= ruler.high(); tick++) {
            String label = ruler.label(tick).replace(",", "");
            assertThat(label).matches("[0.]*[125]0*");
            assertThat(ruler.of(Double.parseDouble(label))).isCloseTo(tick, within(1e-6));
        }
    }
}
