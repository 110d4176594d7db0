package dev.drydock.cli.watch;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A file, or a folder with its files: as a pass has found them, and as they were last seen. */
final class WatchedPath {

    /** Swap files, locks and backups of Vim, Emacs, Kate, gedit, JetBrains' editors and the Finder. */
    private static final Pattern OF_EDITORS = Pattern.compile(
            ".*~|\\..*\\.sw[a-p]|.*\\.kate-swp|4913|\\.#.*|#.*#|.*___jb_\\w+___|\\.goutputstream-.*|\\.DS_Store");

    private final Path top;
    private Predicate<Path> wanted;
    private boolean wasFile;
    private SortedMap<Path, FileState> read;
    private SortedMap<Path, FileState> seen = new TreeMap<>();

    WatchedPath(Path top, Predicate<Path> wanted) {
        this.top = top;
        renew(wanted);
    }

    /** Takes the files as they are now for those that the pass reads. */
    void renew(Predicate<Path> selection) {
        wanted = selection;
        look();
        accept();
    }

    /** Adds more files of a folder, as they are now, to those that the pass reads. */
    void widen(Predicate<Path> more) {
        if (!Files.isDirectory(top)) {
            wanted = wanted.or(more);
            return;
        }
        Set<Path> known = inFolder();
        wanted = wanted.or(more);
        for (Path file : inFolder()) {
            if (!known.contains(file)) {
                FileState state = FileState.of(file, FileState.NONE);
                read.put(file, state);
                seen.put(file, state);
            }
        }
    }

    /** Takes the files as they were last seen for those that the pass reads. */
    void accept() {
        read = seen;
    }

    /** Looks at the files again, and returns true if any was written since the last look. */
    boolean look() {
        SortedMap<Path, FileState> before = seen;
        SortedMap<Path, FileState> now = new TreeMap<>();
        for (Path file : Files.isDirectory(top) ? inFolder() : Set.of(top)) {
            now.put(file, FileState.of(file, before.getOrDefault(file, FileState.NONE)));
        }
        seen = now;
        wasFile = now.containsKey(top) && (wasFile || now.get(top).exists());
        return !differing(before, FileState::isUntouchedSince).isEmpty();
    }

    private Set<Path> inFolder() {
        Set<Path> found = new TreeSet<>();
        try {
            Files.walkFileTree(
                    top, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                            return folder.equals(top) || wanted.test(folder)
                                    ? FileVisitResult.CONTINUE
                                    : FileVisitResult.SKIP_SUBTREE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            if (wanted.test(file)
                                    && !OF_EDITORS
                                            .matcher(String.valueOf(file.getFileName()))
                                            .matches()) {
                                found.add(file);
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException vanishedOrLoop) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException vanished) {
            // A build may be replacing the folder; the next look finds what is there then.
        }
        return found;
    }

    /** Returns the files with another content than the pass has found. */
    Set<Path> changed() {
        return differing(read, (now, then) -> now.content().equals(then.content()));
    }

    /** Returns the files that were written since the pass has found them, whatever their content. */
    Set<Path> touched() {
        return differing(read, FileState::isUntouchedSince);
    }

    /** Returns true if a file that had content is missing or empty. */
    boolean hasLostContent() {
        return !differing(read, (now, then) -> !now.isBlank() || then.isBlank()).isEmpty();
    }

    private Set<Path> differing(SortedMap<Path, FileState> before, BiPredicate<FileState, FileState> isSame) {
        Set<Path> files = new TreeSet<>(before.keySet());
        files.addAll(seen.keySet());
        files.removeIf(file ->
                isSame.test(seen.getOrDefault(file, FileState.NONE), before.getOrDefault(file, FileState.NONE)));
        return files;
    }

    /** Returns the files that exist, or the one file that was deleted. */
    Set<Path> files() {
        Set<Path> files = new TreeSet<>(seen.keySet());
        files.removeIf(file -> !wasFile && !seen.get(file).exists());
        return files;
    }
}
