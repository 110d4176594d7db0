package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what is said of generated overloads with the same trial without resends. */
class ResendStormTest {
    private static final List<String> PROTOCOLS = List.of("raft", "multi-paxos", "epaxos", "fast-paxos", "synod");

    @Test
    @Tag("simulation")
    void aStormIsNamedWhereTheGroupRecoversWithoutResends() {
        compare(0, 12);
    }

    @Test
    @Tag("long")
    void soItIsInManyMoreOverloads() {
        compare(100, FixedSeeds.ofLongSearch(300, 100));
    }

    @Test
    void aRedirectThatWaitsForASyncIsRepeatedAsARedirect() {
        TrialRecord trial = InlineTrials.trial("""
            duration: 1s
            nodes: { group: { protocol: raft, count: 3, leader: n1 }, disk: { sync: 10ms, blocking: true } }
            workload: { operations: { write: 100% }, clients: { contact: nearest }, arrivals: { poisson: 200/s } }
            """);

        assertThat(trial.causes()).extracting(each -> each.cause().name()).containsOnly("redirect");
    }

    @Test
    @Tag("simulation")
    void applyingDuplicatesIsPartOfTheStorm() {
        TrialRecord trial = InlineTrials.trial("""
            duration: 50s
            measure: { warmup: 40s }
            nodes: { group: { protocol: raft, count: 1 }, cpu: { perApply: 50ms } }
            workload: { operations: { write: 100% }, arrivals: { spike: { rate: 10/s, peak: 90/s, at: 2s, for: 2s } } }
            """);

        assertThat(trial.causes()).anyMatch(each -> each.cause().is(CauseTrait.STORM));
    }

    private static void compare(int first, int count) {
        List<String> missed = new ArrayList<>();
        int storms = 0;
        int tooMuch = 0;
        for (int seed = first; seed < first + count; seed++) {
            String scenario = scenario(seed);
            TrialRecord trial = InlineTrials.trial(scenario.replace("@", "true"), seed);
            boolean named =
                    trial.causes().stream().anyMatch(each -> each.cause().is(CauseTrait.STORM));
            if (!named && lost(trial) < 0.95) {
                continue;
            }
            double without = lost(InlineTrials.trial(scenario.replace("@", "false"), seed));
            if (named) {
                storms++;
                assertThat(without).as("seed %d of%n%s", seed, scenario).isLessThan(lost(trial) / 2);
            } else if (without < 0.01) {
                missed.add(scenario);
            } else {
                tooMuch++;
            }
            if (lost(trial) == 1) {
                assertThat(trial.measures()).as(scenario).containsEntry(Measures.OVERLOADED, 1.0);
            }
        }

        assertThat(storms).isPositive();
        assertThat(tooMuch).isPositive();
        // The estimate of the capacity is cautious.
        // Synod has none, so its storms are never named.
        assertThat(missed).filteredOn(each -> !each.contains("synod")).hasSizeLessThanOrEqualTo(storms / 4);
    }

    private static double lost(TrialRecord trial) {
        return trial.measures().get(Measures.LOST_OPERATIONS);
    }

    private static String scenario(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        String protocol = PROTOCOLS.get(seed % PROTOCOLS.size());
        boolean shards = random.nextInt(3) == 0;
        int rate =
                List.of(4, 5, 6, 7, 12, 15).get(random.nextInt(6)) * (shards || seed % PROTOCOLS.size() >= 2 ? 2 : 1);
        String options = switch (protocol) {
            case "raft" -> "heartbeat: 2s, electionTimeout: " + any(random, "6s..12s", "20s..30s");
            case "multi-paxos" -> "heartbeat: 2s, leaderTimeout: " + any(random, "6s..12s", "20s..30s");
            case "epaxos" -> "resend: 5s, recoveryTimeout: 20s..30s";
            case "fast-paxos" -> "heartbeat: 2s, retransmit: 5s, coordinatorTimeout: 20s..30s";
            default -> "retransmit: 5s";
        };
        String costs = any(
                random,
                "cpu: { perRequest: 100ms }",
                "cpu: { perApply: 100ms }",
                "cpu: { perRequest: { exponential: 100ms } }",
                "cpu: { perRequest: 60ms, perApply: 30ms }",
                "cpu: { perRequest: 70ms, perMessage: 3ms, perSend: 3ms }",
                "cpu: { perRequest: 60ms }, disk: { sync: 30ms, groupCommit: false }");
        boolean spike = random.nextBoolean();
        return """
            duration: 90s
            measure: { warmup: 65s }
            %s
            nodes: { group: { protocol: %s, count: 3%s }, %s: { %s }, %s }
            workload: { operations: { write: 100%% }, keys: { uniform: 1000 }, timeout: 2s, giveUp: 10s, resend: @,
              arrivals: { spike: { rate: %d/s, peak: %d/s, at: 31s, for: 1s } } }
            %s
            """.formatted(
                        shards ? "machines: { count: 3, cpu: 1 }" : "",
                        protocol,
                        shards ? ", shards: { count: 6 }" : "",
                        protocol,
                        options,
                        costs,
                        rate,
                        (spike ? 10 : 2) * rate,
                        spike ? "" : "faults: [ { at: 31s, for: 5s, pause: all } ]");
    }

    private static String any(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
