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
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.model.WorldModel;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A live run and a simulated one, both read from their files. */
final class StoredRuns {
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
            Protocols protocols = Protocols.builtIn();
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

    /** Returns false if the scenarios are known to differ in their groups, or in what happens to their systems. */
    boolean haveSameLoadAndFaults() {
        return scenarios.stream()
                .allMatch(both -> both.measured().variants().stream()
                        .allMatch(one -> both.simulated().variants().stream()
                                .filter(other -> other.settings().equals(one.settings()))
                                .allMatch(other -> haveSameLoadAndFaults(one.scenario(), other.scenario()))));
    }

    private static boolean haveSameLoadAndFaults(Scenario one, Scenario other) {
        return Stream.<Function<Scenario, ?>>of(
                                each -> each.workload().map(WorkloadSpec::arrivals),
                                each -> each.workload().map(WorkloadSpec::operations),
                                each -> each.nodes().flatMap(Nodes::group).map(NodeGroup::protocols),
                                each -> each.nodes().flatMap(Nodes::group).map(NodeGroup::count))
                        .allMatch(part -> part.apply(one).equals(part.apply(other)))
                && one.faults().equals(other.faults())
                && one.operator().equals(other.operator())
                && one.services().size() == other.services().size()
                && IntStream.range(0, one.services().size())
                        .allMatch(i -> haveSameLoadAndFaults(
                                one.services().get(i), other.services().get(i)));
    }

    /** With a model's work, the same requests are another {@code load}, which is rounded. */
    private static boolean haveSameLoadAndFaults(ServiceSpec one, ServiceSpec other) {
        return one.servers().servers().size() == other.servers().servers().size()
                && one.servers().faults().equals(other.servers().faults())
                && one.traffic()
                        .map(TrafficSpec::arrivals)
                        .equals(other.traffic().map(TrafficSpec::arrivals))
                && Math.abs(rate(one) - rate(other)) <= rate(one) / 100;
    }

    private static double rate(ServiceSpec service) {
        return service.traffic()
                .map(traffic ->
                        RequestDraws.arrivals(service, traffic).meanPerSecond().orElse(0.0))
                .orElse(0.0);
    }
}
