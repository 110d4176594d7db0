package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @TempDir
    private Path parent;

    private Path tree(int folders) throws IOException {
        Path tree = parent.resolve("tree");
        for (int i = 0; i < folders; i++) {
            Path folder = Files.createDirectories(tree.resolve("folder-" + i));
            Files.createFile(folder.resolve("a"));
            Files.createFile(folder.resolve("b"));
        }
        return tree;
    }

    private static void remove(Path folder) {
        try {
            FileTree.remove(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void filesAndFoldersAreFoundDownToADepth() throws IOException {
        Path tree = tree(1);
        assertThat(FileTree.find(tree, 1, (file, attributes) -> true)).containsExactly(tree, tree.resolve("folder-0"));
        assertThat(FileTree.find(tree, 2, (file, attributes) -> file.endsWith("a")))
                .containsExactly(tree.resolve("folder-0/a"));
        assertThat(FileTree.find(parent.resolve("missing"), 2, (file, attributes) -> true))
                .isEmpty();
    }

    @Test
    void whatIsDeletedDuringASearchIsSkipped() throws IOException {
        Path tree = tree(3);
        List<Path> found = FileTree.find(tree, 2, (file, attributes) -> {
            if (attributes.isRegularFile()) {
                remove(tree);
            }
            return attributes.isRegularFile();
        });
        assertThat(found).hasSize(1);
    }

    @Test
    void twoThreadsCanRemoveTheSameFolder() throws IOException {
        Path tree = tree(200);
        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> remove(tree));
        FileTree.remove(tree);
        assertThat(tree).doesNotExist();
        other.join();
    }
}
