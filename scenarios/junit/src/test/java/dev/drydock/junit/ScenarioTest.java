package dev.drydock.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.OutputDirectoryCreator;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** Runs tests of users with the extension, and looks at what JUnit reports. */
class ScenarioTest {
    /** For the files that JUnit keeps of the tests. */
    @TempDir
    private Path folder;

    private EngineExecutionResults run(Class<?> tests) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(tests))
                .outputDirectoryCreator(new OutputDirectoryCreator() {
                    @Override
                    public Path getRootDirectory() {
                        return folder;
                    }

                    @Override
                    public Path createOutputDirectory(TestDescriptor test) throws IOException {
                        return Files.createTempDirectory(folder, "test");
                    }
                })
                .execute();
    }

    /** Messages of all failures, of tests and of containers. */
    private static List<String> failures(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow()
                        .getMessage())
                .toList();
    }

    private static List<String> names(EngineExecutionResults results) {
        return results.testEvents().started().stream()
                .map(Event::getTestDescriptor)
                .map(test -> test.getDisplayName())
                .toList();
    }

    static final class Passing {
        @Scenario("crash.yaml")
        void survives(ScenarioResult result) {
            assertThat(result.trials()).isEqualTo(3);
            assertThat(result.time("unavailability")).isBetween(Duration.ofMillis(1), Duration.ofSeconds(3));
            assertThat(result.mean("p99(write)")).isEqualTo(result.mean("write.p99"));
            assertThat(result.verdicts()).extracting(verdict -> verdict.name()).contains("linearizable");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> result.time("throughput"))
                    .withMessageContaining("mean(\"throughput\")");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> result.mean("unavailabilty"))
                    .withMessageContaining("did you mean 'unavailability'?");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> result.mean("sojourn.p99"))
                    .withMessageContaining("no trial of this scenario has a value for sojourn.p99");
        }
    }

    @Test
    void passesResultsToTheTest() {
        EngineExecutionResults results = run(Passing.class);
        assertThat(failures(results)).isEmpty();
        assertThat(names(results)).containsExactly("Does a write survive the leader's crash?");
    }

    static final class Failing {
        @Scenario(value = "crash.yaml", seed = 7, trials = 2, set = "expect=[unavailability < 1ms, not linearizable]")
        void isNeverUnavailable() {
            fail("the body must not run");
        }
    }

    @Test
    void saysWhatFailedAndHowToRepeatIt() {
        assertThat(failures(run(Failing.class)))
                .singleElement()
                .satisfies(message -> assertThat(message)
                        .contains(
                                "✗ unavailability < 1ms: mean ", "✗ not linearizable: linearizable failed in no trial")
                        .contains(
                                "To see it again: drydock run src/test/resources/dev/drydock/junit/crash.yaml --seed 7 --trials 2 --set"
                                        + " 'expect=[unavailability < 1ms, not linearizable]'"));
    }

    static final class Incomplete {
        @Scenario(
                value = "crash.yaml",
                trials = 2,
                set = "faults=[{ at: 2s, crash: leader }, { at: 9s, restart: all }]")
        void endsTooEarly() {}
    }

    @Test
    void namesTheTrialInWhichACheckFailed() {
        assertThat(failures(run(Incomplete.class)))
                .singleElement()
                .satisfies(message -> assertThat(message)
                        .contains(
                                "✗ complete: failed in 2 of 2 trials, first in trial 1 (drydock run ", " --trial 1): ")
                        .contains("To debug that trial: @Scenario(…, trial = 1)"));
    }

    @Test
    void savesTheReportOfAFailure() {
        assertThat(failures(run(Incomplete.class))).singleElement().satisfies(message -> {
            Path report = Path.of(message.substring(message.lastIndexOf("Report: ") + "Report: ".length()));
            assertThat(report).content().contains("Does a write survive");
            assertThat(report.resolveSibling("run.json")).exists();
        });
    }

    static final class Variants {
        @Scenario("pre-vote.yaml")
        void isSafe(ScenarioResult result) {
            assertThat(result.settings()).containsKey("nodes.raft.preVote");
        }
    }

    @Test
    void runsEachVariantAsATestOfItsOwn() {
        EngineExecutionResults results = run(Variants.class);
        assertThat(failures(results)).isEmpty();
        assertThat(names(results)).containsExactly("preVote: true", "preVote: false");
    }

    @Scenario("pre-vote.yaml")
    static final class OfAClass {
        static final List<ScenarioResult> SEEN = new ArrayList<>();

        @Test
        void first(ScenarioResult result) {
            SEEN.add(result);
        }

        @Test
        void second(ScenarioResult result) {
            SEEN.add(result);
        }

        @Scenario("crash.yaml")
        void another(ScenarioResult result) {
            assertThat(result.title()).isEqualTo("Does a write survive the leader's crash?");
        }
    }

    @Test
    void runsOnceForAllTestsOfAClass() {
        OfAClass.SEEN.clear();
        assertThat(failures(run(OfAClass.class))).isEmpty();
        assertThat(OfAClass.SEEN).hasSize(4);
        assertThat(OfAClass.SEEN.stream().map(ScenarioResult::run).distinct()).hasSize(1);
        assertThat(OfAClass.SEEN.stream().map(ScenarioResult::settings).distinct())
                .hasSize(2);
    }

    @Scenario(value = "crash.yaml", trials = 1, set = "expect=[unavailability < 1ms]")
    static final class OfAClassThatFails {
        @Test
        void neverRuns() {
            fail("no test must run");
        }
    }

    @Test
    void failsAWholeClass() {
        EngineExecutionResults results = run(OfAClassThatFails.class);
        assertThat(failures(results)).singleElement().asString().contains("✗ unavailability < 1ms");
        assertThat(names(results)).isEmpty();
    }

    static final class Mistaken {
        @Scenario("wrong.yaml")
        void inTheFile() {}

        @Scenario(value = "crash.yaml", set = "nodes.raft.preVot=false")
        void inASetting() {}

        @Scenario(value = "crash.yaml", trials = -1)
        void inANumber() {}

        @Scenario("crash-leader.yaml")
        void inAName() {}

        @Scenario("leader-crash-five-region")
        void inTheNameOfAReadyMadeOne() {}
    }

    @Test
    void reportsMistakesWithTheirPlaces() {
        assertThat(failures(run(Mistaken.class)))
                .hasSize(5)
                .anySatisfy(message -> assertThat(message)
                        .contains("src/test/resources/dev/drydock/junit/wrong.yaml:2:35: ", "did you mean 'count'?")
                        .contains("src/test/resources/dev/drydock/junit/wrong.yaml:3:1: ", "did you mean 'duration'?"))
                .anySatisfy(message -> assertThat(message)
                        .contains("@Scenario(set = \"nodes.raft.preVot=false\"): ", "did you mean 'preVote'?"))
                .anySatisfy(message -> assertThat(message).contains("trials must be at least 1", "not -1"))
                .anySatisfy(message -> assertThat(message).contains("there is no file 'crash-leader.yaml' in "))
                .anySatisfy(message -> assertThat(message).contains("did you mean 'leader-crash-five-regions'?"));
    }

    static final class ReadyMadeOnes {
        @Scenario(value = "elections-lan", trials = 1)
        void byName() {}

        @Scenario(value = "balancing/trace-replay", trials = 1)
        void withADataFile() {}
    }

    @Test
    void findsReadyMadeScenarios() {
        assertThat(failures(run(ReadyMadeOnes.class))).isEmpty();
    }

    static final class OfAUser {
        @Scenario("first-server.yaml")
        void usesAPolicyOfTheTest() {}

        @Scenario(value = "first-server.yaml", set = "expect=[errors > 50%]")
        void namesItsPlaceInTheCommand() {}
    }

    @Test
    void findsPoliciesOnTheClassPath() {
        assertThat(failures(run(OfAUser.class))).singleElement().asString().contains(" --plugin ");
    }

    static final class OfAGuest {
        @Scenario("all-lead.yaml")
        void breaksAnInvariant() {}

        @Scenario(value = "all-lead.yaml", set = "workload={ arrivals: { poisson: 50/s } }")
        void throwsAnException() {}
    }

    @Test
    void namesThePlaceOfAGuestInTheCommand() {
        assertThat(failures(run(OfAGuest.class)))
                .allMatch(message -> message.contains(" --plugin "))
                .satisfiesExactlyInAnyOrder(
                        message -> assertThat(message).contains("Election Safety"),
                        message -> assertThat(message).contains("IllegalStateException: no requests"));
    }

    static final class OneTrial {
        @Scenario(value = "crash.yaml", trial = 3)
        void third(ScenarioResult alone) {
            assertThat(alone.trials()).isEqualTo(1);
            SEEN.add(alone.variant().trials().getFirst().traceHash());
        }

        @Scenario("crash.yaml")
        void all(ScenarioResult all) {
            SEEN.add(all.variant().trials().get(2).traceHash());
        }

        static final List<String> SEEN = new ArrayList<>();
    }

    @Test
    void repeatsASingleTrial() {
        OneTrial.SEEN.clear();
        assertThat(failures(run(OneTrial.class))).isEmpty();
        assertThat(OneTrial.SEEN).hasSize(2);
        assertThat(OneTrial.SEEN.get(0)).isEqualTo(OneTrial.SEEN.get(1));
    }
}
