package dev.drydock.scenario;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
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
                new Imported(Imported.Origin.COMPOSE, List.of(), List.of(), List.of(), List.of()));
    }

    /**
     * A file.
     *
     * @param name as written in the scenario
     * @param path its resolved path
     */
    public record Named(String name, Path path) {}
}
