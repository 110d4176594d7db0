package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.RepeatedTest;

class TemporaryFolderTest {

    /** After SIGTERM, the program, its shutdown hook and the measured processes all delete the folder. */
    @RepeatedTest(5)
    void aFolderThatIsBeingDeletedCanBeClosed() throws IOException {
        Path path;
        CompletableFuture<Void> other;
        try (TemporaryFolder folder = new TemporaryFolder()) {
            path = folder.path();
            for (int i = 0; i < 200; i++) {
                Files.createFile(
                        Files.createDirectory(path.resolve("side-" + i)).resolve("file"));
            }
            other = CompletableFuture.runAsync(() -> TemporaryFolder.delete(folder.path()));
        }
        assertThat(path).doesNotExist();
        other.join();
    }
}
