package dev.drydock.course.grade.submission;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/** All files of one student, with those in zips. */
final class Contents {
    private static final int DEEPEST = 12;
    private static final int MOST_NESTED_ZIPS = 2;
    private static final int MOST_LISTED = 20_000;

    private final Scratch scratch;
    private final Path results;
    private final List<StudentFile> files = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();

    /** @param results the folder that grading writes to, which may have copies of earlier files */
    Contents(List<Upload> uploads, Scratch scratch, Path results) {
        this.scratch = scratch;
        this.results = results;
        addAll(uploads, 0);
    }

    List<StudentFile> files() {
        return files;
    }

    /** Returns the names of what could not be read or unpacked, each with the reason. */
    List<String> unread() {
        return unread;
    }

    /** Takes the newest and least nested first, in case a limit is reached. */
    private void addAll(List<Upload> uploads, int zips) {
        Queue<Upload> waiting = new PriorityQueue<>(Comparator.comparingInt(Upload::age)
                .thenComparing(upload -> FileNames.isZip(upload.name()))
                .thenComparingInt(upload -> FileNames.depth(upload.name()))
                .thenComparing(Upload::name));
        waiting.addAll(uploads);
        for (int seen = 0; seen < MOST_LISTED && !waiting.isEmpty(); seen++) {
            Upload upload = waiting.remove();
            try {
                if (isWanted(upload.name())) {
                    waiting.addAll(add(upload, zips));
                }
            } catch (IOException | IllegalArgumentException problem) {
                unread.add(upload.name() + " ("
                        + (problem instanceof InputException
                                ? problem.getMessage()
                                : "it cannot be read: " + problem.getMessage())
                        + ")");
            }
        }
    }

    private static boolean isWanted(String name) {
        if (FileNames.leadsOutside(name)) {
            throw new InputException("a path must stay in its folder, but " + name + " does not");
        }
        return !FileNames.isSkipped(name) && FileNames.depth(name) <= DEEPEST;
    }

    /** Adds a file or all in a zip, or returns the entries of a folder. */
    private List<Upload> add(Upload upload, int zips) throws IOException {
        StudentFile file = new StudentFile(upload.name(), upload.content().on(scratch), upload.age());
        if (file.name().isEmpty()) {
            return !upload.name().isEmpty() && FileTree.isSame(results, file.path())
                    ? List.of()
                    : entries(file.path()).stream()
                            .map(entry -> new Upload(upload.name() + entry.name(), upload.age(), entry.content()))
                            .toList();
        } else if (FileNames.isZip(file.name()) && file.isOrdinary()) {
            addZip(file, zips + 1);
        } else if (FileNames.isArchive(file.name()) && file.isOrdinary()) {
            throw new InputException("only zips are opened; unpack it first");
        } else {
            files.add(file);
        }
        return List.of();
    }

    /** A zip counts whole or not at all, because half of it could have only an old copy. */
    private void addZip(StudentFile file, int zips) throws IOException {
        if (zips > MOST_NESTED_ZIPS) {
            throw new InputException("zips must be nested at most " + MOST_NESTED_ZIPS + " deep");
        }
        List<Upload> unpacked = new ArrayList<>();
        try (Zip zip = new Zip(file.path())) {
            for (Upload entry : zip.files()) {
                if (isWanted(entry.name())) {
                    Path path = entry.content().on(scratch);
                    unpacked.add(
                            new Upload(file.shown() + "/" + FileNames.clean(entry.name()), file.age(), any -> path));
                }
            }
        }
        addAll(unpacked, zips);
    }

    private static List<Upload> entries(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(Upload::of).toList();
        }
    }
}
