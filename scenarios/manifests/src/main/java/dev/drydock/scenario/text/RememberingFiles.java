package dev.drydock.scenario.text;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The files of a scenario, which remember what was parsed from them. The variants of a scenario then share one
 * import of manifests, which takes seconds for a whole cluster.
 */
public final class RememberingFiles implements ScenarioFiles {
    private final ScenarioFiles disk;
    private final Map<Object, Object> known = new LinkedHashMap<>();

    /** Wraps these files, with nothing remembered yet. */
    public RememberingFiles(ScenarioFiles disk) {
        this.disk = disk;
    }

    @Override
    public Path data(Path name, String key) {
        return disk.data(name, key);
    }

    @Override
    public Path locate(Path name, Kind kind) {
        return disk.locate(name, kind);
    }

    @Override
    public <T> T parsed(Object request, Class<T> type, Supplier<T> parser) {
        return type.cast(known.computeIfAbsent(request, any -> disk.parsed(request, type, parser)));
    }
}
