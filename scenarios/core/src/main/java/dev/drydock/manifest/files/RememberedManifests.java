package dev.drydock.manifest.files;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.scenario.text.ScenarioFiles;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The files beside a scenario, for which {@link Manifests#read} remembers its results. The variants of a scenario then
 * share one import, which takes seconds for a whole cluster.
 */
public final class RememberedManifests implements ScenarioFiles {
    private final ScenarioFiles disk;
    private final Map<Request, Imported> known = new LinkedHashMap<>();

    private record Request(List<Path> files, ImportOptions options) {}

    /** Creates the files beside this scenario file, with nothing remembered yet. */
    public RememberedManifests(String scenario) {
        this.disk = ScenarioFiles.beside(scenario);
    }

    @Override
    public Path locate(Path name, Kind kind) {
        return disk.locate(name, kind);
    }

    Imported imported(List<Path> files, ImportOptions options, Supplier<Imported> read) {
        return known.computeIfAbsent(new Request(List.copyOf(files), options), request -> read.get());
    }
}
