package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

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
        try (InputStream in = KnownAnswersTest.class.getResourceAsStream("known-answers.yaml")) {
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
}
