package dev.drydock.manifest.compose;

import dev.drydock.manifest.Definition;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.scenario.text.ScenarioFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads Compose files and Swarm stacks. */
public final class ComposeFiles {
    private ComposeFiles() {}

    /**
     * Reads one project from several files, each merged into those before it, as {@code docker compose -f a -f b} does.
     * Variables come from the options, then from {@code .env} beside the first file. Reads no files except these and
     * those named by {@code include} and {@code extends}.
     *
     * @param files at least one
     */
    public static Imported read(List<Path> files, ImportOptions options, ScenarioFiles disk) {
        Findings findings = new Findings(options.target());
        Loader loader = new Loader(findings, options.variables(), disk);
        Loader.Source source = loader.source(files);
        Optional<Tree.Keys> project = loader.load(source);
        if (project.isEmpty()) {
            return refused(findings);
        }
        Imported imported = new ProjectReader(findings, profiles(options, source), disk).read(project.get());
        return imported.with(findings.sorted());
    }

    /**
     * Returns everything that the files define for each service, in their order, as the target of the options reads it;
     * empty for a project that cannot be read. Also reads the files that {@code env_file} names.
     */
    public static List<Definition> definitions(List<Path> files, ImportOptions options) {
        Findings findings = new Findings(options.target());
        Loader loader = new Loader(findings, options.variables(), ScenarioFiles.AS_NAMED);
        return loader.load(loader.source(files))
                .map(project -> Definitions.of(project, new ServiceEnvironment(options.variables(), findings)))
                .orElse(List.of());
    }

    /** True if {@code docker stack deploy} accepts a key of a service, once it is in its right place. */
    public static boolean isKeyOfStacks(String key) {
        return key.startsWith("x-") || StackKeys.knows("service", key) || MisplacedKeys.belongsUnderDeploy(key);
    }

    /** The profiles of the options, or else those of {@code COMPOSE_PROFILES} (compose-go, WithDefaultProfiles). */
    private static List<String> profiles(ImportOptions options, Loader.Source source) {
        String variable = source.substitution().variables().getOrDefault("COMPOSE_PROFILES", "");
        return options.profiles().isEmpty()
                ? Stream.of(variable.split(",", -1)).map(String::strip).toList()
                : options.profiles();
    }

    private static Imported refused(Findings findings) {
        List<Finding> sorted = findings.sorted();
        return Imported.empty(Imported.Origin.COMPOSE, sorted);
    }
}
