package dev.drydock.lab.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** Compares the stand-ins with the methods of the JDK. */
class StandInsTest {
    @Provide
    static Arbitrary<String> decimalFormats() {
        return Arbitraries.of(
                "%+,.0f",
                "%+,.1f",
                "%+.1f",
                "%,.0f",
                "%,.1f",
                "%.0f",
                "%.1f",
                "%.2f",
                "%.3f",
                "%.6f",
                "%.9f",
                "%.2g",
                "%.3g",
                "%10.2f",
                "%-10.2f|",
                "%010.2f",
                "%s");
    }

    @Provide
    static Arbitrary<Double> numbers() {
        return Arbitraries.oneOf(
                Arbitraries.doubles(),
                Arbitraries.doubles().between(-10_000, 10_000),
                Arbitraries.integers().between(-2_000, 2_000).map(halves -> halves / 8.0),
                Arbitraries.of(0.0, -0.0, 3.25, 0.0001, 0.00009999, 999.95, 9.995, Double.NaN));
    }

    @Property(seed = "1")
    void decimalsAreFormattedAsTheJdkDoes(@ForAll("decimalFormats") String format, @ForAll("numbers") double number) {
        assertThat(Texts.format(format, number)).isEqualTo(String.format(Locale.ROOT, format, number));
    }

    @Property(seed = "2", tries = 300)
    void wholeNumbersAreFormattedAsTheJdkDoes(@ForAll long number) {
        for (String format : new String[] {"%d", "%,d", "%016x", "%08x", "%04X", "%3d%%", "%-12d|", "%11s"}) {
            assertThat(Texts.format(format, number)).isEqualTo(String.format(Locale.ROOT, format, number));
        }
        assertThat(Texts.format("%04x", (int) number)).isEqualTo(String.format(Locale.ROOT, "%04x", (int) number));
    }

    @Property(seed = "3")
    void numbersAreRoundedAndMultipliedAsTheJdkDoes(@ForAll("numbers") double x, @ForAll long a, @ForAll long b) {
        assertThat(Double.valueOf(Numbers.rint(x))).isEqualTo(Double.valueOf(Math.rint(x)));
        assertThat(Numbers.unsignedMultiplyHigh(a, b)).isEqualTo(Math.unsignedMultiplyHigh(a, b));
    }

    @Property(seed = "4", tries = 300)
    void textsAreSplitIntoLinesAsTheJdkDoes(@ForAll("linesOfText") String text) {
        assertThat(Texts.lines(text)).containsExactlyElementsOf(text.lines().toList());
    }

    @Provide
    static Arbitrary<String> linesOfText() {
        return Arbitraries.strings().withChars("a\r\n ").ofMaxLength(10);
    }

    @Test
    void groupsAreFoundByTheirNames() {
        String text = "(?<day>\\d+)(?:x)(?<sign>[-/(])(\\()?(?<month>\\d+)\\k<sign>(?<=/)end";
        Matcher matcher = Patterns.compile(text).matcher("12x/7/end");

        assertThat(matcher.matches()).isTrue();
        assertThat(Patterns.group(matcher, "day")).isEqualTo("12");
        assertThat(Patterns.group(matcher, "month")).isEqualTo("7");
        assertThat(Patterns.compile("a", Pattern.CASE_INSENSITIVE).matcher("A").matches())
                .isTrue();
    }

    @Test
    void matchesAreReplacedAsTheJdkDoes() {
        Matcher matcher = Pattern.compile("[a-z]+").matcher("one 2 three");

        assertThat(Patterns.replaceAll(matcher, match -> "<" + match.group() + ">"))
                .isEqualTo("<one> 2 <three>");
        assertThat(Patterns.results(matcher).map(match -> match.group())).containsExactly("one", "three");
    }

    @Test
    void rangesBeyondTheEndAreFilled() {
        assertThat(Collecting.copyOfRange(new byte[] {1, 2, 3}, 1, 5))
                .isEqualTo(Arrays.copyOfRange(new byte[] {1, 2, 3}, 1, 5));
        assertThat(Collecting.copyOfRange(new String[] {"a", "b"}, 1, 3))
                .isEqualTo(Arrays.copyOfRange(new String[] {"a", "b"}, 1, 3));
    }

    @Property(seed = "5", tries = 300)
    void numbersAreAddedAsTheJdkDoes(@ForAll("numbers") double a, @ForAll("numbers") double b, @ForAll double c) {
        double[] all = {a, b, c, 0.1, 0.2, 0.7};

        assertThat(Double.valueOf(Sums.sum(DoubleStream.of(all))))
                .isEqualTo(Double.valueOf(DoubleStream.of(all).sum()));
        assertThat(Sums.average(DoubleStream.of(all)))
                .isEqualTo(DoubleStream.of(all).average());
    }
}
