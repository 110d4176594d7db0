package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShortTrialsTest {
    private static final String RANDOM = "work: { exponential: 10ms }, servers: { count: 1 }";

    @TempDir
    Path folder;

    private Answered run(String rate, String service, String more) {
        return Answered.by(
                folder,
                "run",
                "duration: 1s\nmeasure: { trials: 20 }\n" + more + "\n"
                        + Answered.service(rate, service + ", balancer: { policy: random }"));
    }

    @Test
    @Tag("simulation")
    void aBiasedPercentileIsNamedAndDoesNotMeetABound() {
        Answered run = run("70/s", RANDOM, "answer: goodput\nexpect: [sojourn.p99 < 100ms]");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.answer())
                .matches(".*\\. The trials are too short for `latency.p99`, which is 1\\d\\d ms over all trials"
                        + " together: run longer trials, not more\\.");
        assertThat(run.expectations())
                .singleElement()
                .asString()
                .contains("took longer than 100 ms, and the bound allows 1 %");
        assertThat(run.text()).contains("comes out too low");
    }

    @Test
    void tooFewRequestsAreCountedAndLongerTrialsAreNoRemedyBesideFaults() {
        String faulty = RANDOM.replace("count: 1", "count: 1, faults: [ { at: 500ms, slow: all, factor: 2 } ]");

        assertThat(run("10/s", faulty, "answer: sojourn.p99").answer())
                .contains("requests, too few for `latency.p99`, which is")
                .doesNotContain("longer");
    }

    @Test
    void trialsWithFaultsAreSaidToDifferOnlyIfTheyDo() {
        String faulty = RANDOM.replace("count: 1", "count: 1, faults: [ { at: 500ms, slow: all, factor: 1.1 } ]");
        String constant = faulty.replace("{ exponential: 10ms }", "10ms").replace("count: 1", "count: 1, cores: 16");

        assertThat(run("800/s", faulty.replace("10ms", "1ms"), "answer: sojourn.p99")
                        .answer())
                .contains("The trials differ in `latency.p99`, which is")
                .doesNotContain("longer");
        assertThat(run("300/s", constant, "answer: sojourn.p99").answer()).doesNotContain("differ");
    }

    @Test
    void itIsQuietWhereItDoesNotMatter() {
        Answered loose = run("10/s", RANDOM, "answer: sojourn.p50\nexpect: [sojourn.p99 < 1s]");
        Answered constant = run("10/s", "work: 10ms, servers: { count: 1, cores: 8 }", "answer: sojourn.p99");

        assertThat(loose.answer() + constant.answer()).doesNotContain("too few", "together");
        assertThat(loose.expectations()).noneMatch(detail -> detail.contains("together"));
    }
}
