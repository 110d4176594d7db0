package dev.drydock.manifest.scenario;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Imported.Origin;
import dev.drydock.manifest.lint.Swarms;
import dev.drydock.record.course.Completeness;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ImageSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Scenario that refers to imported files and adds what they do not contain. */
public final class ImportedScenario {
    private static final int SEVERAL = 3;
    private static final int TRIALS = 3;

    private ImportedScenario() {}

    /**
     * Returns the text of a scenario that starts everything and then updates each workload in turn.
     *
     * @param out where the scenario will be written; paths in it are relative to that
     */
    public static String text(Imported imported, List<Path> files, Path out, ImportOptions options) {
        String orchestrator = orchestrator(imported, files);
        PlannedUpdates updates = new PlannedUpdates(imported);
        Map<String, Object> scenario = new LinkedHashMap<>();
        scenario.put("scenario", title(files));
        scenario.put(
                "about",
                (imported.facts().mesh().isEmpty()
                                ? "How long does it take until everything in " + names(files) + " serves"
                                : "Does the mesh let requests through")
                        + ", and what does an update of "
                        + (updates.minutes().size() < PlannedUpdates.MOST ? "each workload" : "the first workloads")
                        + " cost? Machines, start times and image sizes are assumptions: replace them with"
                        + " your own.");
        scenario.put("seed", 1);
        scenario.put("duration", updates.end() + "m");
        Map<String, Object> measure = new LinkedHashMap<>();
        measure.put("trials", TRIALS);
        if (imported.facts().mesh().isEmpty()) {
            measure.put("start", "cold");
        }
        scenario.put("measure", measure);
        if (imported.machines().isEmpty()) {
            scenario.put("machines", ImportedMachines.of(imported, orchestrator.equals("compose") ? 1 : SEVERAL));
        }
        scenario.put("nodes", nodes(imported, relative(files, out), orchestrator, options, updates));
        scenario.put("expect", List.of(Completeness.NAME));
        return YamlPrinter.print(scenario) + services(imported);
    }

    /** Sends requests to the workloads that Istio's objects select; each run reads their settings from the files. */
    private static String services(Imported imported) {
        StringBuilder text = new StringBuilder();
        for (String name : imported.facts().mesh().keySet()) {
            text.append("  " + YamlPrinter.flow(name.replace('.', '-').replaceFirst("^(?=\\d)", "s")) + ":\n")
                    .append("    proxy: istio\n")
                    .append("    traffic: { arrivals: { poisson: 10/s } }  # guess: manifests state no load\n")
                    .append("    work: { exponential: 2ms }  # guess: manifests state no work\n")
                    .append("    servers: { containers: " + YamlPrinter.flow(name) + " }\n");
        }
        return text.isEmpty() ? "" : "services:\n" + text;
    }

    private static String title(List<Path> files) {
        Path folder = files.get(0).toAbsolutePath().normalize().getParent();
        String place = folder == null || folder.getFileName() == null ? "" : folder.getFileName() + ", ";
        return place + names(files);
    }

    private static String names(List<Path> files) {
        return String.join(
                " and ",
                files.stream().map(file -> String.valueOf(file.getFileName())).toList());
    }

    private static List<String> relative(List<Path> files, Path out) {
        Path folder = out.toAbsolutePath().normalize().getParent();
        return files.stream()
                .map(file -> file.toAbsolutePath().normalize())
                .map(file -> (folder == null ? file : folder.relativize(file))
                        .toString()
                        .replace('\\', '/'))
                .toList();
    }

    /** Assumes several machines if a service has several replicas. */
    private static String orchestrator(Imported imported, List<Path> files) {
        if (imported.origin() == Origin.KUBERNETES) {
            return "kubernetes";
        }
        boolean replicated = imported.workloads().stream().anyMatch(each -> each.replicas() > 1);
        return Swarms.isFor(imported, files, replicated ? SEVERAL : 0) ? "swarm" : "compose";
    }

    private static Map<String, Object> nodes(
            Imported imported, List<String> files, String orchestrator, ImportOptions options, PlannedUpdates updates) {
        Map<String, Object> nodes = new LinkedHashMap<>();
        String key = imported.origin() == Origin.COMPOSE ? "compose" : "kubernetes";
        nodes.put(key, files.size() == 1 ? files.get(0) : files);
        nodes.putAll(options.inScenario());
        nodes.put("orchestrator", orchestrator);
        Map<String, Object> containers = new LinkedHashMap<>();
        imported.workloads()
                .forEach(each ->
                        containers.put(each.name(), container(each.containers().getFirst(), updates.isOneOff(each))));
        nodes.put("containers", containers);
        List<Object> changes = new ArrayList<>();
        updates.minutes().forEach((name, minute) -> {
            Map<String, Object> change = new LinkedHashMap<>();
            change.put("at", minute + "m");
            change.put("update", name);
            changes.add(change);
        });
        if (!changes.isEmpty()) {
            nodes.put("changes", changes);
        }
        return nodes;
    }

    private static Map<String, Object> container(ContainerSpec container, boolean isOneOff) {
        Map<String, Object> map = new LinkedHashMap<>();
        ImageSpec image = container.image();
        if (image.bytes() > 0) {
            map.put("image", new LinkedHashMap<>(Map.of("size", Quantity.SIZE.print(image.bytes()))));
        }
        map.put("start", "500ms");
        map.put("ready", isOneOff ? "0s" : "500ms");
        if (isOneOff) {
            Map<String, Object> exits = new LinkedHashMap<>();
            exits.put("after", "5s");
            exits.put("code", 0);
            map.put("exits", exits);
        } else {
            map.put("stop", "200ms");
        }
        return map;
    }
}
