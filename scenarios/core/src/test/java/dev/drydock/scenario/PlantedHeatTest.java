package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.servers.ShardsSection;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants one cause of overload in generated shards that would otherwise have room, and expects the answer to name it. */
class PlantedHeatTest {
    enum Planted {
        SLOW_MACHINE("m1 .* of the average processing power"),
        SLOW_FAULT("slow.*m1|m1.*slow"),
        HOT_KEY("shard \\d+, which got"),
        HOT_KEY_ON_MANY_CORES("Shard \\d+ got .* saturated its single core"),
        UNEVEN_LEADERS("m1 .* led [\\d.]+ shards"),
        LITTLE_CAPACITY("All machines were nearly saturated"),
        LITTLE_CAPACITY_BESIDE_A_SLOWER_MACHINE("All machines were nearly saturated"),
        LOST_MACHINE("With 1 machine down");

        private final String words;

        Planted(String words) {
            this.words = words;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("simulation")
    void theAnswerNamesIt(Planted cause) {
        check(cause, 1, 2);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void theAnswerNamesItInManyScenarios(Planted cause) {
        check(cause, 3, Math.max(1, 30 * Integer.getInteger("drydock.long.percent", 100) / 100));
    }

    private static void check(Planted cause, int first, int count) {
        Assertions.assertAll(IntStream.range(first, first + count).mapToObj(seed -> () -> check(cause, seed)));
    }

    private static void check(Planted cause, int seed) {
        SplittableRandom random =
                new SplittableRandom(100L * seed + cause.name().length());
        int machines = random.nextInt(3, 6);
        int at = random.nextInt(2);
        int millis = random.nextInt(10, 20);
        double busy = random.nextDouble(0.55, 0.65);
        // The work that arrives at the planted bottleneck, as a multiple of what it can do.
        double excess = random.nextDouble(1.3, 1.8);
        double speed = 1;
        int cores = 1;
        String keys = "uniform: 10000";
        String leaders = ", leaders: { policy: equal-counts, interval: 100ms } }";
        String fault = "";
        switch (cause) {
            case SLOW_MACHINE -> speed = busy / excess;
            case SLOW_FAULT -> fault = "{ at: 1s, slow: m1, factor: " + excess / busy + " }";
            case HOT_KEY, HOT_KEY_ON_MANY_CORES -> {
                keys = "conflicts: " + Math.min(90, Math.round(100 * excess / (busy * machines))) + "%";
                cores = cause == Planted.HOT_KEY ? 1 : 4;
            }
            case UNEVEN_LEADERS -> leaders = " }, leader: m1";
            case LITTLE_CAPACITY -> busy = excess;
            case LITTLE_CAPACITY_BESIDE_A_SLOWER_MACHINE -> {
                busy = excess;
                speed = 0.7;
            }
            case LOST_MACHINE -> {
                busy = 0.9;
                fault = "{ at: 500ms, crash: m1 }";
            }
        }
        String[] groups = {
            "{ count: 1, cpu: " + cores + ", speed: " + speed + " }",
            "{ count: " + (machines - 1) + ", cpu: " + cores + " }"
        };
        String name = at == 0 ? "m1" : "m" + machines;
        String text = """
                duration: 7s
                seed: %s
                machines: { groups: [ %s, %s ] }
                nodes:
                  group: { protocol: raft, count: 3, shards: { count: %s%s }
                  raft: { electionTimeout: 1s..2s, heartbeat: 300ms }
                  cpu: { perRequest: %sms }
                workload: { operations: { write: 100%% }, keys: { %s }, arrivals: { poisson: %s/s }, resend: %s }
                faults: [ %s ]
                measure: { warmup: 4s, trials: 1 }
                answer: write.p99
                """.formatted(
                        seed,
                        groups[at],
                        groups[1 - at],
                        machines * random.nextInt(4, 9),
                        leaders,
                        millis,
                        keys,
                        Math.round(1000 * busy * machines / millis),
                        seed % 3 != 0,
                        fault)
                .replace("m1", name);
        RunRecord run = ScenarioRun.of(InlineTrials.text(text)).run();

        String answer = Answer.of(run).orElseThrow();
        // A standstill takes the headline, so the sentence below the table of machines must name its cause.
        String said = answer.matches(".*(no progress|No trial has a value).*")
                ? answer + new ShardsSection().blocks(run).getLast()
                : answer;

        assertThat(said).as(text).containsPattern(cause.words.replace("m1", name));
    }
}
