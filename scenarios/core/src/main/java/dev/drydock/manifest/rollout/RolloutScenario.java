package dev.drydock.manifest.rollout;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Imported.Origin;
import dev.drydock.scenario.keys.MachineText;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the scenario of an update: files are deployed, and after two minutes something changes.
 *
 * @param place path of the scenario file, which need not exist; paths in the scenario are relative to it
 * @param imported the content of the files
 * @param files to deploy
 * @param machines their number, or keys of {@code machines}; empty for those of {@link MachineText#unlessIn}
 * @param now keys under {@code nodes.containers} for the updated workload
 */
public record RolloutScenario(
        Path place,
        Imported imported,
        List<Path> files,
        ImportOptions reading,
        String orchestrators,
        String machines,
        List<String> now,
        int trials,
        long seed,
        String duration) {

    /** Orchestrators that accept such files, as a value of {@code orchestrators}. */
    public static String accepting(Origin origin) {
        return origin == Origin.COMPOSE ? "swarm,kubernetes,compose" : "kubernetes";
    }

    /**
     * Returns the scenario in which a new version of a workload is deployed.
     *
     * @param with keys under {@code nodes.containers} that differ in the new version
     */
    public ScenarioText update(String workload, List<String> with) {
        String change =
                "update: " + quoted(workload) + (with.isEmpty() ? "" : ", with: { " + String.join(", ", with) + " }");
        return text("Update of " + workload, List.of(workload), List.of(change));
    }

    /** Returns the scenario in which a machine is drained. */
    public ScenarioText drain(String machine) {
        return text("Drain of " + machine, all(), List.of("drain: " + quoted(machine)));
    }

    /** Returns the scenario in which the files are only deployed. */
    ScenarioText unchanged() {
        return text("The deployed files", all(), List.of());
    }

    List<String> all() {
        return imported.workloads().stream().map(WorkloadSpec::name).toList();
    }

    /**
     * Returns the scenario.
     *
     * @param updated workloads whose replicas are replaced
     * @param changes entries of {@code nodes.changes} without their time
     */
    ScenarioText text(String title, List<String> updated, List<String> changes) {
        List<String> lines = new ArrayList<>();
        lines.add("scenario: " + quoted(title));
        lines.add("about: How long does it take, and how many replicas serve meanwhile?");
        lines.add("seed: " + seed);
        lines.add("duration: " + duration);
        lines.add("measure: { trials: " + trials + ", interval: 1s }");
        machineKeys().ifPresent(keys -> lines.add("machines: { " + keys + " }"));
        lines.add("nodes:");
        lines.add("  " + (imported.origin() == Origin.KUBERNETES ? "kubernetes" : "compose") + ": " + names(files));
        reading.inScenario().forEach((key, value) -> lines.add("  " + key + ": " + YamlPrinter.flow(value)));
        lines.add("  orchestrator: [" + orchestrators + "]");
        if (!now.isEmpty() && !updated.isEmpty()) {
            lines.add("  containers:");
            updated.forEach(each -> lines.add("    " + quoted(each) + ": { " + String.join(", ", now) + " }"));
        }
        lines.add(changes.isEmpty() ? "  changes: []" : "  changes:");
        changes.forEach(each -> lines.add("    - { at: 2m, " + each + " }"));
        return new ScenarioText(place.toString(), String.join("\n", lines) + "\n");
    }

    private Optional<String> machineKeys() {
        if (machines.isEmpty()) {
            return MachineText.unlessIn(imported, orchestrators.equals("compose"));
        }
        return Optional.of(machines.matches("[0-9]+") ? MachineText.usual(machines) : MachineText.keys(machines));
    }

    /** Formats files as a YAML list, relative to the scenario. */
    String names(List<Path> of) {
        Path folder = place.getParent();
        return "["
                + String.join(
                        ", ",
                        of.stream()
                                .map(file -> quoted(
                                        folder.relativize(file.toAbsolutePath().normalize())
                                                .toString()))
                                .toList())
                + "]";
    }

    /** Quotes a text for YAML. */
    static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
