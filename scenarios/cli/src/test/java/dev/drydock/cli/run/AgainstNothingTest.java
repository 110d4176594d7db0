package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Checks;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.Verdict;
import dev.drydock.verdict.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in which a good verdict would be vacuous. None may come out well, in any output. */
class AgainstNothingTest {
    private static final String GROUP = """
        duration: 3s
        measure: { trials: 2 }
        workload: { arrivals: { poisson: 20/s }, giveUp: 1s, timeout: 200ms }
        """;

    @TempDir
    Path folder;

    private static String service(String arrivals, String fault) {
        return """
            duration: 3s
            measure: { trials: 2 }
            services:
              api:
                traffic: { arrivals: %s }
                balancer: { policy: random }
                servers: { count: 2, faults: [ %s ] }
            """.formatted(arrivals, fault);
    }

    /** Generous bounds on every latency that Drydock declares, so that a new one is covered too. */
    private static String everyLatency(boolean ofServices) {
        return Measures.all().stream()
                .filter(measure ->
                        measure.is(Traits.Kind.LATENCY) && measure.traits().ownable() == ofServices)
                .map(Measure::name)
                .collect(Collectors.joining(" < 1h, ", "", " < 1h"));
    }

    private Answered nothingIsMet(String scenario, String expectations) {
        Answered run = Answered.by(folder, "run", scenario + "expect: [" + expectations + "]\n");

        assertThat(run.expectations()).isNotEmpty().noneMatch(each -> each.startsWith("HELD"));
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.json().path("asExpected").booleanValue()).isFalse();
        assertThat(Stream.concat(run.findings().results().stream(), run.findings().caveats().stream()))
                .extracting(Finding::kind)
                .containsAnyOf(Finding.Kind.FAILURE, Finding.Kind.NOT_CHECKED);
        assertThat(run.text()).doesNotContain("Passed");
        assertThat(run.page()).doesNotContain("Passed");
        assertThat(run.junit()).contains("<failure");
        return run;
    }

    @Test
    @Tag("simulation")
    void noRequestIsAnswered() {
        Answered run = nothingIsMet(
                service("{ poisson: 50/s }", "{ at: 0s, blackHole: all }"),
                "errors < 1%, lost < 1%, goodput > 0/s, " + everyLatency(true));

        assertThat(run.answer())
                .startsWith("The expectation `errors < 1%` was not met")
                .containsOnlyOnce("100 % of requests were never answered");
    }

    @Test
    @Tag("simulation")
    void allRequestsFail() {
        nothingIsMet(service("{ poisson: 50/s }", "{ at: 0s, sinkhole: all }"), "errors < 99%, " + everyLatency(true));
    }

    @Test
    void noRequestArrives() {
        nothingIsMet(
                service("{ poisson: 0.000001/s }", ""),
                "invariants, complete, errors < 1%, lost < 1%, overloaded = 0, " + everyLatency(true));
    }

    @Test
    @Tag("simulation")
    void noOperationIsAnswered() {
        Answered run = nothingIsMet(
                GROUP + "nodes: { group: { protocol: raft, count: 3 } }\nfaults: [ { at: 0s, crash: all } ]\n",
                "linearizable, progress, outage < 1h, lost.operations < 1%, " + everyLatency(false));

        assertThat(run.mean("lost.operations")).isEqualTo(1);
    }

    @Test
    void thereIsNoHistory() {
        nothingIsMet(
                "duration: 1s\nnodes: { group: { protocol: raft, count: 3 } }\n",
                "linearizable, progress, outage < 1h, " + everyLatency(false));
    }

    @Test
    void aProtocolDoesNothing() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.Idle.class);
        String checks = Checks.EXPECTABLE.stream()
                .filter(check -> !check.equals(Checks.COMPLETE))
                .filter(check -> !List.of(
                                Checks.ECHOED, Checks.UNIQUE, Checks.CONVERGED, Checks.LOGGED, Checks.CONSISTENT)
                        .contains(check))
                .collect(Collectors.joining(", "));

        Answered run = Answered.by(
                folder,
                "run",
                GROUP + "nodes: { group: { protocol: idle, count: 3 } }\nexpect: [" + checks + "]\n",
                "--plugin",
                plugin);

        assertThat(run.expectations()).hasSize(4).noneMatch(each -> each.startsWith("HELD"));
        assertThat(run.answer()).startsWith("Clients made no progress").contains("100 % of operations were abandoned");
    }

    @Test
    void nothingIsCompared() {
        Answered run = Answered.by(
                folder,
                "compare",
                service("{ poisson: 50/s }", "{ at: 0s, sinkhole: all }"),
                "--policies",
                "round-robin,jsq");

        assertThat(run.text()).doesNotContain("lowest", "★ round", "★ jsq");
        assertThat(run.answer()).contains("100 % of requests failed");
    }

    @Test
    void oneTrialEarnsNoStar() {
        Answered run = Answered.by(
                folder, "compare", service("{ poisson: 150/s }", ""), "--policies", "round-robin,jsq", "--trials", 1);

        assertThat(run.json().at("/comparisons/0/winner").isNull()).isTrue();
        assertThat(run.answer()).contains("appeared to have the lowest", "One trial cannot distinguish");
        assertThat(run.page()).contains("too few trials to tell").doesNotContain("≈ best");
    }

    @Test
    void nothingHoldsWithoutEvidence() {
        assertThat(Verdict.held("law", new dev.drydock.record.Evidence(0, "step"), "after %s"))
                .isEqualTo(Verdict.notChecked("law", "there was no step to check"));
    }
}
