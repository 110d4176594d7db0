package dev.drydock.regression.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Files of Git LFS. A commit has only pointers to them, and whether git replaces those depends on its settings and environment. So a
 * worktree is checked out with pointers, and then gets the content of all files but those that are pointers in the user's checkout.
 */
final class LargeFiles {
    private static final String SKIP = "GIT_LFS_SKIP_SMUDGE";
    private static final String POINTER = "version https://git-lfs.github.com/spec/";
    private static final int LONGEST_POINTER = 1_024;

    private LargeFiles() {}

    /** Returns a git that checks out pointers. */
    static Git leftOut(Path folder) {
        return new Git(folder, Map.of(SKIP, "1"));
    }

    /** Lists the files of one repository that are still pointers. */
    static Stream<String> pointersIn(Path folder) {
        return new Git(folder)
                .ask("ls-files", "-z", ":(attr:filter=lfs)")
                .entries()
                .filter(name -> isPointer(folder.resolve(name)));
    }

    /** Replaces the pointers of a worktree and its submodules, except those to keep and those whose content cannot be had. */
    static void fill(Path top, Set<String> kept) throws IOException {
        for (String prefix : Submodules.prefixes(top)) {
            Path folder = top.resolve(prefix);
            List<String> wanted = pointersIn(folder)
                    .filter(name -> !kept.contains(prefix + name))
                    .toList();
            if (wanted.isEmpty()) {
                continue;
            }
            for (String name : wanted) {
                Files.delete(folder.resolve(name));
            }
            // This writes only the files that are missing.
            new Git(folder, Map.of(SKIP, "0", "GIT_LFS_SKIP_DOWNLOAD_ERRORS", "1"))
                    .ask(
                            "-c",
                            "core.hooksPath=/dev/null",
                            "-c",
                            "filter.lfs.process=git-lfs filter-process",
                            "-c",
                            "filter.lfs.required=false",
                            "checkout-index",
                            "--all",
                            "--index",
                            "--quiet");
            // Git writes none of them if it cannot start the filter.
            leftOut(folder).ask("checkout-index", "--all", "--index", "--quiet");
        }
    }

    /** Tells how to fetch the files of a commit. */
    static String advice(String commit) {
        return "To fetch them, check out " + commit + " once and run git lfs pull, also in submodules.";
    }

    private static boolean isPointer(Path file) {
        try {
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(file) <= LONGEST_POINTER
                    && Files.readString(file, StandardCharsets.ISO_8859_1).startsWith(POINTER);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
