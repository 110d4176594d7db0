package dev.drydock.scenario.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** A service of five servers with a registry, changed by settings as with {@code --set}. */
record Registry(String discovery, List<String> settings) {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    static Registry of(String discovery) {
        return new Registry(discovery, List.of());
    }

    Registry with(String setting) {
        List<String> more = new ArrayList<>(settings);
        more.add(setting);
        return new Registry(discovery, more);
    }

    Registry serverFaults(String faults) {
        return with("services.api.servers.faults=[" + faults + "]");
    }

    Registry nodeFaults(String faults) {
        return with("faults=[" + faults + "]");
    }

    ScenarioLoader.Loaded load() throws Mistakes {
        String text = """
                scenario: a test
                duration: 60s
                services:
                  api:
                    traffic: { arrivals: { constant: 1/s } }
                    work: 1ms
                    servers: { count: 5 }
                    balancer: { policy: round-robin, discovery: { %s } }
                """.formatted(discovery);
        return new ScenarioLoader(PROTOCOLS)
                .load(
                        new ScenarioText("test", text),
                        settings.stream().map(Setting::parse).toList());
    }

    TrialSpec spec() {
        try {
            return load().scenario().trial(PROTOCOLS);
        } catch (Mistakes e) {
            throw new AssertionError(e);
        }
    }

    List<TrialRecord> trials(int count) {
        TrialSpec spec = spec();
        List<TrialRecord> trials = IntStream.rangeClosed(1, count)
                .mapToObj(seed -> Trials.run(spec, seed, seed).record())
                .toList();
        trials.forEach(
                trial -> assertThat(trial.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN));
        return trials;
    }

    DoubleSummaryStatistics over(int count, ToDoubleFunction<TrialRecord> value) {
        return trials(count).stream().mapToDouble(value).summaryStatistics();
    }

    /** Returns a time of each trial in seconds. */
    DoubleSummaryStatistics seconds(int count, String measure) {
        return over(count, trial -> trial.measures().get(measure) / 1e9);
    }

    /** Returns the times of the remarks that contain a text, in seconds. */
    static List<Double> times(TrialRecord trial, String text) {
        return trial.timeline().stream()
                .filter(event -> event.text().contains(text))
                .map(event -> event.timeNanos() / 1e9)
                .toList();
    }

    static double lastElection(TrialRecord trial) {
        return trial.timeline().stream()
                        .filter(event -> event.kind() == TimelineEvent.Kind.LEADER)
                        .mapToLong(TimelineEvent::timeNanos)
                        .max()
                        .orElseThrow()
                / 1e9;
    }

    /** Asserts that values lie in a range, give or take the network's 20 ms, and come within a fifth of both ends. */
    static void assertFill(DoubleSummaryStatistics values, double from, double to) {
        double fifth = (to - from) / 5;
        assertThat(values.getMin()).isBetween(from - 0.02, from + fifth);
        assertThat(values.getMax()).isBetween(to - fifth, to + 0.02);
    }
}
