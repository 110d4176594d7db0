package dev.drydock.scenario;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.scenario.text.ScenarioFiles;
import java.nio.file.Path;
import java.util.List;

/**
 * Compose files or manifests named in a scenario, and their content.
 *
 * @param options for reading Compose files
 */
public record DeployedFiles(Imported.Origin origin, List<Named> files, ImportOptions options, Imported imported) {
    public DeployedFiles {
        files = List.copyOf(files);
    }

    /** Files that have not been read yet. */
    public static DeployedFiles unread(List<Named> files) {
        return new DeployedFiles(
                Imported.Origin.COMPOSE,
                files,
                ImportOptions.DEFAULT,
                Imported.empty(Imported.Origin.COMPOSE, List.of()));
    }

    /** Returns the names of the files, for {@link ScenarioFiles}. */
    public static List<Path> names(List<Named> files) {
        return files.stream().map(file -> Path.of(file.name())).toList();
    }

    /**
     * Returns everything that a trial takes from the files and from those that they include. It does not depend on where
     * they are, nor on values that are not simulated.
     */
    public String content() {
        return List.of(imported.workloads(), imported.machines(), imported.routes())
                .toString();
    }

    /**
     * A file.
     *
     * @param name as written in the scenario
     * @param path its resolved path
     * @param source finds it, and the files that it includes
     */
    public record Named(String name, Path path, ScenarioFiles source) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Named named && name.equals(named.name) && path.equals(named.path);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }
}
