package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** All that one student has handed in, before it is unpacked. */
public final class HandIn {
    private final String name;
    private final Author author;
    private final List<Upload> uploads;

    HandIn(String name, Author author, List<Upload> uploads) {
        this.name = name;
        this.author = author;
        this.uploads = List.copyOf(uploads);
    }

    /** Returns a student's folder, or single file. */
    public static HandIn of(String name, Path root) {
        Upload upload = Upload.of(root);
        return new HandIn(name, Author.named(name), List.of(Files.isDirectory(root) ? upload.named("") : upload));
    }

    /** Returns the name of its row, and of the folder of its results. */
    public String name() {
        return name;
    }

    public Author author() {
        return author;
    }

    /** Returns true unless all its files are in folders of their own. */
    boolean hasLooseFiles() {
        return uploads.stream().anyMatch(upload -> !upload.name().isEmpty());
    }

    /**
     * Unpacks it, and chooses the files to grade.
     *
     * @param results the folder that grading writes to, which is not searched
     * @throws InputException if a file is missing, or several could be meant; the message is for the student
     */
    public Selection open(Points points, Scratch scratch, Path results) {
        return new Selection(points, new Contents(uploads, scratch, results));
    }
}
