package dev.drydock.manifest.lint;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.compose.ComposeFiles;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Recognises Compose files that are written for Swarm; most are for {@code docker compose}. */
public final class Swarms {
    /** Keys that only Swarm uses, including those that are often misplaced outside {@code deploy}. */
    private static final List<String> KEYS = List.of(
            "deploy/mode",
            "deploy/placement",
            "deploy/update_config",
            "deploy/rollback_config",
            "deploy/endpoint_mode",
            "deploy/labels",
            "update_config");

    private Swarms() {}

    /** The same judgement as lint's, for other commands. */
    public static boolean isFor(Imported imported, List<Path> files, int machines) {
        List<ScenarioText> texts = files.stream()
                .map(file -> ScenarioText.read(file, Manifests.LARGEST_BYTES))
                .toList();
        return isFor(imported.workloads(), new KeyLocations(imported.origin(), texts), machines);
    }

    /**
     * True if the files are written for Swarm: it accepts them, and a key, the name of the first file or the number of
     * machines indicates it.
     *
     * @param machines number of known machines; 0 for none
     */
    static boolean isFor(List<WorkloadSpec> services, KeyLocations places, int machines) {
        return services.stream().noneMatch(service -> isRefused(service, places))
                && (machines > 0
                        || places.hasOverlay()
                        || services.stream().anyMatch(Swarms::needsSwarm)
                        || isNamedSo(places.firstFile())
                        || services.stream()
                                .anyMatch(service -> KEYS.stream().anyMatch(key -> places.isSet(service, key))));
    }

    /** Also sees the settings of override files. */
    private static boolean needsSwarm(WorkloadSpec service) {
        SwarmTerms terms = service.swarm().orElse(SwarmTerms.DEFAULT);
        return service.kind() != WorkloadSpec.Kind.REPLICATED
                || !terms.constraints().isEmpty()
                || !terms.spreadOver().isEmpty()
                || !terms.update().equals(SwarmTerms.Update.DEFAULT);
    }

    /** Matches {@code docker-stack.yml}, {@code stack.prod.yaml}, {@code compose.swarm.yml}. */
    private static boolean isNamedSo(String file) {
        String name = String.valueOf(Path.of(file).getFileName()).toLowerCase(Locale.ROOT);
        return name.matches("(docker-)?stack[.-].*|.*\\bswarm\\b.*");
    }

    /** True if {@code docker stack deploy} rejects the file because of a service. */
    private static boolean isRefused(WorkloadSpec service, KeyLocations places) {
        return places.isMap(service, "depends_on")
                || !places.keys(service).contains("image")
                || places.keys(service).stream().anyMatch(key -> !ComposeFiles.isKeyOfStacks(key));
    }
}
