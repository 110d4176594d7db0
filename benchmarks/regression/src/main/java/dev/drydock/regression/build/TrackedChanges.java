package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tracked files of one repository that differ from its last commit, including those that git status skips. */
final class TrackedChanges {
    private TrackedChanges() {}

    static Stream<String> in(Path folder) {
        Git git = new Git(folder);
        // Any other tag means assume-unchanged, skip-worktree or a conflict.
        Set<String> marked = git.need("ls-files", "-z", "-v")
                .entries()
                .filter(entry -> !entry.startsWith("H "))
                .map(entry -> entry.substring("H ".length()))
                .collect(Collectors.toSet());
        if (!marked.isEmpty() && git.isSparse()) {
            marked.removeIf(name -> !Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS));
        }
        return Stream.concat(
                status(git).stream(),
                marked.isEmpty() ? Stream.of() : withoutMarks(folder).stream().filter(marked::contains));
    }

    /** Asks with a new index, so that git reads every file. */
    private static List<String> withoutMarks(Path folder) {
        try {
            Path scratch = Files.createTempDirectory("drydock-index");
            try {
                Git git = new Git(
                        folder,
                        Map.of("GIT_INDEX_FILE", scratch.resolve("index").toString()));
                git.ask("-c", "core.splitIndex=false", "-c", "core.sparseCheckout=false", "read-tree", "HEAD");
                return status(git);
            } finally {
                FileTree.remove(scratch);
            }
        } catch (IOException e) {
            throw new EnvironmentException("a temporary index for git cannot be written: " + e.getMessage());
        }
    }

    private static List<String> status(Git git) {
        return git.need(
                        "status",
                        "--porcelain",
                        "-z",
                        "--no-renames",
                        "--untracked-files=no",
                        "--ignore-submodules=dirty")
                .entries()
                .map(entry -> entry.substring("XY ".length()))
                .toList();
    }
}
