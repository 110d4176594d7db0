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
public final class Outcome {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

    private final String error;
    private final ScenarioLoader.Loaded loaded;
    private List<TrialRecord> trials;

    private Outcome(String error, ScenarioLoader.Loaded loaded) {
        this.error = error;
        this.loaded = loaded;
    }

    /** Loads a tree as if it were a file in this folder. */
    public static Outcome of(Object scenario, Path folder) {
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
                    loaded);
        } catch (Mistakes e) {
            return new Outcome(e.all().getFirst().message(), null);
        }
    }

    /** The first error; empty if the scenario is accepted. */
    public String error() {
        return error;
    }

    /** Null after a mistake. */
    public ScenarioLoader.Loaded loaded() {
        return loaded;
    }

    /** True if a remark about this key, or about one above or below it, starts with this text. */
    public boolean warnsOf(List<String> path, String what) {
        String key = String.join(".", path) + ".";
        return loaded.remarks().stream()
                .filter(remark -> remark.what().startsWith(what))
                .map(remark -> remark.key().replace("[", ".").replace("]", "") + ".")
                .anyMatch(warned -> key.startsWith(warned) || warned.startsWith(key));
    }

    /** A resource that is never used counts as one that is free, which has no utilisation. */
    public boolean hasMeasuresOf(Outcome other) {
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
        TrialRun one = start(loaded.variants().getFirst().scenario());
        TrialRun another = start(other.loaded.variants().getFirst().scenario());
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
            trials = loaded.variants().stream()
                    .map(Variant::scenario)
                    .map(each -> start(each).run(each.seed(), 1, () -> false).record())
                    .toList();
        }
        return trials;
    }

    private static TrialRun start(Scenario scenario) {
        return Trials.of(scenario.trial(PROTOCOLS), scenario.seed(), null);
    }
}
