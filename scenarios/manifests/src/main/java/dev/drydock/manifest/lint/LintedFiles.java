package dev.drydock.manifest.lint;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.KubeFacts.Listed;
import dev.drydock.manifest.LuckText;
import dev.drydock.manifest.Omissions;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.orchestrator.swarm.SwarmPlacement;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Files that belong together, and the problems found in them.
 *
 * @param problems empty if the files have errors, which are among the findings of {@code imported}
 * @param warnings what the rules ignore although it can hide a problem; whole sentences
 * @param objects of manifests, and whether each was checked
 * @param server the version of the real API server that checked them; empty if none did
 */
public record LintedFiles(
        Imported imported,
        List<LintProblem> problems,
        List<String> warnings,
        List<Listed> objects,
        Optional<String> server) {
    /** Creates a result without the answers of a server. */
    public LintedFiles(Imported imported, List<LintProblem> problems, List<String> warnings) {
        this(imported, problems, warnings, imported.facts().objects(), Optional.empty());
    }

    /**
     * Reads and checks files.
     *
     * @param machines on which they are to run; empty for the Nodes among the manifests
     */
    public static LintedFiles read(List<Path> files, ImportOptions options, List<MachineSpec> machines) {
        return of(Manifests.read(files, options), files, options, machines);
    }

    /** Like {@link #read}, for files that have been read already. */
    public static LintedFiles of(
            Imported imported, List<Path> files, ImportOptions options, List<MachineSpec> machines) {
        if (!imported.isAccepted()) {
            return new LintedFiles(imported, List.of(), List.of());
        }
        List<ScenarioText> texts = files.stream()
                .map(file -> ScenarioText.read(file, Manifests.LARGEST_BYTES))
                .toList();
        Project project = new Project(imported, texts, machines, options.target());
        if (options.target().isEmpty()
                && !machines.isEmpty()
                && !project.isForCompose()
                && !SwarmPlacement.accepts(imported.workloads())) {
            // Swarm cannot place these files, and reading them for it says where they are wrong.
            return read(files, options.of(Target.SWARM), machines);
        }
        Omissions omissions = project.machines().isEmpty()
                ? Omissions.about(Concern.UPDATE)
                : Omissions.about(Concern.UPDATE, Concern.ROOM);
        // Refusals are among the problems.
        List<String> warnings = new ArrayList<>(omissions.in(imported.omissionsOn(project.machines()).stream()
                .filter(each -> !each.isRefusal())
                .toList()));
        project.placed().flatMap(LuckText::of).ifPresent(warnings::add);
        return new LintedFiles(imported, Linter.lint(project), warnings);
    }

    /** Returns the same with the answers of a real API server, which replace the predicted ones. */
    public LintedFiles judged(String version, List<ServerAnswer> answers) {
        List<LintProblem> all = new ArrayList<>(problems);
        all.removeIf(problem -> problem.rule().equals(ServerRefuses.NAME));
        imported.errors().forEach(error -> all.add(LintProblem.of("unreadable", Level.ERROR, error.path(), error, "")));
        answers.forEach(answer -> all.addAll(answer.problems()));
        all.sort(LintProblem.BY_POSITION);
        List<Listed> answered = answers.stream()
                .map(each -> new Listed(each.file(), each.object(), each.outcome() != ServerAnswer.Outcome.UNCHECKED))
                .toList();
        return new LintedFiles(imported, all, warnings, answered, Optional.of(version));
    }

    /** Returns false if there is no result, only the errors of {@code imported}. */
    public boolean isReadable() {
        return imported.isAccepted() || server.isPresent();
    }

    /** Returns the objects whose fields were not validated. */
    public List<Listed> unchecked() {
        return objects.stream().filter(each -> !each.isChecked()).toList();
    }

    /** Returns true if there are workloads, or a server has checked other objects. */
    public boolean hasChecked() {
        return !imported.workloads().isEmpty()
                || (server.isPresent() && objects.stream().anyMatch(Listed::isChecked));
    }

    /** Returns true if something was checked, and there is nothing but advice. */
    public boolean isFine() {
        return imported.isAccepted()
                && hasChecked()
                && problems.stream().allMatch(problem -> problem.level() == Level.ADVICE);
    }
}
