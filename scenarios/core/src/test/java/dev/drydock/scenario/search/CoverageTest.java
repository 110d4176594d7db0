package dev.drydock.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Result;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialStore;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.Shard;
import dev.drydock.scenario.run.StoredRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.stats.Summaries;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.verdict.Ruling;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue M/M/1 that serves 100/s has a mean sojourn time of 1 / (100/s - rate), which is 24 ms at this rate. */
class CoverageTest {
    private static final String BOUND = "sojourn.mean < 24ms";
    private static final double RATE = 100 - 1 / 0.024;
    private static final StoredRun.Listener UNHEARD = (stored, planned, files) -> {};

    private static boolean covers(Boundary boundary) {
        return boundary.meets().number() < RATE && RATE < boundary.breaks().number();
    }

    @Test
    void theIntervalContainsTheExactRateWithSkewedNoise() {
        Expect.Bound bound = (Expect.Bound) ExpectParser.parse(BOUND, Measures.catalogue());
        Looks looks = new Looks(List.of(5, 10, 20, 40), 0.95);
        Conditions conditions = new Conditions(List.of(bound), looks.risk());
        SplittableRandom random = new SplittableRandom(1);
        List<Boundary> found = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            Bisection search = new Bisection(new Scale("/s", false), rate -> {
                List<Double> samples = DoubleStream.generate(
                                () -> 1e9 / (100 - rate.doubleValue()) * (0.9 + 0.1 * random.nextExponential()))
                        .limit(40)
                        .boxed()
                        .toList();
                return looks.decide(trials -> judge(conditions, bound, samples.subList(0, trials)));
            });
            search.within(List.of(BigDecimal.TEN, BigDecimal.valueOf(90)));
            found.addAll(search.boundaries());
        }

        assertThat(found).hasSize(60).filteredOn(CoverageTest::covers).hasSizeGreaterThanOrEqualTo(57);
        assertThat(found).allMatch(each -> each.breaks().number() - each.meets().number() < RATE / 4);
    }

    private static Look judge(Conditions conditions, Expect.Bound bound, List<Double> samples) {
        MeasureSummary summary = Summaries.summarise(bound.measure(), samples, 0.95);
        Verdict.Status status = summary.mean().value() < bound.bound() ? Verdict.Status.HELD : Verdict.Status.BROKEN;
        VariantRecord point = new VariantRecord(
                new TreeMap<>(),
                "",
                samples.size(),
                List.of(summary),
                List.of(),
                List.of(new Expectation(BOUND, status, "")),
                List.of(),
                new TreeMap<>());
        return conditions.judge(
                point,
                any -> List.of(
                        new Ruling(bound.rule(), Grounds.Cause.VALUE, status, Optional.of(summary), bound.bound())));
    }

    /** Gives the figures of docs/comparing.md. */
    @Test
    @Tag("long")
    void theIntervalContainsTheExactRateOfASimulatedQueue(@TempDir Path folder) {
        ScenarioText text = new ScenarioText("mm1.yaml", """
            scenario: One server
            duration: 22s
            measure: { warmup: 2s, trials: 5 }
            services:
              api:
                traffic: { arrivals: { poisson: 20/s } }
                work: { exponential: 10ms }
                servers: { count: 1 }
                balancer: { policy: random }
            """);
        int seeds = FixedSeeds.ofLongSearch(100);
        List<Boundary> found = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            try (TrialStore store = new TrialStore(new RunFolder(folder.resolve("run" + seed)), "run", List.of())) {
                Goal goal = Goal.of(List.of(BOUND), "services.api.traffic.arrivals.poisson");
                ScenarioRun searched = ScenarioRun.of(text, "seed=" + seed);
                StoredRun first =
                        new StoredRun(searched, store, Shard.WHOLE, Optional.empty(), RunProgress.SILENT, UNHEARD);
                SearchRecord.Series series = new BoundarySearch(searched, goal)
                        .run(run -> stored(run, first))
                        .record()
                        .search()
                        .series()
                        .getFirst();
                assertThat(series.result()).as("seed %d", seed).isEqualTo(Result.BOUNDARY);
                found.add(series.boundaries().getFirst());
            }
        }

        System.out.printf(
                Locale.ROOT,
                "%d of %d intervals contain %.2f/s; mean width %.2f/s, mean estimate %.2f/s, mean error %.2f/s%n",
                found.stream().filter(CoverageTest::covers).count(),
                seeds,
                RATE,
                found.stream()
                                .mapToDouble(each ->
                                        each.breaks().number() - each.meets().number())
                                .sum()
                        / seeds,
                found.stream().mapToDouble(each -> each.estimate().number()).sum() / seeds,
                found.stream()
                                .mapToDouble(each -> Math.abs(each.estimate().number() - RATE))
                                .sum()
                        / seeds);
        assertThat(found).filteredOn(CoverageTest::covers).hasSizeGreaterThanOrEqualTo(Math.ceilDiv(seeds * 95, 100));
    }

    private static Runner stored(ScenarioRun run, StoredRun first) {
        Runner runner = first.next(run, RunProgress.SILENT, UNHEARD).runner();
        runner.run(1);
        return runner;
    }
}
