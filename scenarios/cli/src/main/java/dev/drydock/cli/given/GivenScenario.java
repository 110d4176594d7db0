package dev.drydock.cli.given;

import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Scenario that a command was given: a file, the name of a ready-made scenario, or the scenario of a recorded run.
 *
 * @param file the scenario file, which may no longer exist for a recorded run
 * @param source the text of the file
 * @param text the same, with the settings of the run
 */
public record GivenScenario(Path file, ScenarioText source, ScenarioText text, Optional<GivenRun> run) {
    private static final int MAX_TRIALS = 10_000;

    /**
     * Seeds below this are assumed to be a run's: seeds of trials are drawn from all 64-bit numbers, and hardly any is
     * smaller.
     */
    private static final long SHORTEST_DRAWN = 1L << 40;

    /**
     * Finds the trial of the recorded run that has this seed. Records contain the seeds of trials, but {@code --seed}
     * takes the seed of a run. Empty if no trial has it.
     */
    public OptionalInt trialWith(Long seed, ScenarioLoader loader) {
        if (seed == null || Math.abs(seed) < SHORTEST_DRAWN) {
            return OptionalInt.empty();
        }
        return loader.tree(text, List.of()) instanceof Map<?, ?> scenario && scenario.get("seed") instanceof Number root
                ? TrialSeeds.numberOf(root.longValue(), seed, MAX_TRIALS)
                : OptionalInt.empty();
    }

    /** Shortest argument that names this scenario in the current folder. */
    public String shortest() {
        return run.map(there -> there.folder().path().toString()).orElseGet(() -> Library.shortest(file));
    }

    /**
     * Drops warnings about settings without effect if the scenario comes from a record, which lists every key whether
     * it matters or not.
     */
    public Loaded withRelevantWarnings(Loaded loaded) {
        return run.isEmpty() ? loaded : new Loaded(loaded.scenario(), loaded.variants(), List.of());
    }

    /** Reads the scenario for a run, whose record then names the file as it was written. */
    public ScenarioRun toRun(List<Setting> settings, Protocols protocols) {
        ScenarioRun read = ScenarioRun.of(text, settings, protocols).writtenAs(source);
        return run.isEmpty() ? read : read.withoutRemarks();
    }

    /**
     * Reads the scenario.
     *
     * @throws Mistakes if the file does not exist or is not text
     */
    public static GivenScenario named(String word) {
        Optional<GivenRun> run = GivenRun.named(word);
        if (run.isPresent()) {
            RunRecord record = run.get().record();
            // Files named in the scenario are relative to its original location.
            Path file = run.get().scenario();
            return new GivenScenario(
                    file,
                    new ScenarioText(file.toString(), record.source()),
                    new ScenarioText(file.toString(), record.scenario()),
                    run);
        }
        Path file = Library.find(word);
        ScenarioText text = ScenarioText.read(file);
        return new GivenScenario(file, text, text, Optional.empty());
    }
}
