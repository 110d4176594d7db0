package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.drydock.regression.Benchmark;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JMH's flags, read as JMH 1.37 reads them. */
class BenchFlagsTest {

    private static BenchFlags flags(String... words) {
        BenchFlags flags = new BenchFlags();
        Deque<String> left = new ArrayDeque<>(List.of(words));
        while (!left.isEmpty()) {
            String word = left.pop();
            if (word.startsWith("-")) {
                flags.add(word, () -> Optional.ofNullable(left.poll()));
            } else {
                flags.addPattern(word);
            }
        }
        return flags;
    }

    @ParameterizedTest
    @CsvSource({"p.Queue.add", "p.Queue.add$core"})
    void aSuggestedPatternSelectsItsBenchmarkAlone(String name) {
        String pattern = BenchPatterns.exactly(new Benchmark(name, "avgt", new TreeMap<>()));

        assertThat(BenchPatterns.any(List.of(pattern))).accepts(name).rejects(name + "All");
    }

    @Test
    void valuesAreWhatFollows() {
        BenchFlags flags = flags("Queue", "-f", "7", "-jvmArgs", "-Xmx1g -ea", "Map", "-r", "50ms", "-p", "size=1,2");

        flags.check();

        assertThat(flags.patterns()).containsExactly("Queue", "Map");
        assertThat(flags.count("f")).contains(7);
        assertThat(flags.time("r")).contains(Duration.ofMillis(50));
        assertThat(flags.value("jvmArgs")).contains("-Xmx1g -ea");
        assertThat(flags.without("f", "p")).containsExactly("-jvmArgs", "-Xmx1g -ea", "-r", "50ms");
        assertThat(flags.words())
                .containsExactly("Queue", "-f", "7", "-jvmArgs", "-Xmx1g -ea", "Map", "-r", "50ms", "-p", "size=1,2");
    }

    @ParameterizedTest
    @CsvSource({"-f7, f, 7", "-f=7, f, 7", "-psize=3, p, size=3", "-jvmArgsApp=-ea, jvmArgsAppend, -ea"})
    void valuesMayBePartOfTheWord(String word, String flag, String value) {
        assertThat(flags(word, "Pattern").value(flag)).contains(value);
        assertThat(flags(word, "Pattern").patterns()).containsExactly("Pattern");
    }

    @ParameterizedTest
    @CsvSource({"1, 1000", "20ms, 20", "2 s, 2000", "1m, 60000", "1min, 60000", "3000us, 3"})
    void timesAreThoseOfJmh(String text, long millis) {
        assertThat(flags("-w", text).time("w")).contains(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            -wii      |      | JMH has no flag '-wii'; did you mean '-wi'?
            -profiler | gc   | JMH has no flag '-profiler'; did you mean '-prof'?
            -f        | many | -f must be a whole number, at least 0, not 'many'
            -i        | 0    | -i must be a whole number, at least 1, not '0'
            -r        | long | -r must be a time such as 20ms or 1s, not 'long'
            -t        | 0    | -t must be a number of threads, at least 1, or max, not '0'
            -p        | size | -p must be a parameter and its values, such as size=10,1000, not 'size'
            -prof     |      | -prof needs a value
            """)
    void aMistakeIsASentence(String flag, String value, String sentence) {
        BenchFlags flags = value == null ? flags(flag) : flags(flag, value);

        assertThatThrownBy(flags::check).hasMessage(sentence);
    }

    /** The others select benchmarks, are part of a result's name or machine, or concern the output or the number of pairs. */
    @Test
    void everyFlagThatCanChangeAnAnswerIsSaved() {
        String all = catchThrowable(flags("-unknownFlag")::check).getMessage().replaceFirst(".*it has ", "");

        assertThat(all.split(", "))
                .filteredOn(flag -> flags(flag, "7").ofWork().isEmpty())
                .containsExactly(
                        "-bm -e -f -foe -h -jvm -l -lp -lprof -lrf -o -p -rf -rff -tu -v -wf -wm -wmb".split(" "));
    }

    @Test
    void onlyFlagsThatChangeTheWorkAreSaved() {
        assertThat(flags("-opi=5", "-f", "3", "-jvmArgs", "-Xmx1g -Dtoken=secret -Xlog:gc:/tmp/7", "-t4")
                        .ofWork())
                .matches("-t 4 -opi 5 -X#\\p{XDigit}+ -Xmx1g -jvmArgs#\\p{XDigit}{4}");
        assertThat(flags("-jvmArgs", "-Dn=64").ofWork())
                .isNotEqualTo(flags("-jvmArgs", "-Dn=128").ofWork());
    }
}
