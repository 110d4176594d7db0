package dev.drydock.manifest.rollout;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.record.course.Completeness;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Unknown;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes scenarios from the options of {@code drydock rollout}, and blames their errors on those options.
 *
 * @param file where the scenario is to be written
 * @param change the option that asks for the change, such as {@code --update web}
 * @param settings arguments of {@code --set}
 */
public record RolloutOptions(
        Optional<Path> file,
        ImportOptions reading,
        String change,
        Optional<String> orchestrators,
        Optional<String> machines,
        List<String> now,
        List<String> with,
        int trials,
        long seed,
        Optional<String> duration,
        List<String> settings) {

    /** Returns the scenario in which files are deployed under these orchestrators. */
    public RolloutScenario scenario(Imported imported, List<Path> deployed, String under) {
        return new RolloutScenario(
                file.orElse(Path.of("rollout.yaml")).toAbsolutePath(),
                imported,
                deployed,
                reading,
                under,
                machines.orElse(""),
                now,
                trials,
                seed,
                duration.orElse(UpdateWatch.USUAL));
    }

    /** Loads a scenario with the settings. */
    public ScenarioRun load(ScenarioText text) {
        ScenarioRun run;
        try {
            run = ScenarioRun.of(text);
        } catch (Mistakes e) {
            throw file.isPresent()
                    ? e
                    : new Mistakes(
                            "the command line",
                            e.all().stream().map(this::ofOption).toList());
        }
        return settings.isEmpty() ? run : ScenarioRun.of(text, settings.toArray(String[]::new));
    }

    /** False if the user has set the length of the trials. */
    public boolean mayLengthen() {
        return duration.isEmpty() && settings.stream().noneMatch(each -> each.startsWith("duration="));
    }

    private Mistake ofOption(Mistake mistake) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("measure.trials", "--trials " + trials);
        duration.ifPresent(given -> options.put("duration", "--for " + given));
        options.put("machines", machines.map(given -> "--machines " + given).orElse(change));
        orchestrators.ifPresent(given -> options.put("nodes.orchestrator", "--orchestrator " + given));
        options.put("nodes.containers", now.isEmpty() ? change : "--now " + String.join(" --now ", now));
        options.put("nodes.changes", with.isEmpty() ? change : "--with " + String.join(" --with ", with));
        // Errors in the specification of a trial have no key of their own.
        String about = mistake.message().contains(Completeness.NO_DURATION)
                ? "duration"
                : mistake.message().contains(Deployed.KNOWN_MACHINES) ? "machines" : "";
        String option = options.entrySet().stream()
                .filter(each -> mistake.path().startsWith(each.getKey()) || about.equals(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(change);
        // The command has no --plugin.
        return new Mistake(option, 0, 0, 1, "", mistake.message().replace(Unknown.PLUGIN_HINT, ""), "");
    }
}
