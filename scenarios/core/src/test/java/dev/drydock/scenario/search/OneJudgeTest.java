package dev.drydock.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Searches generated scenarios for the highest load that meets a bound. An expectation must agree with the search on both
 * sides of it, and neither the length of the trials nor a warm-up may change that.
 */
@Tag("simulation")
class OneJudgeTest {
    private static final int SHAPES = 6;
    private static final int SECONDS = 20;

    /**
     * @param key sets the load
     * @param most the load, per second, above which the condition cannot hold
     */
    record Generated(String system, String key, String condition, double most) {
        ScenarioRun run(String... settings) {
            String head = "scenario: x\nduration: " + SECONDS + "s\nmeasure: { trials: 5 }\n";
            return ScenarioRun.of(new ScenarioText("x.yaml", head + system), settings);
        }

        Expectation expect(String load, String... more) {
            String[] settings = Stream.concat(
                            Stream.of(key + "=" + load, "expect=[" + condition + "]"), Stream.of(more))
                    .toArray(String[]::new);
            return run(settings).run().variants().getFirst().expectations().getFirst();
        }
    }

    static Stream<Generated> generated() {
        SplittableRandom random = new SplittableRandom(1);
        return IntStream.range(0, FixedSeeds.ofCostlySearch(4 * SHAPES)).mapToObj(i -> generate(i % SHAPES, random));
    }

    private static Generated generate(int shape, SplittableRandom random) {
        int count = random.nextInt(1, 4);
        int millis = count * random.nextInt(20, 50);
        double capacity = count * 1000.0 / millis;
        String work = "work: " + (random.nextBoolean() ? millis + "ms" : "{ exponential: " + millis + "ms }");
        String slow = work + ", servers: { cores: " + count + " }, balancer: { policy: random }";
        String traffic = "traffic: { arrivals: { poisson: 10/s } }, ";
        String quick = traffic + "work: 1ms, servers: { cores: 8 }, balancer: { policy: random }";
        String queue =
                "queues: { q: { rabbitmq: { prefetch: 1 }, %sconsumers: { count: " + count + ", " + work + " } } }";
        String key = "services.a.traffic.arrivals.poisson";
        // These hold beyond the capacity for as long as a trial lasts, so only a missing steady state breaks them.
        String loose = List.of("errors < 1%", "lost < 0.1%", "sojourn.p99 < 1m", "sojourn.mean < 30s")
                .get(random.nextInt(4));
        return switch (shape) {
            case 0 -> new Generated("services: { a: { " + traffic + slow + " } }", key, loose, capacity);
            case 1 ->
                new Generated(
                        "services: { a: { " + quick + ", calls: [ { service: b } ] }, b: { " + slow + " } }",
                        key,
                        "a." + loose,
                        capacity);
            case 2 ->
                new Generated(
                        "services: { first: { " + quick + " }, a: { " + traffic + slow + " } }", key, loose, capacity);
            case 3 ->
                new Generated(
                        queue.formatted("publish: { poisson: 10/s }, "), "queues.q.publish.poisson", loose, capacity);
            case 4 ->
                new Generated(
                        "services: { a: { " + traffic + slow + ", caller: { timeout: " + 10 * millis + "ms } } }",
                        key,
                        "sojourn.p99 < 1m",
                        capacity);
            default ->
                new Generated(
                        "services: { a: { " + traffic + slow + " } }",
                        key,
                        "sojourn.p95 < " + 7 * millis + "ms",
                        capacity);
        };
    }

    @ParameterizedTest
    @MethodSource("generated")
    void expectationsAgreeWithTheBoundaryHoweverLongTheTrialsAre(Generated scenario) {
        Goal goal = Goal.of(List.of(scenario.condition()), scenario.key() + "=2/s..100/s");
        RunRecord found = new BoundarySearch(scenario.run("measure.maxTrials=40"), goal)
                .run(OneJudgeTest::simulated)
                .record();
        SearchRecord.Series series = found.search().series().getFirst();
        assertThat(series.result()).isEqualTo(SearchRecord.Result.BOUNDARY);
        SearchRecord.Boundary boundary = series.boundaries().getFirst();
        String inside = boundary.meets().text();
        String outside = boundary.breaks().text();

        assertThat(boundary.meets().number()).isLessThanOrEqualTo(scenario.most());
        assertThat(scenario.expect(inside, trials(found, series, inside)).status())
                .isEqualTo(Status.HELD);
        assertThat(scenario.expect(outside, trials(found, series, outside)).status())
                .isEqualTo(Status.BROKEN);
        for (String apparatus : List.of("duration=" + 10 * SECONDS + "s", "measure.warmup=" + SECONDS / 4 + "s")) {
            assertThat(scenario.expect(inside, apparatus))
                    .as(apparatus)
                    .matches(judged ->
                            judged.status() == Status.HELD || judged.grounds().couldChange());
        }
    }

    private static Runner simulated(ScenarioRun run) {
        Runner runner = run.runner(RunProgress.SILENT);
        runner.run(1);
        return runner;
    }

    private static String trials(RunRecord found, SearchRecord.Series series, String value) {
        int variant = series.points().stream()
                .filter(point -> point.value().text().equals(value))
                .findFirst()
                .orElseThrow()
                .variant();
        return "measure.trials=" + found.variants().get(variant - 1).trialsDone();
    }
}
