package dev.drydock.scenario.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Amount;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityTest {

    @Property
    void whatIsPrintedReadsBack(@ForAll @LongRange(min = 0, max = Long.MAX_VALUE / 4) long value) {
        assertThat(Quantity.DURATION.parse(Quantity.DURATION.print(value))).isEqualTo(value);
        assertThat(Quantity.SIZE.parse(Quantity.SIZE.print(value))).isEqualTo(value);
        assertThat(Quantity.BANDWIDTH.parse(Quantity.BANDWIDTH.print(value))).isEqualTo(value);
        assertThat(Quantity.BYTE_RATE.parse(Quantity.BYTE_RATE.print(value))).isEqualTo(value);
    }

    @Property
    void sharesRatesAndDriftsReadBack(@ForAll @DoubleRange(min = 0, max = 1) double share) {
        assertThat(readBack(Forms.SHARE, share)).isEqualTo(share);
        assertThat(readBack(Forms.RATE, share * 1e9)).isEqualTo(share * 1e9);
        assertThat(readBack(Forms.PPM, share * -1e3)).isEqualTo(share * -1e3);
    }

    private static double readBack(ScalarForm<Double> form, double value) {
        return form.parse().apply((String) form.print().apply(value));
    }

    @ParameterizedTest
    @CsvSource({
        "150ms, 150000000",
        "1.5s, 1500000000",
        "2m, 120000000000",
        "1h, 3600000000000",
        "0, 0",
        "3 us, 3000",
        ".5ms, 500000",
        "1e3ns, 1000",
        "1m30s, 90000000000",
        "1h 1m 1.5s, 3661500000000",
        "5µs, 5000",
        "5μs, 5000",
        "5 ms, 5000000",
        "1.285ms, 1285000",
        "1d, 86400000000000",
        "0.4ns, 0"
    })
    void readsDurations(String text, long nanos) {
        assertThat(Quantity.DURATION.parse(text)).isEqualTo(nanos);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "150|a duration needs a unit; did you mean 150ms or 150s?",
                "-3s|a duration must not be negative: '-3s'",
                "3sec|'3sec' has an unknown unit; did you mean '3s'?",
                "3MS|'3MS' has an unknown unit; did you mean '3ms'?",
                "3 days|'3 days' has an unknown unit; did you mean '3d'?",
                "3 weeks|'3 weeks' has an unknown unit; the units of a duration are ns, us, ms, s, m, h, d",
                "0,5ms|'0,5ms' has a decimal comma: write 0.5ms",
                "1,500ms|the comma in '1,500ms' is ambiguous: write 1500ms or 1.500ms",
                "1.000,5s|'1.000,5s' has a decimal comma: write 1000.5s",
                "1 000ms|write '1 000ms' without thousands separators: 1000ms",
                "30ms-40ms|'30ms-40ms' is not a duration; write a range as 30ms..40ms",
                "1:30|'1:30' is ambiguous: write 1m30s or 1h30m",
                "30s1m|expected a duration such as 150ms or 1m30s, found '30s1m'",
                "soon|expected a duration such as 150ms, found 'soon'",
                "1e99s|'1e99s' is too large to simulate"
            })
    void saysWhatIsWrongWithADuration(String text, String message) {
        assertThatThrownBy(() -> Quantity.DURATION.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource({"1Gb/s, 1000000000", "1MB/s, 8000000", "10Kb/s, 10000"})
    void readsBandwidths(String text, long bitsPerSecond) {
        assertThat(Quantity.BANDWIDTH.parse(text)).isEqualTo(bitsPerSecond);
    }

    @ParameterizedTest
    @CsvSource({"64KiB, 65536", "1KB, 1000", "10GiB, 10737418240", "8B, 8", "16Gi, 17179869184", "1TB, 1000000000000"})
    void readsSizes(String text, long bytes) {
        assertThat(Quantity.SIZE.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"8M, '8MB' or '8MiB'", "8g, '8GB' or '8GiB'", "8mb, '8MB'"})
    void asksWhichSizeIsMeant(String text, String sizes) {
        assertThatThrownBy(() -> Quantity.SIZE.parse(text))
                .hasMessage("'" + text + "' has an unknown unit; did you mean " + sizes + "?");
    }

    @Test
    void readsTruthAsYamlFilesHaveIt() throws Mistakes {
        for (String word : List.of("true", "True", "TRUE", "yes", "On")) {
            assertThat(flag(word)).contains(true);
        }
        for (String word : List.of("false", "False", "no", "OFF")) {
            assertThat(flag(word)).contains(false);
        }
        assertThat(flag("'maybe'")).isEmpty();
    }

    private static Optional<Boolean> flag(String word) throws Mistakes {
        return Forms.FLAG.read(Setting.parse("x=" + word).value());
    }

    /** Reports read swept values from their text. */
    @Test
    void reportsKnowEveryUnit() {
        for (Quantity kind : List.of(Quantity.DURATION, Quantity.SIZE, Quantity.BYTE_RATE, Quantity.BANDWIDTH)) {
            double perByte = kind.equals(Quantity.BANDWIDTH) ? 8 : 1;
            kind.units()
                    .keySet()
                    .forEach(unit -> assertThat(Amount.parse("3" + unit).map(amount -> perByte * amount.value()))
                            .as(unit)
                            .contains((double) kind.parse("3" + unit)));
        }
    }
}
