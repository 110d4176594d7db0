package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.RunFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers about queues speak of messages, and name causes that the cures of the ready-made scenarios remove. */
class MessageAnswersTest {
    private static final String STUCK = "kafka: {}, consumers: { count: 2 }, poison: { at: [5s] }";

    @TempDir
    private Path folder;

    @Test
    @Tag("simulation")
    void aQueueWithTrafficHasNoRequests() {
        Answered run = Answered.by(folder, "run", """
                duration: 10s
                measure: { trials: 2 }
                queues: { jobs: { publish: { constant: 20/s }, %s } }
                expect: [ errors < 1%% ]
                """.formatted(STUCK));

        assertThat(run.answer())
                .contains("messages were never handled", "blocked its partition")
                .doesNotContain("request");
        assertThat(run.text()).contains("Never handled").doesNotContain("Requests");
        assertThat(run.page()).contains("Messages in flight");
        assertThat(run.run().variants().getFirst().summary())
                .extracting(MeasureSummary::measure)
                .noneMatch(measure -> (measure.about() + measure.traits()).matches("(?i).*request.*"));
    }

    @Test
    void aSweepThatChangesNothingStillNamesTheServiceBehindAnOverload() {
        Answered run = Answered.by(folder, "run", """
                duration: 40s
                measure: { trials: 2 }
                services:
                  store: { work: 50ms, servers: { faults: [ { at: 8s, slow: all, factor: 8 } ] }, balancer: { policy: random } }
                queues:
                  jobs: { rabbitmq: { prefetch: 2 }, publish: { constant: 10/s }, consumers: { work: 1ms, calls: [ { service: store } ] } }
                answer: jobs.length.max
                sweep: { queues.jobs.consumers.count: [2, 3] }
                """);

        assertThat(run.answer()).contains("the wait for store");
    }

    @Test
    void aServiceKeepsItsRequestsBesideTheMessagesOfItsQueue() {
        Answered run = Answered.by(
                folder,
                "run",
                Answered.service("20/s", "work: 1ms, balancer: { policy: random }, calls: [ { service: jobs } ]")
                        + "queues: { jobs: { " + STUCK + " } }\nduration: 10s\nmeasure: { trials: 2 }\n");

        assertThat(run.run().variants().getFirst().summary())
                .extracting(MeasureSummary::measure)
                .filteredOn(measure -> measure.plainName().equals("lost"))
                .extracting(measure -> measure.title() + ", " + measure.noun())
                .containsExactlyInAnyOrder("Lost requests, request", "jobs: Lost messages, message");
    }

    @Test
    void aLagIsExplainedByTheWaitOfTheMessages() {
        Answered run = Answered.by(folder, "run", """
                duration: 60s
                measure: { trials: 2 }
                queues:
                  jobs:
                    kafka: { partitions: 2, sessionTimeout: 9s, enableAutoCommit: false }
                    publish: { constant: 20/s }
                    consumers: { count: 2, faults: [ { at: 5s, crash: s1 } ] }
                answer: lag.max
                """);

        assertThat(run.answer()).contains("sessionTimeout: 9s");
    }

    @Test
    void aBacklogThatKeepsGrowingHasACause() {
        Answered run = Answered.by(folder, "run", """
                duration: 20s
                measure: { trials: 2 }
                queues:
                  jobs:
                    kafka: { partitions: 4 }
                    keys: { uniform: 1 }
                    publish: { constant: 150/s }
                    consumers: { count: 4, work: 10ms }
                """);

        assertThat(run.answer()).contains("never reached a steady state", "one partition gets 100 %");
        assertThat(run.why()).contains("popular keys");
    }

    /** Returns the messages that were never handled for a cause, or the time that the slowest spent on it. */
    private static double amount(VariantRecord variant, String measure, String cause) {
        return DoubleStream.concat(
                        variant.causes().stream()
                                .filter(each -> each.measure().equals(measure)
                                        && each.cause().name().equals(cause))
                                .mapToDouble(CauseSummary::perTrial),
                        variant.times().stream()
                                .filter(time -> time.measure().equals(measure))
                                .flatMap(time -> time.parts().stream())
                                .filter(part -> part.cause().name().equals(cause))
                                .mapToDouble(TimeSpent.Part::slowestNanos))
                .sum();
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "one-slow-consumer,  sojourn,    prefetch,       '`prefetch: 250`. With `prefetch: 250`, slow messages spent most of their time waiting because one consumer held', 2, 0",
        "poison-message,     unfinished, poison,         `maxAttempts` is not set, 2, 3",
        "autoscaling-by-lag, sojourn,    busy-consumers, partitions: 3, 0, 1"
    })
    void theCureOfAReadyMadeScenarioRemovesTheCauseThatIsNamed(
            String scenario, String measure, String cause, String words, int ill, int cured) {
        Path out = folder.resolve(scenario);
        Done done = Done.drydock("run", scenario, "--trials", 2, "--json", "--no-report", "--out", out);
        List<VariantRecord> variants = RunFolder.open(out).read().variants();

        assertThat(done.json().path("answer").asString()).contains(words);
        assertThat(amount(variants.get(cured), measure, cause))
                .isLessThan(amount(variants.get(ill), measure, cause) / 4);
    }
}
