package dev.drydock.cli.stored;

import static dev.drydock.cli.Done.drydock;
import static dev.drydock.cli.stored.Lab.flat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.cli.stored.Lab.Even;
import dev.drydock.cli.stored.Lab.Lopsided;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code drydock compare RUN_A RUN_B}. */
class PairedRunsTest {
    @TempDir
    private Path folder;

    private Lab lab;

    @BeforeEach
    void openLab() {
        lab = new Lab(folder);
    }

    private static JsonNode measure(Done done, String name) {
        return done.json()
                .at("/variants/0/measures")
                .valueStream()
                .filter(each -> each.path("measure").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aWorseBuildFailsAndWhatChangedIsNamed() throws IOException {
        String expect = "expect=[sojourn.mean < 20ms]";
        Path before = lab.run("before", Even.class, "--set", expect, "--trials", 30);
        Path after = lab.run("after", Lopsided.class, "--set", expect, "--trials", 24);
        Path tests = folder.resolve("tests.xml");

        Done text = drydock("compare", before, after, "--out", folder.resolve("page"), "--junit", tests);
        Done json = drydock("compare", after, before, "--json", "--measure", "sojourn.mean");

        assertThat(text.status()).isEqualTo(1);
        assertThat(text.out())
                .startsWith("B is worse than A")
                .containsSubsequence(
                        "Fails only in B: sojourn.mean < 20ms", "Worse in B", "plug-in mine", "measure.trials")
                .contains("30 and 24 trials, paired by seed");
        assertThat(folder.resolve("page/compare.html")).content().contains("B is worse than A", "sojourn.p99");
        assertThat(tests).content().contains("<failure");
        PrintedJson.assertMatchesSchema("compare", json.out());
        assertThat(json.status()).isZero();
        assertThat(measure(json, "sojourn.mean").path("result").asString()).isEqualTo("better");
        assertThat(measure(json, "sojourn.mean").at("/difference/high").doubleValue())
                .isNegative();
    }

    @Test
    void aRunThatIsFasterBecauseItLosesRequestsIsWorse() throws IOException {
        Path before = lab.run("before", Lopsided.class);
        Path after = lab.run("after", Lopsided.class, "--set", "services.api.caller.timeout=10ms");

        Done done = drydock("compare", before, after, "--json", "--measure", "sojourn.p99");

        assertThat(done.json().at("/answer/1").asString()).startsWith("B loses more requests");
        assertThat(measure(done, "sojourn.p99").path("result").asString()).isEqualTo("different");
        assertThat(done.status()).isEqualTo(1);

        Done mended = drydock("compare", after, before, "--json", "--measure", "api.latency.p99");

        assertThat(measure(mended, "sojourn.p99").path("result").asString()).isEqualTo("different");
        assertThat(mended.status()).isZero();
    }

    @Test
    void measuresOfDifferentServicesAreNotCompared() throws IOException {
        String service = "{ traffic: { load: 50% }, work: 10ms, balancer: { policy: mine }, servers: { count: 2 } }";
        Path one = lab.run("one", Even.class, "--trials", 2, "--set", "services={ a: S, b: S }".replace("S", service));
        Path other =
                lab.run("other", Even.class, "--trials", 2, "--set", "services={ b: S, a: S }".replace("S", service));

        Done done = drydock("compare", one, other);

        assertThat(done.err()).contains("must list the same service first");
        assertThat(done.status()).isEqualTo(2);
    }

    @Test
    @Tag("simulation")
    void aFailedExpectationThatWasRemovedIsNamed() throws IOException {
        Path failed = lab.run("failed", Even.class, "--trials", 2, "--set", "expect=[sojourn.mean < 1ms]");

        assertThat(flat(drydock("compare", failed, lab.run("without", Even.class, "--trials", 2))
                        .out()))
                .contains("Fails in A, and was not checked in B: sojourn.mean < 1ms");
    }

    @Test
    void lossesThatDifferByChanceMakeNeitherRunWorse() throws IOException {
        String timeout = "services.api.caller.timeout=30ms";
        Path one = lab.run("one", Lopsided.class, "--set", timeout);
        Path other = lab.run("other", Lopsided.class, "--set", timeout, "--seed", 2, "--trials", 5);

        assertThat(drydock("compare", one, other).out()).startsWith("Undecided");
        assertThat(drydock("compare", other, one).out()).startsWith("Undecided");
    }

    @Test
    @Tag("simulation")
    void noDifferenceNeedsIdenticalTrialsOrANarrowInterval() throws IOException {
        Path run = lab.run("run", Even.class);
        Path near = lab.run("near", Even.class, "--set", "services.api.balancer.latency=10us");
        Path seeded = lab.run("seeded", Even.class, "--seed", 2);

        assertThat(drydock("compare", run, run).out())
                .startsWith("No difference: all 8 pairs of trials are identical.");
        assertThat(flat(drydock("compare", run, near, "--measure", "sojourn.mean")
                        .out()))
                .startsWith("No difference")
                .contains("within 5 % of A");
        assertThat(drydock("compare", run, near, "--measure", "sojourn.mean", "--margin", "0.01%")
                        .out())
                .startsWith("B is worse");
        assertThat(flat(drydock("compare", run, seeded).out()))
                .startsWith("Undecided")
                .contains("The seeds differ")
                .containsPattern("To decide, run both with --trials \\d+");
    }

    @Test
    void singleTrialsThatAreIdenticalDoNotDiffer() throws IOException {
        Done done = drydock(
                "compare", lab.run("one", Even.class, "--trials", 1), lab.run("again", Even.class, "--trials", 1));

        assertThat(done.out())
                .startsWith("No difference: the only pair of trials is identical.")
                .doesNotContain("±", "not checked");
        assertThat(done.status()).isZero();
    }

    @Test
    void aRunThatFailedACheckIsNotTheBetterOne() throws IOException {
        Path correct = folder.resolve("correct");
        Path wiped = folder.resolve("wiped");
        String group = """
                scenario: A group
                duration: 8s
                measure: { trials: 3, warmup: 1s }
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { poisson: %s }, keys: { uniform: 20 } }
                """;
        String loss =
                "faults: [ { at: 3s, crash: n1, wipe: true, for: 10ms } ]\nexpect: [not linearizable, not invariants]";
        Path slow = Files.writeString(folder.resolve("slow.yaml"), group.formatted("50/s"));
        Path fast = Files.writeString(folder.resolve("fast.yaml"), group.formatted("200/s") + loss);
        drydock("run", slow, "--no-report", "--out", correct);
        drydock("run", fast, "--no-report", "--out", wiped);

        Done broken = drydock("compare", correct, wiped, "--json", "--measure", "throughput");
        Done mended = drydock("compare", wiped, correct, "--json", "--measure", "throughput");

        assertThat(measure(broken, "throughput").path("caveat").asString()).isEqualTo("B failed a check");
        assertThat(measure(mended, "throughput").path("caveat").asString()).isEqualTo("A failed a check");
        assertThat(measure(broken, "throughput").path("result").asString()).isEqualTo("different");
        assertThat(mended.status()).isZero();
    }

    @Test
    @Tag("simulation")
    void oneTrialOrNothingInCommonIsNotChecked() throws IOException {
        Path one = lab.run("one", Even.class, "--trials", 1);
        Path other = lab.run("other", Lopsided.class, "--trials", 1);
        Path low = lab.run("low", Even.class, "--trials", 2, "--set", "sweep={services.api.servers.count: [2, 3]}");
        Path high = lab.run("high", Even.class, "--trials", 2, "--set", "sweep={services.api.servers.count: [4, 3]}");

        for (Done done : List.of(drydock("compare", one, other), drydock("compare", one, low))) {
            assertThat(done.out()).startsWith("Not checked").doesNotContain("±");
            assertThat(done.status()).isEqualTo(1);
        }
        assertThat(flat(drydock("compare", low, high).out()))
                .startsWith("Undecided: 2 variants were not compared. The others show no difference")
                .contains("only A has: (count = 2)", "only B has: (count = 4)");
    }

    @Test
    @Tag("simulation")
    void trialsWithoutAValueDoNotShiftThePairs() throws IOException {
        String rare = "services.api.traffic.arrivals={poisson: 0.5/s}";
        Path run = lab.run("run", Even.class, "--trials", 30, "--set", rare);
        Path longer = lab.run("longer", Even.class, "--trials", 30, "--set", rare, "--set", "duration=3s");
        List<String> table = Files.readAllLines(run.resolve(RunFolder.TRIALS));
        int column = List.of(table.getFirst().split(",", -1)).indexOf("sojourn.mean");
        long inBoth = table.stream()
                .skip(1)
                .filter(row -> !row.split(",", -1)[column].isEmpty())
                .count();

        JsonNode paired = measure(drydock("compare", run, longer, "--json"), "sojourn.mean");
        Files.write(run.resolve(RunFolder.TRIALS), table.subList(0, 10));
        JsonNode unpaired = measure(drydock("compare", run, longer, "--json"), "sojourn.mean");

        assertThat(inBoth).isBetween(5L, 25L);
        assertThat(paired.path("trials").longValue()).isEqualTo(inBoth);
        assertThat(paired.path("paired").booleanValue()).isTrue();
        assertThat(paired.path("caveat").asString()).isEqualTo("some trials have a value in only one run");
        assertThat(unpaired.path("paired").booleanValue())
                .as("with a table that does not fit the record")
                .isFalse();
    }

    @Test
    void whatDoesNotApplyIsRefused() throws IOException {
        Path run = lab.run("run", Even.class, "--trials", 1);

        assertThat(drydock("compare", run, run, "--trials", 3).err()).contains("--trials does not apply");
        assertThat(drydock("compare", run, run, "--measure", "sojourn.p98").err())
                .contains("must name a measure");
        assertThat(flat(drydock("compare", run, folder.resolve("project/s.yaml"))
                        .err()))
                .contains("is a file");
        assertThat(drydock("compare", run, "--margin", "1%").err()).contains("only applies to two");
    }
}
