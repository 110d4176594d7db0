package dev.drydock.course.grade.submission;

import dev.drydock.jvm.rewrite.ClassTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds a student's classes while they are compiled. A lab looks for them in the default package, but Java cannot import from
 * that. Nothing else has this name, so it can be deleted wherever it appears.
 */
final class InterimPackage {
    private static final String NAME = "drydock_interim_package";
    private static final Pattern MENTION = Pattern.compile("package " + NAME + ";|" + NAME + "[./]");

    private InterimPackage() {}

    /** Returns the package to compile in; empty if the student uses none. */
    static String of(Submission submission) {
        boolean hasNone = submission.all().values().stream()
                .flatMap(file -> file.text().stream())
                .allMatch(text -> new JavaSource(text).packageName().isEmpty());
        return hasNone ? "" : NAME;
    }

    static String removeFrom(String text) {
        return MENTION.matcher(text).replaceAll("");
    }

    /** Moves its classes, if there are any, into the default package. */
    static void removeFromClasses(Path classes) throws IOException {
        Path folder = classes.resolve(NAME);
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.write(
                            classes.resolve(file.getFileName()),
                            ClassTexts.edited(Files.readAllBytes(file), InterimPackage::removeFrom));
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }
}
