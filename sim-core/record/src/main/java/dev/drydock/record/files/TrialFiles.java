package dev.drydock.record.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a run's folder that hold trials: {@value RunFolder#STORED_TRIALS} for a complete run, a file in {@value
 * #UNFINISHED} for each process that has not completed its run, and a file in {@value #SHARDS} for each complete shard.
 * Only one process ever writes a file, so runs and shards can share a folder without locks.
 */
public record TrialFiles(RunFolder folder) {
    public static final String UNFINISHED = "unfinished";
    public static final String SHARDS = "shards";

    private static final String ENDING = ".bin";
    private static final String ATTEMPT = "-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\.bin";
    private static final Pattern SHARD = Pattern.compile("\\d+-of-\\d+\\.bin");

    /** Returns all of them that exist. */
    public List<Path> all() {
        return Stream.of(complete(), shards(), unfinished(".+"))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the file of the complete run, if it exists. */
    public List<Path> complete() {
        return Stream.of(folder.file(RunFolder.STORED_TRIALS))
                .filter(Files::isRegularFile)
                .toList();
    }

    /** Returns the file of a shard, which may not exist. */
    public Path shard(int number, int count) {
        return folder.file(SHARDS).resolve(number + "-of-" + count + ENDING);
    }

    /** Returns the files of shards, which people may also have collected in the folder itself. */
    public List<Path> shards() {
        return Stream.of(folder.file(SHARDS), folder.path())
                .flatMap(each -> list(each, SHARD).stream())
                .toList();
    }

    /**
     * Returns the files of processes that have not completed their run.
     *
     * @param attempt a regular expression for the names that they gave to {@link #next}
     */
    public List<Path> unfinished(String attempt) {
        return list(folder.file(UNFINISHED), Pattern.compile(attempt + ATTEMPT));
    }

    /** Returns the folder of the run that one of these files belongs to. */
    public static Path folderOf(Path file) {
        Path parent = file.getParent();
        boolean isBelow = parent.getParent() != null && (parent.endsWith(UNFINISHED) || parent.endsWith(SHARDS));
        return isBelow ? parent.getParent() : parent;
    }

    /** Returns a new name for the file of a process. */
    Path next(String attempt) {
        return folder.file(UNFINISHED).resolve(attempt + "-" + UUID.randomUUID() + ENDING);
    }

    /** Gives a complete file a second name among the unfinished ones, and returns that; empty if the file is gone. */
    public Optional<Path> spare(Path file, String attempt) {
        Path kept = next(attempt);
        try {
            Files.createDirectories(kept.getParent());
            try {
                return Optional.of(Files.createLink(kept, file));
            } catch (IOException | UnsupportedOperationException noLinks) {
                return Optional.of(Files.copy(file, kept));
            }
        } catch (NoSuchFileException replaced) {
            return Optional.empty();
        } catch (IOException problem) {
            throw RecordFileException.writing(kept, problem);
        }
    }

    /**
     * Returns the files of the user that keep a run from storing its trials.
     *
     * @param shard the file of the shard to be written; empty for a whole run
     */
    public List<Path> inTheWay(Optional<Path> shard) {
        Stream<Path> folders = Stream.concat(Stream.of(folder.file(UNFINISHED)), shard.map(Path::getParent).stream());
        // Other runs may create and remove the folders meanwhile.
        return Stream.concat(
                        folders.filter(each ->
                                Files.isRegularFile(each) || (Files.isSymbolicLink(each) && !Files.isDirectory(each))),
                        shard.filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isOwn(file)).stream())
                .toList();
    }

    private static boolean isOwn(Path file) {
        return !Files.isSymbolicLink(file) && TrialFrame.begins(file);
    }

    /** Deletes files of trials, but nothing else that has such a name. */
    public static void delete(List<Path> files) {
        for (Path file : files) {
            try {
                if (isOwn(file)) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException problem) {
                throw RecordFileException.writing(file, problem);
            }
        }
    }

    private static List<Path> list(Path folder, Pattern name) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(
                            file -> name.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException removed) {
            return List.of();
        } catch (IOException problem) {
            throw RecordFileException.reading(folder, problem);
        }
    }
}
