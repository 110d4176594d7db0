package dev.drydock.cli.run;

import static dev.drydock.cli.run.Answered.service;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A run warns of settings that have no effect, in every form of its answer. */
class WarningsTest {
    private static final String RAFT = "nodes: { group: { protocol: raft, count: 3 } }\n";

    @TempDir
    Path folder;

    private Answered run(String scenario, Object... options) {
        return Answered.by(folder, "run", scenario, options);
    }

    @Test
    void whatIsIgnoredStandsBesideTheAnswerEverywhere() {
        Answered run = run("duration: 1s\nnetwork: { loss: 50% }\n"
                + service("50/s", "servers: { count: 2 }, balancer: { policy: random }"));
        JsonNode warning = run.json().at("/warnings/0");

        assertThat(warning.asString()).startsWith("network");
        assertThat(run.text().lines().skip(2).findFirst()).contains("Warning: " + warning.asString());
        assertThat(run.page().substring(0, run.page().indexOf("</header>"))).contains("Warning: ");
        assertThat(run.junit()).contains("warning: network");
    }

    @Test
    void retriesOfTimeoutsAndFaultsAfterTheFirstLeaderAreWarnedOf() {
        Answered retries = run("duration: 1s\n"
                + service(
                        "20/s",
                        "servers: { count: 2 }, balancer: { policy: random }, caller: { retries: { on:"
                                + " [timed-out] } }"));
        Answered faults = run("duration: 9s\nmeasure: { until: leader }\nfaults: [ { at: 5s, crash: all } ]\n" + RAFT);

        assertThat(retries.json().at("/warnings/0").asString()).contains("there is no timeout");
        assertThat(faults.json().at("/warnings/0").asString()).contains("may never happen");
    }

    @Test
    void valuesThatOthersOverruleAreWarnedOf() {
        Answered run = run("""
            duration: 1s
            sweep: { services.api.traffic.arrivals.poisson: [20/s, 2000/s] }
            services:
              api:
                traffic: { load: 50% }
                servers: { count: 2 }
                balancer: { policy: random, health: { outliers: { alwaysEjectOne: true, failurePercentage: {} } } }
                caller: { timeout: 2s, deadline: 500ms, hedge: { after: 1s } }
            """, "--set", "services.api.traffic.arrivals.poisson=5/s");

        assertThat(run.json().path("warnings").toString())
                .contains(
                        "traffic.load sets the rate",
                        "the sweep replaces the value that was set",
                        "failurePercentage has no effect: there are fewer servers",
                        "caller.timeout has no effect: the deadline always comes first",
                        "caller.hedge has no effect: the deadline always comes first");
    }
}
