package dev.drydock.cli.run;

import static dev.drydock.cli.run.Answered.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.Measures;
import dev.drydock.record.TimeSpent;
import dev.drydock.report.answer.Answer;
import dev.drydock.verdict.Delay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first lines of a run say no more than its numbers, and name what those leave out. */
class HeadlineTest {
    private static final String RAFT = "nodes: { group: { protocol: raft, count: 3 } }\n";

    @TempDir
    Path folder;

    private Answered run(String scenario, Object... options) {
        return Answered.by(folder, "run", scenario, options);
    }

    @Test
    void noDeclaredClausePutsAnExtremeBeforeAMean() {
        assertThat(Measures.all())
                .noneMatch(measure -> (measure.traits().clause() + " " + measure.phrase())
                        .matches("(?i).*(up to|at most|at least).*"));
    }

    @Test
    @Tag("simulation")
    void requestsThatAreNeverAnsweredCountAgainstBounds() {
        Answered run = run("duration: 6s\nmeasure: { trials: 2 }\nexpect: [ errors < 1%, sojourn.p99 < 200ms ]\n"
                + service(
                        "50/s",
                        "balancer: { policy: random }, servers: { count: 2, faults: [ { at: 1s, blackHole: all } ] }"));

        assertThat(run.expectations())
                .containsExactly(
                        "BROKEN 82.5 %, counting the requests that were never answered",
                        "BROKEN more than 10.9 s, counting the requests that were never answered");
        assertThat(run.mean("errors")).as("keeps its definition").isZero();
        assertThat(run.text()).containsPattern("Never answered +82.5 %");
    }

    @Test
    void duplicatesAndDeadLettersAreNamedEvenIfTheyAreFew() {
        Answered run = run("""
                duration: 30s
                measure: { trials: 2 }
                services:
                  api: { traffic: { arrivals: { poisson: 50/s } }, work: 1ms, balancer: { policy: random }, calls: [ { service: jobs } ] }
                queues:
                  jobs:
                    kafka: { sessionTimeout: 6s, maxAttempts: 1 }
                    poison: { at: [1s] }
                    consumers: { work: 1ms, faults: [ { at: 10s, for: 1s, crash: s1 } ] }
                """);

        assertThat(run.answer()).startsWith("The p99 latency in `jobs` was");
        assertThat(run.text()).contains("jobs: Lag, max");
        assertThat(run.text()).contains("reprocessed", "jobs: Duplicates", "jobs: Dead letters");
    }

    @Test
    void deadLettersThatTheirQueueRefusesAreNamed() {
        Answered run = run("""
                duration: 10s
                measure: { trials: 2 }
                queues:
                  jobs: { rabbitmq: { requeue: false, dead-letter-exchange: failed }, publish: { poisson: 50/s }, consumers: {}, poison: { at: [1s] } }
                  failed: { rabbitmq: {}, outages: [ { at: 0s } ] }
                """);

        assertThat(run.why()).contains("number of refused messages in `failed` was 1");
    }

    @Test
    @Tag("simulation")
    void aQueueThatHandlesNothingMeetsNoBoundOnItsTimes() {
        Answered stuck = run("""
                duration: 10s
                measure: { trials: 2 }
                queues: { jobs: { kafka: {}, publish: { poisson: 50/s }, consumers: {}, poison: { at: [0s] } } }
                expect: [ p99(jobs.sojourn) < 1s, jobs.errors < 1% ]
                """);
        Answered idle = run("""
                duration: 1s
                measure: { trials: 2 }
                queues: { jobs: { rabbitmq: {}, publish: { poisson: 0.000001/s }, consumers: {} } }
                expect: [ redelivered = 0, age.max < 1s ]
                """);

        assertThat(stuck.expectations()).allMatch(text -> text.startsWith("BROKEN"));
        assertThat(stuck.answer()).contains("never handled");
        assertThat(idle.expectations()).noneMatch(text -> text.startsWith("HELD"));
    }

    @Test
    void aSecondServiceThatListedDeadServersIsNamed() {
        Answered run = run("""
                duration: 10s
                measure: { trials: 2 }
                services:
                  api: { traffic: { arrivals: { poisson: 20/s } }, balancer: { policy: random } }
                  db:
                    traffic: { arrivals: { poisson: 1/s } }
                    servers: { count: 50, faults: [ { at: 1s, crash: s1 } ] }
                    balancer: { policy: random, discovery: { etcd: { ttl: 3s } } }
                """);

        assertThat(run.why()).contains("In `db`, a dead server was listed for");
    }

    @Test
    void lossesAreAscribedOnlyToTheVariantsThatHaveThem() {
        Answered run = run("""
                duration: 5s
                measure: { trials: 2 }
                answer: sojourn.max
                services: { api: { traffic: { arrivals: { constant: 20/s } }, work: 1ms, balancer: { policy: random } } }
                sweep:
                  services.api.work: [1ms, 2ms]
                  services.api.servers.faults: { healthy: [], failing: [ { errors: s1, share: 50% } ] }
                """);

        assertThat(run.answer()).contains("failing").doesNotContain("(where");
    }

    @Test
    void requestsInFlightAtTheEndCountAgainstNothing() {
        Answered run = run("duration: 2s\nmeasure: { trials: 2 }\nexpect: [ errors = 0, lost = 0, overloaded = 0 ]\n"
                + service("50/s", "work: 200ms, balancer: { policy: jsq }, servers: { count: 30 }"));

        assertThat(run.status()).isZero();
    }

    @Test
    @Tag("simulation")
    void aLatencyComesWithTheShareThatItLeavesOut() {
        String scenario = "duration: 10s\nmeasure: { trials: 2 }\n"
                + service(
                        "200/s",
                        "servers: { count: 1 }, balancer: { policy: random }, caller: { timeout: 250ms, tell: false }");

        Answered alone = run(scenario + "expect: [sojourn.p99 < 300ms]");
        Answered accepted = run(scenario + "expect: [sojourn.p99 < 300ms, errors > 90%, overloaded = 100%]");

        assertThat(alone.answer())
                .matches("The expectation `sojourn.p99 < 300ms` was not met, counting losses\\."
                        + " 9\\d.\\d % of requests failed.*");
        assertThat(run(scenario + "answer: sojourn.p99").answer())
                .matches("Excluding failures, the p99 .*\\. 9\\d.\\d % of requests failed because .*");
        assertThat(alone.measure("sojourn.p99").path("leftOut").doubleValue()).isGreaterThan(0.9);
        assertThat(alone.status()).isEqualTo(1);
        assertThat(accepted.expectations().findFirst().orElseThrow())
                .startsWith("HELD")
                .endsWith("% of requests failed");
    }

    @Test
    @Tag("simulation")
    void aBacklogThatKeepsGrowingIsNamedAndNotRanked() {
        String servers = "servers: { groups: [ { count: 1 }, { count: 1, speed: 4 } ] }, ";

        Answered swept = run("measure: { trials: 2 }\nsweep: { duration: [5s, 10s] }\n"
                + service("300/s", servers + "balancer: { policy: random }"));
        Answered compared = Answered.by(
                folder,
                "compare",
                "duration: 5s\nmeasure: { trials: 3 }\n"
                        + service("300/s", servers + "balancer: { policy: [random, round-robin] }"));

        assertThat(swept.answer())
                .endsWith(
                        "s1 gets 50 % of that (150/s) but can handle only 100/s. The system never reached a steady state.");
        assertThat(swept.text()).contains("each 2 trials of 5 s to 10 s", " s ↑");
        assertThat(compared.answer()).contains("never reached a steady state").doesNotContain("lowest");
        assertThat(compared.text()).doesNotContain("p = ", "1 ★");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ poisson: 360/s }", "{ profile: [ { at: 0s, rate: 1/s }, { at: 20s, rate: 300/s } ] }"})
    void aBusyServiceOrARampHasNoGrowingBacklog(String arrivals) {
        Answered run = run("duration: 20s\nmeasure: { trials: 10 }\nservices: { api: { traffic: { arrivals: " + arrivals
                + " }, work: { exponential: 1s }, servers: { count: 1, cores: 400 }, balancer: { policy: random } } }");

        assertThat(run.mean("overloaded")).isZero();
    }

    @Test
    void aMeanHasItsIntervalAndTheWorstTrialIsNamed() {
        Answered run =
                run("duration: 6s\nmeasure: { warmup: 1s, trials: 8 }\n" + RAFT + "answer: [outage, linearizable]\n"
                        + "workload: { arrivals: { poisson: 100/s"
                        + " }, timeout: 100ms }\n"
                        + "faults: [ { at: 3s, crash: leader } ]");

        assertThat(run.answer())
                .matches("The longest outage was \\d+ ms on average \\(95 % CI \\d+–\\d+ ms\\) and \\d+ ms at worst\\."
                        + " Most of it .* Every history was linearizable.*");
        assertThat(run.cause().key()).isEqualTo("electionTimeout");
        assertThat(run.answer())
                .contains(Math.round(run.measure("outage").path("max").doubleValue() / 1e6) + " ms at worst");
    }

    @Test
    void pausesBetweenArrivalsAreNoOutageAndRefusedComparesNoFailures() {
        Answered run = run("duration: 60s\nnetwork: { latency: 1ms }\nmeasure: { warmup: 2s, trials: 3 }\n" + RAFT
                + "workload: { arrivals: { poisson: 1/s }, operations: { write: 50%, cas: 50% }, keys: {"
                + " uniform: 2 } }");

        assertThat(run.mean("unavailability")).isGreaterThan(2e9);
        assertThat(run.mean("outage")).isLessThan(1e7);
        assertThat(run.answer()).contains("latency").doesNotContain("outage");
        assertThat(run.mean("operations.refused")).isPositive().isEqualTo(run.mean("operations.failed"));
        assertThat(run.mean("lost.operations")).isZero();
        assertThat(run.text()).doesNotContain("Failed");
        assertThat(run.page()).contains("\"refused\":[").doesNotContain("\"failed\":[");
    }

    @Test
    @Tag("simulation")
    void anOrdinaryWriteIsNoOutageAfterAHarmlessFault() {
        String scenario = """
                duration: 4s
                network: { latency: 5ms }
                measure: { warmup: 1s, trials: 2 }
                nodes: { group: { protocol: raft, count: 3, leader: n1 } }
                workload: { arrivals: { poisson: 30/s }, operations: { write: 100%% } }
                faults: [ { at: 2s, for: 120ms, pause: %s } ]
                """;
        String asked = "answer: [outage]";

        assertThat(run(scenario.formatted("n3")).answer()).doesNotContain("outage");
        assertThat(run(scenario.formatted("n3") + asked).answer())
                .contains("The longest outage was 20.0 ms", "The faults caused no outage");
        assertThat(run(scenario.formatted("n1")).answer()).contains("longest outage");
        assertThat(run(scenario.formatted("n1") + asked).answer()).doesNotContain("no outage");
    }

    @Test
    void onlyKeysThatChangeTheValueAreNamedAsCauses() {
        Answered run = run("duration: 3s\nmeasure: { warmup: 2s, trials: 2 }\nexpect: [ p99(write) < 1s ]\n" + RAFT
                + "workload: { arrivals: { poisson: 50/s }, operations: { write: 100% } }\n"
                + "sweep: { network.latency: [5ms, 50ms], nodes.raft.maxPending: [5000, 9000] }");

        assertThat(run.answer())
                .startsWith("The p99 write latency was 20.0 ms with `latency: 5ms` and 200 ms with `latency: 50ms`.");
        assertThat(run.cause().key()).isEqualTo("network.latency");
        assertThat(run.why())
                .contains(
                        "`maxPending` made no difference to the p99 write latency.",
                        "With `latency: 5ms`, that time fell from 100 ms to 10.0 ms");
    }

    @Test
    void anOutageThatIsTheClientsOwnTimeoutSaysSo() {
        Answered run =
                run("duration: 14s\nmeasure: { warmup: 3s, trials: 3 }\n" + RAFT + "faults: [ { at: 5s, crash: leader }"
                        + " ]\n"
                        + "workload: { arrivals: { poisson: 50/s"
                        + " }, operations: { write: 100% } }\n"
                        + "sweep: { nodes.raft.electionTimeout:"
                        + " [150ms..300ms, 1s..1200ms],"
                        + " network.latency: [1ms, 2ms] }");

        assertThat(run.text())
                .containsPattern("recovers in 2\\.\\d+ s .*no leader for \\d+ ms; clients waited for their timeout");
        assertThat(run.cause().key()).isEqualTo("workload.timeout");
    }

    @Test
    void aTimeThatNeverEndedIsNoMean() {
        Answered run = run("""
            duration: 3s
            measure: { trials: 2, until: leader }
            answer: firstLeader
            network: { latency: 5ms }
            nodes: { group: { protocol: raft, count: 5 }, raft: { preVote: false } }
            sweep: { nodes.raft.electionTimeout: [150ms, 150ms..300ms] }
            """);

        assertThat(run.answer()).endsWith("; with `electionTimeout: 150ms`, there was no leader within 3 s.");
    }

    @Test
    void aTimeThatNeverEndedIsSetApartFromItsBound() {
        Answered run = run("""
            duration: 3s
            measure: { trials: 2, until: leader }
            network: { latency: 5ms }
            nodes: { group: { protocol: raft, count: 5 }, raft: { preVote: false, electionTimeout: 150ms } }
            expect: [firstLeader < 2s]
            """);

        assertThat(run.answer()).contains("There was no leader within 3 s (expected: less than 2 s)");
    }

    @Test
    void aGroupWhoseNodesHaltMakesNoProgress() {
        Answered run = run("""
            duration: 20s
            measure: { trials: 2 }
            expect: [ progress ]
            workload: { arrivals: { poisson: 20/s } }
            nodes: { group: { protocol: raft, count: 3 }, disk: { capacity: 4KiB } }
            """);

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.answer())
                .contains("of operations were abandoned", "and one outlasted its trial", "Not checked: `progress`.");
    }

    @Test
    void clientsWithNothingToDoAreNoFailure() {
        Answered run = run("duration: 10s\nmeasure: { trials: 20 }\n" + RAFT
                + "workload: { arrivals: { poisson: 1/s } }\nfaults: [ { at: 5s, crash: follower, for: 4s } ]");

        assertThat(run.status()).isZero();
        assertThat(run.text()).contains("5 of 20 trials", "not checked: no operation was waiting after the last fault");
    }

    @Test
    void cancelledLegsDoNotKeepAServiceFromRecovering() {
        Answered run = run("duration: 5s\nmeasure: { trials: 2 }\nanswer: recovered\n"
                + service(
                        "100/s",
                        "work: 1ms, servers: { count: 10 }, balancer: { policy: random }, fanOut: { count: 2,"
                                + " need: 1, cancel: true }"));

        assertThat(run.answer()).isEqualTo("The service recovered in 2 of 2 trials.");
    }

    @Test
    @Tag("simulation")
    void anExpectationCanBeAboutSomeVariants() throws IOException {
        String scenario = "duration: 2s\nmeasure: { trials: 2 }\nsweep: { services.api.servers.count: [2, 4] }\n"
                + service("50/s", "servers: { count: 2 }, balancer: { policy: [random, jsq] }");
        String expect = "expect: [ goodput > 1/s, goodput > 1000/s with jsq and count = 4 ]\n";

        Answered whole = run(scenario + expect);
        Answered part = run(scenario + expect, "--set", "services.api.balancer.policy=random");
        Done mistyped = Done.drydock(
                "run",
                Files.writeString(
                        folder.resolve("typo.yaml"), "scenario: a\n" + scenario + expect.replace("jsq", "jsp")),
                "--trials",
                1);

        assertThat(whole.json().path("failures"))
                .singleElement()
                .satisfies(failure -> assertThat(failure.path("sentence").asString())
                        .startsWith("With `jsq` and `count: 4`, the goodput"));
        assertThat(part.status()).isZero();
        assertThat(part.json().at("/warnings/0").asString()).contains("not checked", "with jsq and count = 4");
        assertThat(part.run().scenario()).as("can be read again").doesNotContain("with jsq");
        assertThat(mistyped.status()).isEqualTo(2);
        assertThat(mistyped.err()).contains("typo.yaml:6:", "none has 'jsp and count = 4'; the values are random; 2");
    }

    @Test
    void aServiceMayBeNamedLikeAKindOfMeasure() {
        Answered run = run("""
            duration: 2s
            expect: [ messages.sojourn.p99 < 100ms ]
            services:
              api: { traffic: { arrivals: { poisson: 20/s } }, servers: { count: 2 }, balancer: { policy: random }, calls: [ { service: messages } ] }
              messages: { work: 1ms, servers: { count: 2 }, balancer: { policy: random } }
            """);

        assertThat(run.status()).isZero();
        assertThat(run.answer()).startsWith("The p99 latency in `messages` was 1.");
    }

    @Test
    void aSweepOfAServiceWithALastingFaultIsNoMatrixOfAGroup() {
        Answered run = run("duration: 4s\n"
                + "measure: { trials: 2 }\n"
                + "sweep: { services.api.caller.timeout: [50ms, 1s], services.api.caller.retries.most: [0, 2] }\n"
                + service(
                        "50/s",
                        "balancer: { policy: round-robin }, servers: { count: 4, faults: [ { at: 1s,"
                                + " blackHole: s1 } ] }"));

        assertThat(run.answer()).contains("p99", "% of requests failed");
        assertThat(run.text()).doesNotContain("group", "gap", "livelock");
    }

    @Test
    @Tag("simulation")
    void anOutageGoesOnWhenClientsGiveUp() {
        String scenario = "duration: 12s\nmeasure: { trials: 2 }\nexpect: [ outage < 2s ]\n" + RAFT
                + "workload: { arrivals: { closed: { clients: 3, think: 20ms } }, timeout: 500ms, giveUp: 1s }\n";

        Answered healed = run(scenario + "faults: [ { at: 2s, crash: [n1, n2], for: 6s } ]");
        Answered dead = run(scenario + "faults: [ { at: 2s, crash: all } ]");

        assertThat(healed.mean("outage")).isBetween(6e9, 7.5e9);
        assertThat(dead.answer()).matches("The longest outage was .* or more, and one outlasted its trial.*");
    }

    @Test
    void lossesOfAnotherServiceAreNamed() {
        Answered run = run("""
            duration: 3s
            expect: [ web.lost < 1% ]
            services:
              web: { traffic: { arrivals: { poisson: 20/s } }, servers: { count: 2 }, balancer: { policy: random } }
              api: { traffic: { arrivals: { poisson: 20/s } }, servers: { faults: [ { at: 0s, sinkhole: all } ] }, balancer: { policy: random } }
              db: { traffic: { arrivals: { poisson: 150/s } }, work: 10ms, servers: { count: 1 }, balancer: { policy: random } }
            """);

        assertThat(run.answer())
                .contains("In `api`, 100 % of requests failed because")
                .endsWith("The backlog of `db` kept growing.");
    }

    @Test
    @Tag("simulation")
    void equalLossesOfTwoServicesAreBothNamedEvenIfTheRunFails() {
        Answered run = run("""
            duration: 2s
            expect: [ errors < 1% ]
            services:
              web: { traffic: { arrivals: { poisson: 20/s } }, servers: { faults: [ { at: 0s, sinkhole: all } ] }, balancer: { policy: random } }
              api: { traffic: { arrivals: { poisson: 20/s } }, servers: { faults: [ { at: 0s, sinkhole: all } ] }, balancer: { policy: random } }
            """);

        assertThat(run.answer()).startsWith("100 % of requests failed").endsWith("In `api`, 100 % of requests failed.");
    }

    @Test
    void aKeyThatOnlyChangesTheLossesIsNotCalledHarmless() {
        Answered run = run("duration: 10s\nmeasure: { trials: 3 }\nanswer: sojourn.p50\n"
                + "sweep: { services.api.servers.faults: { none: [], brief: [ { at: 5s, sinkhole: s1, for: 1s } ] } }\n"
                + service("100/s", "work: { exponential: 1ms }, balancer: { policy: random }, servers: { count: 4 }"));

        assertThat(run.answer()).contains("`faults` had no significant effect, but changed the loss rate");
    }

    @Test
    @Tag("simulation")
    void optionsInAnExpectationMustBeThoseOfAVariantHoweverTheyAreSpelled() throws IOException {
        String options = "{maxAge: 2000ms, rifQuantile: 0.60}";
        String scenario = "duration: 1s\nexpect: [ 'goodput > 1000/s with prequal " + options + "' ]\n"
                + service("50/s", "servers: { count: 4 }, balancer: { policy: [random, prequal: " + options + "] }");

        Answered run = run(scenario);
        Answered stored = run(run.run().scenario().replaceFirst("(?m)^scenario:.*", ""));
        Done mistyped = Done.drydock(
                "run",
                Files.writeString(folder.resolve("typo.yaml"), "scenario: a\n" + scenario.replace("0.60}'", "0.66}'")));

        assertThat(run.answer()).startsWith("With `prequal");
        assertThat(stored.answer()).startsWith("With `prequal");
        assertThat(mistyped.status()).isEqualTo(2);
        assertThat(mistyped.err()).contains("an expectation must apply to some variant");
    }

    @Test
    void clientsOfAClosedLoopThatHangLeaveTheRunIncomplete() {
        Answered run = run("""
            duration: 6s
            expect: [ lost < 5% ]
            services:
              api:
                traffic: { arrivals: { closed: { clients: 4, think: 10ms } } }
                servers: { count: 3, faults: [ { at: 2s, blackHole: s1 } ] }
                balancer: { policy: round-robin }
            """);

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.answer()).contains("4 of 4 clients of api got no answer and sent nothing more");
    }

    @Test
    void writesThatWaitAreNamedBesideAShortOutage() {
        Answered run = run("""
            duration: 8s
            answer: outage
            nodes: { group: { protocol: raft, count: 3 }, disk: { sync: 1ms } }
            workload: { arrivals: { poisson: 100/s }, operations: { read: 90%, write: 10% } }
            faults: [ { at: 2s, slowDisk: all, factor: 1500, for: 2s } ]
            """);

        assertThat(run.answer()).contains("outlasted the outage: the p99 write latency was");
    }

    @Test
    void faultsInTheWarmUpAreNamed() {
        String scenario =
                "duration: 6s\nmeasure: { warmup: 4s }\nanswer: outage\nworkload: { arrivals: { poisson: 20/s } }\n"
                        + RAFT;

        assertThat(run(scenario + "faults: [ { at: 1s, crash: all, for: 1s } ]").answer())
                .endsWith("All faults ended during the 4 s warm-up, which is not measured.");
        assertThat(run(scenario + "faults: [ { at: 1s, crash: leader } ]").answer())
                .endsWith("A fault started during the 4 s warm-up, which is not measured.");
    }

    @Test
    void aKeyThatOverloadsTheServiceMatters() {
        Answered run = run("duration: 6s\nmeasure: { trials: 5 }\nanswer: sojourn.p50\n"
                + service(
                        "150/s",
                        "servers: { groups: [ { count: 1, speed: 1.4 }, { count: 1, speed: 0.4 } ] },"
                                + " balancer: { policy: [round-robin, random, least-outstanding] }"));

        assertThat(run.answer()).contains("never reached a steady state").doesNotContain("too few");
    }

    @Test
    void aCauseIsNotAttachedToTheOtherVariantsThatFailed() {
        Answered run = run("""
                duration: 3s
                measure: { trials: 2 }
                services: { api: { traffic: { arrivals: { poisson: 50/s } }, work: { exponential: 20ms }, balancer: { policy: random } } }
                sweep: { services.api.caller.timeout: [20ms, 30ms] }
                expect: [errors < 1%]
                """);

        assertThat(run.answer()).contains("1 other variant failed the same expectation. With `timeout: 20ms`, ");
    }

    @Test
    void eachTimeoutIsBlamedOnceAndOnlyForItsOwnVariant() {
        Answered run = run("duration: 10s\nmeasure: { trials: 3 }\nanswer: outage\n" + RAFT
                + "workload: { arrivals: { poisson: 50/s } }\nfaults: [ { at: 2s, crash: leader } ]\n"
                + "sweep: { workload.timeout: [2s, 4s] }");

        assertThat(run.cause().variants()).containsExactly(run.run().variants().getLast());
        assertThat(run.answer() + Answer.to(run.run(), Optional.empty()).notices())
                .containsOnlyOnce("timeout: 2s")
                .containsOnlyOnce("With `timeout: 4s`")
                .doesNotContain("workload.timeout")
                .contains("With `timeout: 4s`, most of the outage was spent waiting for clients to try another node");
        assertThat(run.cause().key()).isEqualTo("workload.timeout");
    }

    @Test
    void aMeanIsExplainedByAllRequestsAndByAWaitRatherThanTheWork() {
        Answered run = run(
                "duration: 60s\nmeasure: { trials: 3 }\nanswer: sojourn.mean\n"
                        + service(
                                "100/s",
                                "work: { exponential: 50ms }, servers: { count: 3, cores: 8 }, balancer: { policy: round-robin, maxconn: 2 }"));

        assertThat(run.cause().key()).isEqualTo("balancer.maxconn");
        assertThat(((Delay) run.cause().explanation().orElseThrow()).band()).isEqualTo(TimeSpent.Band.ALL);
    }
}
