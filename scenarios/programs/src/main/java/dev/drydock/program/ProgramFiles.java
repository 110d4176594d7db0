package dev.drydock.program;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.Digest;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.run.StoredInputs;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The files of a program when a run begins: its executable, the arguments that name files, and those that are listed. */
public final class ProgramFiles {
    /** These change while a program stays the same. */
    private static final Set<String> SKIPPED = Set.of(".git", "__pycache__", "runs");

    /** By names that do not depend on where the project is. */
    private final SortedMap<String, Path> files = new TreeMap<>();

    private final SortedMap<Path, String> stamps = new TreeMap<>();
    private final String digest;

    /** @throws InputException if the program cannot be started, or a listed file does not exist */
    ProgramFiles(ProgramOptions options) {
        Path folder = options.directory();
        List<String> command = Executable.command(options);
        files.put("", Path.of(command.getFirst()));
        for (String word : command.subList(1, command.size())) {
            in(folder, word).filter(Files::isRegularFile).ifPresent(file -> files.put(word, file));
        }
        for (String name : options.files()) {
            addAll(
                    name,
                    in(folder, name)
                            .filter(Files::exists)
                            .orElseThrow(() -> new InputException("nodes.program.files must list files or folders in "
                                    + folder + ", but there is no " + name)));
        }
        Digest all = new Digest();
        files.forEach((name, file) -> {
            stamps.put(file, stamp(file));
            all.add(name + "\0" + StoredInputs.sha256(file) + "\0");
        });
        digest = all.brief();
    }

    /**
     * Names the files of a program, whether they exist or not, so that they can be watched.
     *
     * @param each gets a file or a folder, and what to take from it if it is a folder
     */
    public static void name(ProgramOptions options, BiConsumer<Path, Predicate<Path>> each) {
        Path folder = options.directory();
        for (String name : options.files()) {
            in(folder, name)
                    .ifPresent(top -> each.accept(top, file -> !SKIPPED.contains(String.valueOf(file.getFileName()))));
        }
        for (String word : options.run().words()) {
            in(folder, word).ifPresent(file -> each.accept(file, any -> false));
        }
    }

    private static Optional<Path> in(Path folder, String name) {
        try {
            return Optional.of(folder.resolve(name));
        } catch (InvalidPathException noFile) {
            return Optional.empty();
        }
    }

    private void addAll(String name, Path top) {
        try {
            Files.walkFileTree(
                    top, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                            boolean skipped = !folder.equals(top)
                                    && SKIPPED.contains(folder.getFileName().toString());
                            return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            if (attributes.isRegularFile()) {
                                files.put(
                                        name + "/"
                                                + top.relativize(file)
                                                        .toString()
                                                        .replace('\\', '/'),
                                        file);
                            }
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new EnvironmentException(
                    "cannot read all of " + top + ", which nodes.program.files lists: " + e.getMessage(), e);
        }
    }

    private static String stamp(Path file) {
        try {
            return Files.size(file) + " " + Files.getLastModifiedTime(file);
        } catch (IOException gone) {
            return "";
        }
    }

    String digest() {
        return digest;
    }

    /**
     * Keeps the results of an edited program from being stored as those of the original.
     *
     * @throws EnvironmentException if a file has changed since it was read
     */
    void requireUnchanged() {
        stamps.forEach((file, stamp) -> {
            if (!stamp.equals(stamp(file))) {
                throw new EnvironmentException(
                        file.normalize() + " has changed since the run began; start the run again."
                                + " If the program writes it, leave it out of nodes.program.files");
            }
        });
    }
}
