package dev.drydock.live.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Removes a node's journal between a kill and the next start. Only the node can reach its folder, so it leaves a mark
 * before it is killed, and its next process removes the journal before reading it.
 */
final class JournalWipe {
    private static final String MARK = "wipe";

    private JournalWipe() {}

    /** Makes the next start in a node's folder find no journal. */
    static void order(Path folder) {
        try {
            Files.writeString(folder.resolve(MARK), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the files of the journal, if that was ordered. */
    static void carryOut(Path folder, Path journal) throws IOException {
        if (Files.exists(folder.resolve(MARK))) {
            try (Stream<Path> files = Files.list(journal)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder.resolve(MARK));
        }
    }
}
