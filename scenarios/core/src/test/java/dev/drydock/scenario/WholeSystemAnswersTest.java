package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Questions about services that call the group. Each paragraph of {@code whole-systems.txt} has a title, a pattern and a scenario. */
@Tag("simulation")
class WholeSystemAnswersTest {
    static Stream<String[]> questions() throws IOException {
        try (InputStream in = WholeSystemAnswersTest.class.getResourceAsStream("whole-systems.txt")) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n", -1))
                    .map(paragraph -> paragraph.split("\n(\\? )?", 3));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("questions")
    void answers(String title, String pattern, String scenario) {
        RunRecord run = ScenarioRun.of(
                        InlineTrials.text(scenario), "duration=10s", "measure.trials=2", "measure.warmup=1s")
                .run();

        assertThat(Answer.of(run).orElseThrow()).as(title).containsPattern(pattern);
    }
}
