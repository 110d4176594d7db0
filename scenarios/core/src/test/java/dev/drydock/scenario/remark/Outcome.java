package dev.drydock.scenario.remark;

import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.Trials;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/** What a scenario gives: an error, or warnings and one trial of each variant, which is only run if necessary. */
final class Outcome {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

    private final String error;
    private final List<Remark> remarks;
    private final List<Scenario> variants;
    private List<TrialRecord> trials;

    private Outcome(String error, List<Remark> remarks, List<Scenario> variants) {
        this.error = error;
        this.remarks = remarks;
        this.variants = variants;
    }

    /** Loads a tree as if it were a file in this folder. */
    static Outcome of(Object scenario, Path folder) {
        String text = JsonMapper.shared().writeValueAsString(scenario);
        try {
            ScenarioLoader.Loaded loaded =
                    LOADER.load(new ScenarioText(folder.resolve("case.yaml").toString(), text), List.of());
            // A scenario whose library is missing is read with a warning, and refused when it runs.
            return new Outcome(
                    loaded.remarks().stream()
                            .map(Remark::what)
                            .filter(what -> what.contains("cannot run:"))
                            .findFirst()
                            .orElse(""),
                    loaded.remarks(),
                    loaded.variants().stream().map(Variant::scenario).toList());
        } catch (Mistakes e) {
            return new Outcome(e.all().getFirst().message(), List.of(), List.of());
        }
    }

    /** The first error; empty if the scenario is accepted. */
    String error() {
        return error;
    }

    /** True if a remark about this key, or about one above or below it, starts with this text. */
    boolean warnsOf(List<String> path, String what) {
        String key = String.join(".", path) + ".";
        return remarks.stream()
                .filter(remark -> remark.what().startsWith(what))
                .map(remark -> remark.key().replace("[", ".").replace("]", "") + ".")
                .anyMatch(warned -> key.startsWith(warned) || warned.startsWith(key));
    }

    /** A resource that is never used counts as one that is free, which has no utilisation. */
    boolean hasMeasuresOf(Outcome other) {
        return agrees(other, trial -> {
            Map<String, Double> measures = new TreeMap<>(trial.measures());
            measures.entrySet().removeIf(each -> each.getKey().startsWith("utilisation.") && each.getValue() == 0);
            return measures;
        });
    }

    boolean hasResultsOf(Outcome other) {
        return keepsPaceWith(other)
                && agrees(
                        other,
                        trial -> List.of(
                                trial.traceHash(),
                                trial.measures(),
                                trial.verdicts(),
                                trial.machines(),
                                trial.series()));
    }

    /** Stops at the first event that happens at another time, which changes the trace hash; this saves most of the work. */
    private boolean keepsPaceWith(Outcome other) {
        TrialRun one = start(variants.getFirst());
        TrialRun another = start(other.variants.getFirst());
        while (one.step() && another.step()) {
            if (one.now() != another.now()) {
                return false;
            }
        }
        return true;
    }

    private boolean agrees(Outcome other, Function<TrialRecord, Object> part) {
        return trials().stream()
                .map(part)
                .toList()
                .equals(other.trials().stream().map(part).toList());
    }

    private List<TrialRecord> trials() {
        if (trials == null) {
            trials = variants.stream()
                    .map(each -> start(each).run(each.seed(), 1, () -> false).record())
                    .toList();
        }
        return trials;
    }

    private static TrialRun start(Scenario scenario) {
        return Trials.of(scenario.trial(PROTOCOLS), scenario.seed(), null);
    }
}
