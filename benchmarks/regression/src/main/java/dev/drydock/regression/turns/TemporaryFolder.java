package dev.drydock.regression.turns;

import dev.drydock.record.files.FileTree;
import dev.drydock.turns.JmhHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Folder that is deleted with its contents when it is closed, or when the program ends before that. */
public final class TemporaryFolder implements AutoCloseable {
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> OPEN.forEach(TemporaryFolder::delete), "delete temporary folders"));
    }

    private final Path path;

    /** Creates an empty folder. */
    public TemporaryFolder() throws IOException {
        path = Files.createTempDirectory(JmhHost.FOLDER);
        OPEN.add(path);
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() {
        delete(path);
        OPEN.remove(path);
    }

    /** Deletes a folder and its contents, as far as possible. Another process may be deleting them too. */
    public static void delete(Path folder) {
        try {
            FileTree.remove(folder);
        } catch (IOException e) {
            // Whatever remains is small.
        }
    }
}
