package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.homework.RegressionCheck;
import dev.drydock.player.story.Regression;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each file in the folder {@code regressions} once showed a bug in a built-in protocol. */
class FixedProtocolBugsTest {
    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.list(Path.of("src/test/resources/regressions"))) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    static List<Path> scripts() throws IOException {
        return files(".txt");
    }

    static List<Path> scenarios() throws IOException {
        return files(".yaml");
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("scripts")
    void theScriptPasses(Path script) {
        Regression verdict = RegressionCheck.of(Protocols.builtIn(), script, name -> ScenarioText.read(Path.of(name)));

        assertThat(verdict.outcome()).as(verdict.text()).isEqualTo(Regression.Outcome.PASSED);
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("scenarios")
    void theScenarioMeetsItsExpectations(Path scenario) {
        RunRecord record = ScenarioRun.of(ScenarioText.read(scenario)).run();

        assertThat(record.variants()).allSatisfy(variant -> {
            assertThat(variant.expectations()).isNotEmpty().allMatch(each -> each.status() == Verdict.Status.HELD);
            assertThat(variant.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        });
    }
}
