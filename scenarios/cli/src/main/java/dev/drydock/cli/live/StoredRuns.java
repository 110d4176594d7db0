package dev.drydock.cli.live;

import dev.drydock.cli.given.RecordedScenario;
import dev.drydock.live.comparison.LiveComparer;
import dev.drydock.live.comparison.ModelAssumptions;
import dev.drydock.live.comparison.Tolerances;
import dev.drydock.protocol.InputException;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.live.LiveResults;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.model.WorldModel;
import dev.drydock.scenario.text.TreeLeaves;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A live run and a simulated one, both read from their files. */
final class StoredRuns {
    /**
     * The keys that do not describe the system, and those that a model fits. With a model's work, the same requests are another
     * {@code load}, which is rounded.
     */
    private static final Pattern FREE = Pattern.compile("(about|seed|measure|expect|answer|sweep|live"
            + "|network\\.jitter|nodes\\.(cpu|disk\\.(sync|write|bandwidth))"
            + "|services\\.[^.]+\\.(work|traffic\\.load|balancer\\.(latency|betweenZones)))\\b");

    private final Protocols protocols = Protocols.builtIn();
    private final RunFolder live;
    private final RunRecord measured;
    private final RunRecord model;

    /** Empty if this version cannot read one of them. The verdicts need only the records. */
    private final Optional<Scenarios> scenarios;

    private record Scenarios(
            ScenarioLoader.Loaded measured, ScenarioLoader.Loaded simulated, ModelAssumptions assumed) {}

    /**
     * @param live folder of the live run, which contains {@value LiveFiles#LIVE}
     * @param measured its record
     */
    StoredRuns(RunFolder live, RunRecord measured, RunFolder simulated, Consumer<String> warn) {
        this.live = live;
        this.measured = measured;
        this.model = simulated.read();
        this.scenarios = scenarios(simulated, warn);
    }

    private Optional<Scenarios> scenarios(RunFolder simulated, Consumer<String> warn) {
        try {
            ScenarioLoader.Loaded ofLive = RecordedScenario.loaded(measured, live, live, protocols);
            ScenarioLoader.Loaded ofModel = RecordedScenario.loaded(model, simulated, live, protocols);
            return Optional.of(
                    new Scenarios(ofLive, ofModel, WorldModel.assumed(measured, ofLive, ofModel, protocols)));
        } catch (InputException unreadable) {
            warn.accept("possible causes are left out: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    RunRecord model() {
        return model;
    }

    /** Compares the runs, and writes {@value LiveFiles#COMPARISON} to a folder. The caller writes the other files. */
    LiveResults compare(Tolerances tolerances, RunFolder to) {
        LiveRecord seen = RecordedScenario.live(live);
        ModelAssumptions assumed =
                scenarios.map(Scenarios::assumed).orElseGet(() -> new ModelAssumptions(List.of(), any -> true));
        LiveComparer.Input both = new LiveComparer.Input(model, measured, new LiveFiles(live).blocks(), seen, assumed);
        LiveComparison comparison = LiveComparer.of(both, tolerances);
        new LiveFiles(to).write(comparison);
        return new LiveResults(seen, Optional.of(model), Optional.of(comparison));
    }

    /** Returns a key, other than those of a fitted model, in which the scenarios are known to describe different systems. */
    Optional<String> differingKey() {
        ScenarioLoader loader = new ScenarioLoader(protocols);
        return scenarios.stream()
                .flatMap(both -> both.measured().variants().stream()
                        .flatMap(one -> both.simulated().variants().stream()
                                .filter(other -> other.settings().equals(one.settings()))
                                .flatMap(other -> differingKeys(loader, one.scenario(), other.scenario()))))
                .findFirst();
    }

    private static Stream<String> differingKeys(ScenarioLoader loader, Scenario one, Scenario other) {
        Map<String, Object> own = TreeLeaves.of("", loader.tree(one), Integer.MAX_VALUE);
        Map<String, Object> theirs = TreeLeaves.of("", loader.tree(other), Integer.MAX_VALUE);
        Stream<String> written = Stream.concat(own.keySet().stream(), theirs.keySet().stream())
                .filter(key -> !FREE.matcher(key).lookingAt() && !Objects.equals(own.get(key), theirs.get(key)));
        Stream<String> loads = one.services().stream()
                .filter(service -> other.services().stream()
                        .anyMatch(each -> each.name().equals(service.name())
                                && Math.abs(rate(service) - rate(each)) > rate(service) / 100))
                .map(service -> "services." + service.name() + ".traffic.load");
        return Stream.concat(written, loads);
    }

    private static double rate(ServiceSpec service) {
        return service.traffic()
                .map(traffic ->
                        RequestDraws.arrivals(service, traffic).meanPerSecond().orElse(0.0))
                .orElse(0.0);
    }
}
