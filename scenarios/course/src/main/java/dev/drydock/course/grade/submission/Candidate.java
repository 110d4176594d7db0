package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A student's file that may be the one that the rubric asks for.
 *
 * @param wanted the name in the rubric
 * @param text empty if it cannot be read
 */
record Candidate(StudentFile file, String wanted, Fit fit, String text, boolean isSkeleton) {
    /** Has the skeleton of a program. Those in Java are known by their empty methods. */
    private static final String PROGRAM_LAB = "/dev/drydock/course/labs/broadcast/";

    /** How a file was recognised, the surest first. */
    enum Fit {
        NAME,
        PART_OF_NAME,
        CONTENT
    }

    /** @param isAlone true if the student has handed in nothing else */
    static Optional<Candidate> of(Points points, String wanted, StudentFile file, boolean isAlone) {
        String name = FileNames.original(file.name());
        boolean isNamed = name.equalsIgnoreCase(wanted) || file.name().equals(wanted);
        if (!isNamed && !FileNames.extension(name).equals(FileNames.extension(wanted))) {
            return Optional.empty();
        }
        Optional<String> read = file.text();
        String text = read.orElse("");
        String stem = FileNames.stem(wanted);
        boolean hasPart = FileNames.stem(name).matches("(?i)(.*[-_ .])?" + Pattern.quote(stem) + "([-_ (].*)?");
        boolean isSkeleton = read.filter(String::isBlank).isPresent();
        boolean fits;
        if (points.programs().isEmpty()) {
            JavaSource source = new JavaSource(text);
            fits = hasPart
                    || source.declares(stem)
                    || (points.sources().size() == 1 && (isAlone || source.extendsOurs()));
            isSkeleton |= source.isSkeleton();
        } else {
            // Every node answers init, by itself or through Maelstrom's library for Go.
            fits = isAlone || text.contains("init_ok") || text.contains("maelstrom.NewNode");
            isSkeleton |= isHandedOut(wanted, text);
        }
        Fit fit = isNamed ? Fit.NAME : hasPart ? Fit.PART_OF_NAME : Fit.CONTENT;
        return isNamed || fits ? Optional.of(new Candidate(file, wanted, fit, text, isSkeleton)) : Optional.empty();
    }

    private static boolean isHandedOut(String name, String text) {
        try (InputStream in = Candidate.class.getResourceAsStream(PROGRAM_LAB + name)) {
            return in != null
                    && dense(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                            .equals(dense(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String dense(String text) {
        return text.replaceAll("\\s+", "");
    }

    /**
     * Returns the one that the student most likely means. Points never decide, or several tries would earn more than one.
     *
     * @param names the alternatives in the rubric, in its order
     * @throws InputException if two different files are equally likely, or the best is no ordinary file
     */
    static Candidate best(List<Candidate> all, List<String> names) {
        Comparator<Candidate> order = Comparator.comparing(Candidate::isSkeleton)
                .thenComparingInt(each -> each.file.age())
                .thenComparing(Candidate::fit)
                .thenComparingLong(each -> FileNames.backupWords(each.file.shown()))
                .thenComparing(each -> each.file.shown().matches("(?i).*\\.zip/.*"))
                .thenComparingInt(each -> names.indexOf(each.wanted))
                .thenComparing(each -> !each.file.name().equals(each.wanted))
                .thenComparingInt(each -> FileNames.depth(each.file.shown()))
                .thenComparingInt(each -> -FileNames.copy(each.file.name()));
        Candidate best = Collections.min(all, order);
        for (Candidate other : all) {
            if (order.compare(best, other) == 0 && !best.text.equals(other.text)) {
                throw new InputException("A submission must have each file once, but this one has " + best.file.shown()
                        + " and " + other.file.shown() + ".");
            }
        }
        if (!best.file.isOrdinary()) {
            throw new InputException(best.file.shown() + " must be an ordinary file, not a link or a special file.");
        }
        return best;
    }

    /** Returns true if it refers to another file beside it, as a script does to the program that it starts. */
    boolean uses(Candidate other) {
        String name = FileNames.original(other.file.name());
        return other.file.folder().equals(file.folder())
                && !name.equalsIgnoreCase(wanted)
                && !name.equals(FileNames.original(file.name()))
                && JavaSource.mentions(text, other.fit == Fit.NAME ? name : FileNames.stem(name));
    }

    /** Returns its name, and why another was graded. */
    String ignoredFor(Candidate graded) {
        if (isSkeleton) {
            return file.shown() + " (skeleton)";
        } else if (file.age() > graded.file.age()) {
            return file.shown() + " (older)";
        }
        return file.shown()
                + (dense(text).equals(dense(graded.text))
                        ? " (the same code)"
                        : " (different code; check which is meant)");
    }
}
