package dev.drydock.cli.run;

import static dev.drydock.cli.run.Answered.service;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A comparison names a best variant only with evidence, and names what it could not rank. */
class RankingHeadlineTest {
    private static final String TWO_POLICIES = "balancer: { policy: [random, jsq] }, servers: { count: 4 }";
    private static final String DEAD = "dead: [ { at: 0s, sinkhole: all } ]";

    private static final String TTL = "retries: { budget: { tokens: { ttl: %s } } }";

    @TempDir
    Path folder;

    private Answered compare(String scenario, Object... options) {
        return Answered.by(folder, "compare", scenario, options);
    }

    @Test
    void errorsThatOnlyBecomeUnfinishedWorkWinNoRanking() {
        Answered run = compare("""
                duration: 20s
                queues:
                  jobs:
                    rabbitmq: { version: 4.3, type: quorum, prefetch: 1, delivery-limit: 2, delayed-retry-type: all, delayed-retry-min: 1s }
                    publish: { poisson: 20/s }
                    poison: { at: [3s, 4s] }
                    consumers: { count: 1, work: 5ms }
                measure: { trials: 4 }
                sweep: { queues.jobs.rabbitmq.nack: [false, true] }
                """, "--by", "queues.jobs.rabbitmq.nack", "--measure", "errors");

        assertThat(run.answer()).contains("`nack: true` only looks better").doesNotContain("lowest");
        assertThat(run.json().at("/comparisons/0/winner").isNull()).isTrue();
        assertThat(run.json().at("/comparisons/0/ranking/1/drawback").asString())
                .isEqualTo("unfinished work");
    }

    @Test
    @Tag("simulation")
    void aPolicyThatStillCompetesIsNotNamedBesideThoseThatLoseMore() {
        Answered run = Answered.by(
                folder,
                "compare",
                "duration: 10s\nmeasure: { trials: 4 }\n"
                        + service(
                                "150/s",
                                "balancer: { policy: [round-robin, weighted-round-robin, least-outstanding] }, servers: { count: 3, faults:"
                                        + " [ { at: 0s, sinkhole: s1 } ] }"));

        assertThat(run.answer())
                .matches("`round-robin` and `weighted-round-robin` .*33.3 %.*"
                        + " `least-outstanding` lost 5\\d.\\d % of requests\\.[^%]*");
    }

    @Test
    @Tag("simulation")
    void aPolicyThatLosesMoreGetsNoStar() {
        Answered run = Answered.by(
                folder,
                "compare",
                "duration: 10s\nmeasure: { trials: 4 }\n"
                        + service(
                                "150/s",
                                "balancer: { policy: [round-robin, least-outstanding] }, servers: { count: 3, faults:"
                                        + " [ { at: 0s, sinkhole: s1 } ] }"));

        assertThat(run.answer())
                .matches("`round-robin` ranked first.*33.3 %.*"
                        + " `least-outstanding` lost 5\\d.\\d % of requests\\.[^%]*")
                .doesNotContain("lowest", "worse");
        assertThat(run.json().at("/comparisons/0/winner").isNull()).isTrue();
        assertThat(run.json().at("/comparisons/0/ranking/0/name").asString()).isEqualTo("round-robin");
        assertThat(run.text())
                .contains("loses more")
                .doesNotContain("gap closed", "1 ★")
                .doesNotContainPattern("least-outstanding.*★");
        assertThat(run.page()).contains("Lost requests", "loses more").doesNotContain("Gap closed");
    }

    @Test
    void aPolicyThatIsSignificantlyBetterAndLosesNothingGetsIt() {
        Answered run = Answered.by(
                folder,
                "compare",
                "duration: 10s\nmeasure: { trials: 6 }\n"
                        + service("300/s", "balancer: { policy: [random, jsq] }, servers: { count: 4 }"));

        assertThat(run.answer()).startsWith("`jsq` had the lowest p99").contains("(95 % CI ");
        assertThat(run.text()).contains("1 ★ jsq", "gap closed");
    }

    /** Finagle refuses a ttl above 60 s, and resilience4j a wait of 0. */
    private Answered withRefused(String good, String bad) {
        String point = "{ services.api.balancer.policy: %s, services.api.caller: { %s } }";
        return compare(
                "duration: 10s\nmeasure: { trials: 6 }\n"
                        + service("300/s", "balancer: { policy: random }, servers: { count: 4 }")
                        + "sweep: { points: { quick: " + point.formatted("jsq", good) + ", slow: "
                        + point.formatted("random", bad) + " } }\n",
                "--by",
                "points");
    }

    @Test
    @Tag("simulation")
    void aSettingThatTheRealSystemRefusesCannotWin() {
        for (String both : List.of("", "breaker: { wait: 0s }, ")) {
            Answered run = withRefused(both + TTL.formatted("2m"), both + TTL.formatted("10s"));

            assertThat(List.of(run.answer(), run.text(), run.page().replaceAll("</?code>", "`")))
                    .allSatisfy(shown -> assertThat(shown)
                            .contains("`quick` is ranked last: the real system refuses such a setting.")
                            .doesNotContain("had the lowest"));
            assertThat(run.json().at("/comparisons/0/winner").isNull()).isTrue();
            assertThat(run.json().at("/comparisons/0/ranking/1/drawback").asString())
                    .isEqualTo("refused setting");
            assertThat(run.text()).doesNotContainPattern("★ (quick|\\d)");
        }
    }

    @Test
    @Tag("simulation")
    void variantsThatAreAllRefusedOrOnlyWarnedOfAreRankedAsUsual() {
        assertThat(List.of(
                        withRefused(TTL.formatted("2m"), TTL.formatted("3m")),
                        withRefused(TTL.formatted("2m"), "breaker: { wait: 0s }"),
                        withRefused("breaker: { window: 1500ms }", TTL.formatted("10s"))))
                .allSatisfy(run -> assertThat(run.answer()).startsWith("`quick` had the lowest"));
    }

    @Test
    @Tag("simulation")
    void severalRankingsAreSummedUp() {
        Answered run = Answered.by(
                folder,
                "compare",
                "duration: 10s\n"
                        + "measure: { trials: 6 }\n"
                        + "sweep: { services.api.servers.faults: { none: [], sinkhole: [ { at: 0s, sinkhole: s1 } ] } }\n"
                        + service(
                                "250/s",
                                "work: { exponential: 10ms }, balancer: { policy: [random, round-robin, jsq] },"
                                        + " servers: { count: 4 }"));

        assertThat(run.answer())
                .startsWith("Ranked by p99 latency: `jsq` leads with `faults: none`;"
                        + " `round-robin` leads with `faults: sinkhole`."
                        + " Variants that lose more requests are ranked last: with `faults: sinkhole`, `jsq` lost"
                        + " 45.0 % and `round-robin` lost 25.0 %.");
    }

    @Test
    void aComparisonWithoutValuesSaysSo() {
        Answered run = Answered.by(
                folder,
                "compare",
                "duration: 1s\n" + service("20/s", "servers: { count: 2 }, balancer: { policy: [random, jsq] }"),
                "--measure",
                "outage");

        assertThat(run.answer()).startsWith("Nothing was ranked");
    }

    @Test
    void aSettingUnderWhichEveryRequestFailsIsNamed() {
        Answered run = compare("duration: 4s\nmeasure: { trials: 4 }\n"
                + "sweep: { services.api.servers.faults: { none: [], " + DEAD + " } }\n"
                + service("300/s", TWO_POLICIES));

        assertThat(run.answer())
                .startsWith("With `faults: none`, `jsq` ")
                .contains("Nothing was ranked with `faults: dead`: ")
                .contains("With `faults: dead`, 100 % of requests failed because");
    }

    @Test
    void theLossesOfAVariantWithoutAValueAreNamed() {
        Answered run = compare(
                "duration: 2s\n"
                        + "measure: { trials: 2 }\n"
                        + "sweep: { services.api.servers.faults: { none: [], late: [ { at: 1s, pause: s1, for: 9ms } ], "
                        + DEAD + " } }\n"
                        + service("100/s", "balancer: { policy: random }, servers: { count: 4 }"),
                "--by",
                "services.api.servers.faults");

        assertThat(run.answer())
                .contains("no value to rank for `dead`.")
                .contains("`dead`, 100 % of requests failed because");
    }

    @Test
    void singleTrialsShowNoBestInAnyComparison() {
        Answered run = compare(
                "duration: 2s\nsweep: { services.api.servers.count: [4, 5] }\n" + service("300/s", TWO_POLICIES),
                "--trials",
                1);

        assertThat(run.answer()).endsWith(": no clear best in both comparisons.");
    }

    @Test
    void variantsThatAreAllOverloadedHaveNoRanking() {
        Answered run = compare("duration: 4s\nmeasure: { trials: 3 }\nsweep: { services.api.servers.count: [2, 8] }\n"
                + service("300/s", TWO_POLICIES));

        assertThat(run.answer())
                .contains("no ranking with `count: 2`", "With `count: 2`, the system never reached a steady state");
    }

    @Test
    void theMeasureIsOfWhatTheComparedKeyBelongsTo() {
        String web =
                "web: { traffic: { arrivals: { poisson: 20/s } }, servers: { count: 2 }, balancer: { policy: random }"
                        + " }";
        String start = "duration: 3s\nmeasure: { trials: 2 }\n";

        Answered ofService = compare(start + service("100/s", TWO_POLICIES).replace("{ api:", "{ " + web + ", api:"));
        Answered ofGroup = compare(
                start + "services: { " + web
                        + " }\n"
                        + "answer: [linearizable, outage]\n"
                        + "workload: { arrivals: { poisson: 20/s } }\n"
                        + "nodes: { group: { protocol: raft, count: 3 } }\n"
                        + "sweep: { nodes.raft.heartbeat: [20ms, 50ms] }",
                "--by",
                "nodes.raft.heartbeat");

        assertThat(ofService.run().comparing().measure()).isEqualTo("api.sojourn.p99");
        assertThat(ofGroup.run().comparing().measure()).isEqualTo("outage");
    }

    @Test
    void policiesOnTheCommandLineReplaceThoseOfTheSweep() {
        Answered run = compare(
                "duration: 1s\nmeasure: { trials: 2 }\nsweep: { services.api.balancer.policy: [random, jsq] }\n"
                        + service("50/s", "balancer: { policy: random }, servers: { count: 4 }"),
                "--policies",
                "round-robin,two-choices");

        assertThat(run.text()).contains("round-robin", "two-choices").doesNotContain("jsq", "Warning");
    }
}
