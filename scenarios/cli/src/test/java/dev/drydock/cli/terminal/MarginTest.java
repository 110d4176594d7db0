package dev.drydock.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarginTest {
    @ParameterizedTest
    @CsvSource({"3%, 0.03", "3 %, 0.03", "0.03, 0.03", ".5%, 0.005", "12.5%, 0.125"})
    void aShareIsPercentOrAFraction(String text, double share) {
        assertThat(new Margin().convert(text)).isCloseTo(share, within(1e-12));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0%", "100%", "-3%", "", "%", "much", "3e-2", "NaN"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> new Margin().convert(text)).hasMessageContaining("such as 3% or 0.03, not '" + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "1"})
    void aWholeNumberIsProbablyMeantAsPercent(String text) {
        assertThatThrownBy(() -> new Margin().convert(text)).hasMessageEndingWith("did you mean " + text + "%?");
    }
}
