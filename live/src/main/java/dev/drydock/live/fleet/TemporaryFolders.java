package dev.drydock.live.fleet;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Folders of runs among this machine's temporary files. Each folder's name contains the run and its owner, so that
 * folders left by a killed program can be found and removed.
 */
public final class TemporaryFolders {
    private static final Pattern NAME = Pattern.compile("drydock-(.+)-(\\d{1,18}@.+)-(\\d{1,18})-(\\d{1,18})-\\d+");
    private static final long PATIENCE_SECONDS = 10;

    private final Path parent;

    /**
     * @param parent the folder that contains them
     */
    TemporaryFolders(Path parent) {
        this.parent = parent;
    }

    /** Returns the folders in Java's directory for temporary files. */
    public static TemporaryFolders ofSystem() {
        return new TemporaryFolders(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** A folder with its run and owner. */
    private record Found(Path path, String run, RunOwner owner) {}

    /** Creates a folder that belongs to this process and that only the user can read. */
    public Path create(String run) {
        RunOwner owner = RunOwner.self();
        try {
            return Files.createTempDirectory(
                    parent,
                    "drydock-%s-%s-%d-%d-".formatted(run, owner.process(), owner.startedMillis(), owner.startedTicks()),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException | UnsupportedOperationException e) {
            throw new FleetException("cannot create a folder in " + parent + ": " + e.getMessage(), e);
        }
    }

    /** Returns every run with a folder that this user may remove. */
    public List<ExistingRun> all() {
        return found().stream()
                .map(each -> new ExistingRun(
                        each.run(),
                        each.owner().mayBeRunning(),
                        each.owner().process(),
                        List.of("folder " + each.path())))
                .toList();
    }

    /** Removes the folders of a run, and kills the processes that work in them, even if the run is in use. */
    public void remove(String run) {
        found().stream().filter(each -> each.run().equals(run)).forEach(each -> remove(each.path()));
    }

    /**
     * Removes folders whose owners have ended.
     *
     * @param notes receives a message for each
     */
    public void removeLeftovers(Consumer<String> notes) {
        for (Found each : found()) {
            if (!each.owner().mayBeRunning()) {
                remove(each.path());
                notes.accept("removed folder " + each.path() + ", left by run " + each.run());
            }
        }
    }

    /**
     * Removes a folder, and kills the programs that were started to work in it: one that is paused, or whose
     * parent was killed, does not end by itself.
     */
    public static void remove(Path folder) {
        try {
            // All are found before the first is killed: a worker can only be recognised by its parent.
            List<ProcessHandle> working = ProcessHandle.allProcesses()
                    .filter(process -> !process.equals(ProcessHandle.current()) && worksIn(process, folder))
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .filter(process -> !process.equals(ProcessHandle.current()))
                    .toList();
            CompletableFuture.allOf(working.stream()
                            .filter(ProcessHandle::destroyForcibly)
                            .map(ProcessHandle::onExit)
                            .toArray(CompletableFuture[]::new))
                    .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .join();
            FileTree.remove(folder);
        } catch (IOException | RuntimeException e) {
            if (Files.notExists(folder)) {
                return;
            }
            throw new FleetException("cannot remove folder " + folder + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns true if the command line of a Java program names a file in the folder, or if any program was started
     * through a link in it, as those of real systems are. nginx puts a title before its command line.
     */
    private static boolean worksIn(ProcessHandle process, Path folder) {
        String program = process.info().command().orElse("");
        boolean isJava = program.endsWith("/java") || program.endsWith("/jlink");
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"), StandardCharsets.ISO_8859_1);
            return isJava
                    ? line.contains(folder.toString())
                    : line.matches("(?s)([\\w-]+: master process )?" + Pattern.quote(folder + "/") + ".*");
        } catch (IOException e) {
            return isJava && process.info().commandLine().orElse("").contains(folder.toString());
        }
    }

    private List<Found> found() {
        try (Stream<Path> all = Files.list(parent)) {
            return all.flatMap(path -> found(path).stream())
                    .filter(each -> Files.isDirectory(each.path()) && Files.isWritable(each.path()))
                    .sorted(Comparator.comparing(Found::path))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new FleetException("cannot read folder " + parent + ": " + e.getMessage(), e);
        }
    }

    private static Optional<Found> found(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        return name.matches()
                ? Optional.of(new Found(
                        path,
                        name.group(1),
                        new RunOwner(name.group(2), Long.parseLong(name.group(3)), Long.parseLong(name.group(4)))))
                : Optional.empty();
    }
}
