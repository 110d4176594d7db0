package dev.drydock.cli.live;

import dev.drydock.cli.given.RecordedScenario;
import dev.drydock.live.comparison.LiveComparer;
import dev.drydock.live.comparison.ModelAssumptions;
import dev.drydock.live.comparison.Tolerances;
import dev.drydock.protocol.InputException;
import dev.drydock.record.History;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.live.LiveResults;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.live.HostMeasurements;
import dev.drydock.scenario.model.WorldModel;
import dev.drydock.scenario.run.Records;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Compares a live run with a simulated one, both read from their files. */
final class LiveComparisons {
    private LiveComparisons() {}

    /**
     * Compares a live run that has just finished, and writes the simulated run into its folder. The caller writes the
     * other files.
     *
     * @param history of the first simulated trial
     */
    static LiveComparison first(
            RunRecord measured,
            HostMeasurements seen,
            RunRecord simulated,
            History history,
            ModelAssumptions assumed,
            LiveFiles files) {
        Records.write(
                simulated, null, history, RunFolder.create(files.simulated().path()));
        LiveComparer.Input both = new LiveComparer.Input(
                simulated, measured, seen.blocks(), seen.record().orElseThrow(), assumed);
        return LiveComparer.of(both, Tolerances.DEFAULT);
    }

    /**
     * Repeats a comparison, and writes {@value LiveFiles#COMPARISON}. The caller writes the other files.
     *
     * @param folder of the live run, which contains {@value LiveFiles#LIVE}
     * @param simulated folder of the simulated run
     * @param to output folder
     */
    static LiveResults renew(
            RunFolder folder,
            RunFolder simulated,
            RunFolder to,
            Protocols protocols,
            Tolerances tolerances,
            Consumer<String> warn) {
        LiveFiles files = new LiveFiles(folder);
        RunRecord measured = folder.read();
        RunRecord model = simulated.read();
        LiveRecord live = RecordedScenario.live(folder);
        ModelAssumptions assumed;
        try {
            assumed = WorldModel.assumed(
                    measured,
                    RecordedScenario.loaded(measured, folder, folder, protocols),
                    RecordedScenario.loaded(model, simulated, folder, protocols),
                    protocols);
        } catch (InputException unreadable) {
            // The verdicts need only the records.
            warn.accept("possible causes are left out: " + unreadable.getMessage());
            assumed = new ModelAssumptions(List.of(), any -> true);
        }
        LiveComparer.Input both = new LiveComparer.Input(model, measured, files.blocks(), live, assumed);
        LiveComparison comparison = LiveComparer.of(both, tolerances);
        new LiveFiles(to).write(comparison);
        return new LiveResults(live, Optional.of(model), Optional.of(comparison));
    }

    /** Returns false if the scenarios of two runs are known to differ in what happens to their systems. */
    static boolean haveSameLoadAndFaults(RunRecord measured, RunFolder live, RunRecord model, RunFolder simulated) {
        try {
            List<Variant> theirs = RecordedScenario.loaded(model, simulated, live, Protocols.builtIn())
                    .variants();
            return RecordedScenario.loaded(measured, live, live, Protocols.builtIn()).variants().stream()
                    .allMatch(one -> theirs.stream()
                            .filter(other -> other.settings().equals(one.settings()))
                            .allMatch(other -> haveSameLoadAndFaults(one.scenario(), other.scenario())));
        } catch (InputException unreadable) {
            // The comparison warns of that.
            return true;
        }
    }

    private static boolean haveSameLoadAndFaults(Scenario one, Scenario other) {
        return one.workload()
                        .map(WorkloadSpec::arrivals)
                        .equals(other.workload().map(WorkloadSpec::arrivals))
                && one.faults().equals(other.faults())
                && one.operator().equals(other.operator())
                && one.services().size() == other.services().size()
                && IntStream.range(0, one.services().size())
                        .allMatch(i -> haveSameLoadAndFaults(
                                one.services().get(i), other.services().get(i)));
    }

    /** With a model's work, the same requests are another {@code load}, which is rounded. */
    private static boolean haveSameLoadAndFaults(ServiceSpec one, ServiceSpec other) {
        return one.servers().faults().equals(other.servers().faults())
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
