package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Result;
import dev.drydock.record.TrialCommand;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindTest {
    private static final String RATE = "services.api.traffic.arrivals.poisson";
    private static final String COUNT = "services.api.servers.count";
    private static final String SHORT = "duration: 1s\nmeasure: { trials: 5, maxTrials: 10 }\n";

    /** Nothing is random: a request takes 10 ms, and a server is enough for fewer than 100/s. */
    private static final String STEADY = SHORT + """
        services:
          api:
            traffic: { arrivals: { constant: 250/s } }
            work: 10ms
            servers: { count: 8 }
            balancer: { policy: round-robin }
        """;

    @TempDir
    Path folder;

    private Answered find(String scenario, String condition, String over, Object... more) {
        return Answered.by(
                folder,
                "run",
                scenario,
                Stream.concat(Stream.of("--find", condition, "--over", over), Stream.of(more))
                        .toArray());
    }

    private Path file(String scenario) throws IOException {
        return Files.writeString(folder.resolve("s.yaml"), "scenario: A test\n" + scenario);
    }

    @Test
    @Tag("simulation")
    void theHighestRateOfAQueueIsTheExactOneInEveryOutput() {
        Answered found = find(
                "duration: 11s\nmeasure: { warmup: 1s, interval: 11s, trials: 5, maxTrials: 20 }\n"
                        + Answered.service(
                                "20/s",
                                "work: { exponential: 10ms }, servers: { count: 1 }, balancer: { policy: random }"),
                "sojourn.mean < 20ms",
                RATE);

        Boundary boundary =
                found.run().search().series().getFirst().boundaries().getFirst();
        assertThat(boundary.meets().number()).isBetween(35.0, 50.0);
        assertThat(boundary.breaks().number()).isBetween(50.0, 65.0);
        String answer = "`sojourn.mean < 20ms` holds up to `" + RATE + "` = "
                + boundary.estimate().text() + " (95 % CI "
                + boundary.meets().text() + " to " + boundary.breaks().text() + ").";
        assertThat(found.status()).isZero();
        assertThat(found.answer()).startsWith(answer);
        assertThat(found.text()).startsWith("A test\n" + answer).contains("undecided", "Found.");
        assertThat(found.page()).contains("holds up to", "Found.");
        assertThat(found.json().at("/search/series/0/boundaries/0/meets/number").doubleValue())
                .isEqualTo(boundary.meets().number());
        assertThat(found.run().variants()).extracting(VariantRecord::trialsDone).contains(5, 20);
        assertThat(found.junit()).contains("a boundary was found").doesNotContain("<failure");
    }

    @Test
    @Tag("simulation")
    void eachOtherVariantGetsItsBoundaryWithinTheSweep() {
        Answered found = find(
                STEADY + "sweep: { " + COUNT
                        + ": [2, 3, 4, 5, 6], services.api.work: { light: 10ms, medium: 15ms, heavy: 22ms, hopeless: 1s } }\nexpect: [lost = 0%]",
                "p99(sojourn) < 30ms",
                COUNT);

        assertThat(found.answer())
                .startsWith("With `work: heavy`, `p99(sojourn) < 30ms` holds at `" + COUNT
                        + "` = 6 and above (it fails at 5). With `work: light`,"
                        + " it holds at 3 and above (it fails at 2)."
                        + " These are the highest and the lowest of 3 estimates. No single boundary"
                        + " was found in 1 of 4 searches.");
        assertThat(found.status()).isOne();
        assertThat(found.text()).contains("nowhere tried", "does not check the bounds in expect", "Not all found.");
        assertThat(found.junit()).containsOnlyOnce("<failure");
    }

    @Test
    @Tag("simulation")
    void itsFolderAndItsCommandsRepeatItAndNoTrialIsSimulatedTwice() throws IOException {
        Path out = folder.resolve("out");
        Path file = file(STEADY.replace("maxTrials: 10", "maxTrials: 10, warmup: auto")
                .replace("250/s", "25/s")
                .replace("10ms", "100ms")
                .replace("round-robin", "[round-robin, jsq]"));
        Object[] command = {
            "run", file, "--find", "sojourn.p99 < 110ms", "--over", COUNT + "=2..3", "--no-report", "--out", out
        };
        Done first = Done.drydock(command);
        RunRecord run = RunFolder.open(out).read();
        String table = Files.readString(out.resolve("trials.csv"));
        Done second = Done.drydock(command);
        Done again = Done.drydock("run", out, "--no-report", "--out", folder.resolve("again"));

        assertThat(first.status()).as(first.err()).isZero();
        assertThat(first.err()).doesNotContain("Reusing", "stored");
        assertThat(second.err()).contains(" 0 new and " + (table.lines().count() - 1) + " stored trials");
        assertThat(second.out()).isEqualTo(first.out());
        assertThat(again.status()).as(again.out()).isZero();
        assertThat(again.out())
                .contains("With `round-robin`, `sojourn.p99 < 110ms` holds at `" + COUNT + "` = 3 and above", "jsq");
        assertThat(folder.resolve("again/trials.csv")).hasContent(table);
        assertThat(out.resolve("unfinished")).doesNotExist();

        String hash = run.variants().get(3).trials().getFirst().traceHash();
        Stream<Object> trial =
                Stream.of(TrialCommand.of(run, 3, 1).split(" ")).skip(1).map(word -> word.replace("'", ""));
        assertThat(Done.drydock("replay", out, "--variant", 4).out()).contains(hash + ", as recorded");
        assertThat(Done.drydock(Stream.concat(trial, Stream.of("--out", folder.resolve("trial")))
                                .toArray())
                        .out())
                .contains(hash);
    }

    @Test
    void aGrowingBacklogBreaksALatencyThatLooksFine() {
        Answered found = find(STEADY, "sojourn.p50 < 1h", COUNT + "=2..3", "--trials", 20);

        assertThat(found.answer())
                .contains("holds at `" + COUNT + "` = 3 and above", "limited by a growing backlog. With `count: 2`, ");
        assertThat(found.text()).contains("broken: no steady state");
    }

    @Test
    @Tag("simulation")
    void aLatencyIsNotMetInSilenceByFailingRequests() {
        String failing = STEADY.replace("count: 8", "count: 8, faults: [ { errors: all, share: 1% } ]");
        String over = "services.api.servers.faults[0].share=";
        Answered alone = find(failing, "sojourn.p50 < 1s", over + "40%..60%");
        Answered both = find(failing, "sojourn.p99 < 1s", over + "29.9%..30%", "--find", "errors < 10%");

        assertThat(alone.run()
                        .search()
                        .series()
                        .getFirst()
                        .boundaries()
                        .getFirst()
                        .meets()
                        .number())
                .isBetween(0.4, 0.55);
        assertThat(alone.answer()).contains(", limited by lost requests.");
        assertThat(alone.findings().caveats())
                .singleElement()
                .satisfies(lost -> assertThat(lost.weight()).isBetween(0.35, 0.5));
        assertThat(both.run().search().series().getFirst().result()).isEqualTo(Result.MET_NOWHERE);
        assertThat(both.text()).contains("broken: errors < 10%");
    }

    @Test
    @Tag("simulation")
    void withoutABoundaryItSaysWhatItSawAndFails() {
        Answered always = find(STEADY, "sojourn.p99 < 1s", "services.api.servers.admission.limit=4..5");
        Answered missing = find(STEADY, "p99(write) < 1s", COUNT);
        Answered window = find(STEADY, "sojourn.p99 < 30ms", COUNT + "=2..6", "--find", "utilisation > 45%");

        assertThat(always.answer())
                .contains(
                        "holds at each of the 2 values tried",
                        "4 to 5, so no boundary was found. The setting has no effect");
        assertThat(missing.answer())
                .contains("could not be checked at any of the 3 values tried", "none of 5 trials had a value");
        assertThat(window.answer())
                .contains(
                        "is not monotonic",
                        "at `" + COUNT + "` = 3 and above (it fails at 2) and up to 5 (it fails at 6)");
        assertThat(List.of(always, missing, window)).allSatisfy(each -> {
            assertThat(each.status()).isOne();
            assertThat(each.json().path("asExpected").asBoolean()).isFalse();
            assertThat(each.text()).contains("Not found.");
            assertThat(each.junit()).contains("<failure");
        });
    }

    @Test
    @Tag("simulation")
    void aCheckCanBeSearchedForAndOtherwiseFailsTheRunWhereTheBoundHolds() {
        String late = STEADY.replace("count: 8", "count: 8, faults: [ { at: 500ms, slow: all, factor: 2 } ]");
        String over = "services.api.servers.faults[0].at=995ms..1005ms";
        Answered check = find(late, "complete", over);
        Answered bound = find(late, "sojourn.p99 < 1s", over);

        assertThat(check.run().search().series().getFirst().result()).isEqualTo(Result.BOUNDARY);
        assertThat(check.answer())
                .startsWith("`complete` holds up to")
                .contains("met in all trials at")
                .doesNotContain("% CI");
        assertThat(check.status()).isZero();
        assertThat(bound.text()).contains("Failed.");
        assertThat(bound.json().at("/failures/0/command").asString())
                .contains("faults[0].at=")
                .doesNotContain("--find");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        --find lost<1%                                             | --find needs --over
        --over duration                                            | --over needs --find
        --find lots<1% --over duration                             | --find: unknown measure 'lots'; did you mean 'lost'?
        --find lost<1% --over count                                | did you mean 'services.api.servers.count'?
        --find lost<1% --over servers.count=2..2                   | two different ends
        --find lost<1% --over services.apj.servers.count=1..4      | did you mean 'services.api.servers.count'?
        --find lost<1% --over services.api.nonsense                | unknown key
        --find lost<1% --over services.api.traffic.load            | the scenario has none at services.api.traffic.load
        --find lost<1% --over services.api.balancer.policy         | has the value round-robin
        --find lost<1% --over services.api.servers.count=0..4      | must be between 1 and
        --find lost<1% --over services.api.servers.count=4..4      | two different ends
        --find lost<1% --over services.api.servers.count=4         | with or without a range
        --find lost<1% --over network.loss                         | cannot be doubled
        --find lost<1% --over network.loss=1%..2%                  | has no effect
        --find lost<1% --over seed                                 | a key of the simulated system
        --find lost<1% --over duration --trial 1                   | remove --trial
        --find lost<1% --over duration --shard 1/2                 | remove --shard
        --find lost<1% --over duration --merge x                   | remove --merge
        """)
    void wrongInputIsRefusedBeforeAnyTrial(String options, String message) throws IOException {
        Path out = folder.resolve("out");
        Done done =
                Done.drydock(Stream.concat(Stream.of("run", file(STEADY), "--out", out), Stream.of(options.split(" ")))
                        .toArray());

        assertThat(done.status()).as(done.err()).isEqualTo(2);
        assertThat(done.err().replaceAll("\\s+", " ")).contains(message);
        assertThat(out).doesNotExist();
    }

    @Test
    void aBoundThatOnlyLostRequestsBreakSaysSo() {
        Answered found = find(STEADY, "sojourn.p99 < 1s", COUNT + "=1..2", "--set", "services.api.caller.timeout=50ms");

        assertThat(found.answer()).contains("because of lost requests", "no boundary was found");
        assertThat(found.status()).isEqualTo(1);
    }
}
