package dev.drydock.manifest.rollout;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.place.OptionPhrase;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Files that contain the workload to update.
 *
 * @param asked its name, or {@code NAMESPACE/NAME}
 * @param forSwarm whether they must be a stack that Swarm accepts
 */
public record UpdatedFiles(List<Path> files, String asked, boolean forSwarm, ImportOptions reading) {

    /** Reads the files, and checks that they contain the workload. */
    public Imported read() {
        for (Path file : files) {
            if (!Files.isRegularFile(file)) {
                throw new InputException("no such file: " + file);
            }
        }
        Imported imported = Manifests.read(files, reading);
        if (forSwarm && imported.origin() == Imported.Origin.COMPOSE) {
            requireTakenBySwarm();
        }
        String workload = workloadIn(imported);
        List<String> names =
                imported.workloads().stream().map(WorkloadSpec::name).toList();
        if (imported.isAccepted() && !names.contains(workload)) {
            ImportOptions everything = new ImportOptions(List.of("*"), reading.variables());
            if (Manifests.read(files, everything).workloads().stream()
                    .anyMatch(each -> each.name().equals(workload))) {
                throw new InputException(
                        "'" + workload + "' belongs to a profile that is not enabled: name it with --profile");
            }
            throw new InputException(imported.explaining("unknown workload '" + workload
                    + "'" + OptionPhrase.UPDATE.text + "; the files have "
                    + (names.isEmpty() ? "none" : listed(imported))
                    + Nearest.to(workload, names)
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse("")));
        }
        imported.workloads().stream()
                .filter(each -> each.name().equals(workload))
                .filter(each -> each.replicas() == 0 && each.kind() != WorkloadSpec.Kind.GLOBAL)
                .findFirst()
                .ifPresent(none -> {
                    throw new InputException(
                            "'" + workload + "' has 0 replicas in these files, so an update replaces nothing");
                });
        return imported;
    }

    /** Returns the name that the workload has in scenarios. */
    public String workloadIn(Imported imported) {
        return imported.workloads().stream()
                .filter(each -> qualified(each, imported).equals(asked))
                .map(WorkloadSpec::name)
                .findFirst()
                .orElse(asked);
    }

    private static String qualified(WorkloadSpec workload, Imported imported) {
        return workload.kube().map(terms -> terms.namespace() + "/").orElse("")
                + imported.originalNames().getOrDefault(workload.name(), workload.name());
    }

    private static String listed(Imported imported) {
        return imported.workloads().stream()
                .map(each -> each.name()
                        + (imported.originalNames().containsKey(each.name())
                                ? " (" + qualified(each, imported) + ")"
                                : ""))
                .collect(Collectors.joining(", "));
    }

    private void requireTakenBySwarm() {
        Manifests.read(files, reading.of(Target.SWARM)).errors().stream()
                .findFirst()
                .ifPresent(first -> {
                    throw new InputException(first.headline());
                });
    }
}
