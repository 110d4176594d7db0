package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Small scenarios in which features meet, and whose result follows from arithmetic. The first line of each gives it. */
class KnownAnswersTest {
    private static final int TRIALS = 8;

    static Stream<Named<String>> scenarios() throws IOException {
        return read("known-answers.yaml");
    }

    static Stream<Named<String>> verdicts() throws IOException {
        return read("known-verdicts.yaml");
    }

    private static Stream<Named<String>> read(String resource) throws IOException {
        try (InputStream in = KnownAnswersTest.class.getResourceAsStream(resource)) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("---\n", -1))
                    .map(text -> Named.of(text.lines().skip(1).findFirst().orElseThrow(), text));
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void theMeanIsAsCalculated(String text) throws Refused {
        String[] words = text.split("[ :]", 7);
        double mean = new Combination(text)
                .lawfulTrials(TRIALS).stream()
                        .mapToDouble(trial -> trial.measures().get(words[1]))
                        .average()
                        .orElseThrow();
        assertThat(mean).as(text).isBetween(Double.valueOf(words[3]), Double.valueOf(words[5]));
    }

    @ParameterizedTest
    @MethodSource("verdicts")
    void theFirstExpectationHasTheStatusOfTheFirstLine(String text) {
        Expectation first = ScenarioRun.of(new ScenarioText("known.yaml", text))
                .run()
                .variants()
                .getFirst()
                .expectations()
                .getFirst();

        assertThat(text).as(first.toString()).startsWith("# " + first.status().name() + ":");
    }
}
