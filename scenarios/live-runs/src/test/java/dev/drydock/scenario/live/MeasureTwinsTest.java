package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.program.ThreadFleet;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each measure and each outcome of a check in a live trial of a drawn scenario lies among those of its simulated trials. The properties {@code first} and
 * {@code count} choose the scenarios.
 */
class MeasureTwinsTest {
    private static final int SIMULATED_TRIALS = 200;

    /** One of a hundred measures lies outside by chance, but not in every trial. */
    private static final int LIVE_TRIALS = 3;

    /** Live nodes have their own encoding and a real disk, and the machine's timing decides which messages they need. */
    private static final Pattern OF_THIS_MACHINE = Pattern.compile("[bB]ytes|syncs|^messages\\.");

    private static final LiveOptions OPTIONS = new LiveOptions(
            Security.Mode.PLAIN,
            false,
            false,
            ServerPart.Manner.SLEEP,
            Member.Limits.NONE,
            Optional.empty(),
            List.of());

    @TempDir
    Path folder;

    static Stream<Long> seeds() {
        long first = Long.getLong("first", 1);
        return LongStream.range(first, first + Long.getLong("count", 30)).boxed();
    }

    @Tag("timed")
    @ParameterizedTest
    @MethodSource("seeds")
    void everyLiveMeasureIsOneThatTheSimulationGives(long seed) {
        assertTwins(DrawnScenarios.of(seed));
    }

    /** The drawn links are too short for their messages in flight to matter. */
    @Tag("timed")
    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause"})
    void messagesInFlightOutliveTheirSenders(String fault) {
        assertTwins("""
                scenario: long links
                duration: 12s
                measure: { warmup: 1s, start: running }
                nodes:
                  group: { protocol: raft, count: 3, leader: n1 }
                  raft: { electionTimeout: 20s..21s, heartbeat: 500ms }
                network: { latency: 1s }
                workload: { arrivals: { constant: 40/s }, operations: { write: 100%% }, timeout: 5s, giveUp: 5s }
                faults: [{ at: 9s, %s: [n2, n3] }]
                """.formatted(fault));
    }

    private void assertTwins(String text) {
        VariantRecord simulated = simulate(text, SIMULATED_TRIALS);

        Map<String, String> always = apart(live(text, 1), simulated);
        for (int trial = 2; trial <= LIVE_TRIALS && !always.isEmpty(); trial++) {
            always.keySet().retainAll(apart(live(text, trial), simulated).keySet());
        }

        assertThat(always).as(text).isEmpty();
    }

    /** Needs no idle machine, and keeps the comparison usable between its rare runs. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aDrawnScenarioCanRunLiveAndIsToldFromAnother(long seed) {
        String text = DrawnScenarios.of(seed);
        ScenarioRun scenario = ScenarioRun.of(new ScenarioText("test", text));
        VariantRecord simulated = simulate(text, 3);

        try (LiveMonitor monitor = monitor(scenario)) {
            trials(text, monitor).require(scenario.loaded(), scenario.protocols());
        }
        assertThat(apart(simulate(text, 1), simulated)).as(text).isEmpty();
        assertThat(apart(simulate(DrawnScenarios.of(seed + 1), 1), simulated))
                .as(text)
                .isNotEmpty();
    }

    private static VariantRecord simulate(String text, int trials) {
        return ScenarioRun.of(new ScenarioText("test", text))
                .withTrials(List.of(trials))
                .run()
                .variants()
                .getFirst();
    }

    /** Returns the measures and checks that lie outside, by name. */
    private static Map<String, String> apart(VariantRecord trial, VariantRecord simulated) {
        Map<String, String> apart = measuresApart(
                trial,
                simulated.summary().stream()
                        .collect(Collectors.toMap(each -> each.measure().name(), MeasureSummary::samples)));
        for (Verdict live : trial.trials().getFirst().verdicts()) {
            List<Verdict.Status> twins = simulated.trials().stream()
                    .flatMap(each -> each.verdicts().stream())
                    .filter(each -> each.name().equals(live.name()))
                    .map(Verdict::status)
                    .distinct()
                    .toList();
            // A check that only live runs have must not fail.
            if (twins.isEmpty() ? live.status() == Verdict.Status.BROKEN : !twins.contains(live.status())) {
                apart.put(live.name(), live + " live, simulated " + twins);
            }
        }
        return apart;
    }

    private static Map<String, String> measuresApart(VariantRecord trial, Map<String, List<Double>> simulated) {
        Map<String, String> apart = new TreeMap<>();
        for (MeasureSummary live : trial.summary()) {
            String name = live.measure().name();
            // A simulation leaves out the counts of features that are not in use.
            List<Double> twins = simulated.getOrDefault(name, List.of(0.0));
            double value = live.mean().value();
            double nearest = Math.clamp(value, Collections.min(twins), Collections.max(twins));
            // Only a simulation also calculates an overload, which may be too small to show in so short a trial.
            boolean unseen = live.measure().plainName().equals(Measures.OVERLOADED) && value == 0;
            boolean split = !isWhole(value) && isCounted(live.measure());
            if ((split || Math.abs(value - nearest) > slack(live.measure(), value))
                    && !unseen
                    && !OF_THIS_MACHINE.matcher(name).find()) {
                apart.put(name, value + " live, nearest simulated " + nearest);
            }
        }
        return apart;
    }

    private static boolean isWhole(double value) {
        return value == Math.rint(value);
    }

    private static boolean isCounted(Measure measure) {
        return measure.about().matches("Number of (?!.*( per |mean)).*");
    }

    /** Real processes add a few milliseconds to each step, and a handful of requests at the edge of a fault end differently. */
    private static double slack(Measure measure, double value) {
        return switch (measure.unit()) {
            // Of a few hundred requests, the highest percentiles are the one that met the machine's longest stall.
            case NANOSECONDS -> (measure.name().matches(".*\\.(p99+|max)") ? 100e6 : 20e6) + value / 20;
            case SHARE -> 0.02;
            default -> 0.05 + value / 20;
        };
    }

    /** Nodes have names such as {@code n1}, and servers such as {@code api-s1}. */
    private static boolean isKilledOrFrozen(String process, String text) {
        String[] parts = (process.matches("n\\d+") ? "\nfaults-" + process : "  " + process).split("-", 2);
        return parts[parts.length - 1].matches("[ns]\\d+")
                && Pattern.compile(parts[0] + ":.*(crash|pause): (all|(\\[[n\\d, ]*)?" + parts[1] + ")")
                        .matcher(text)
                        .find();
    }

    private LiveMonitor monitor(ScenarioRun scenario) {
        return new LiveMonitor(new MonitorFiles(new RunFolder(folder)), scenario, "test", line -> {});
    }

    private static LiveTrials trials(String text, LiveMonitor monitor) {
        return new LiveTrials(
                () -> new ThreadFleet(name -> isKilledOrFrozen(name, text)), OPTIONS, monitor, step -> {});
    }

    private VariantRecord live(String text, int seed) {
        ScenarioRun scenario = ScenarioRun.of(new ScenarioText("test", text), "seed=" + seed);
        try (LiveMonitor monitor = monitor(scenario)) {
            LiveTrials live = trials(text, monitor);
            live.require(scenario.loaded(), scenario.protocols());
            Runner runner = scenario.runnerOn(live, 1);
            runner.run(1);
            return scenario.record(runner).variants().getFirst();
        }
    }
}
