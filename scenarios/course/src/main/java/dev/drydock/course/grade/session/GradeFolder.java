package dev.drydock.course.grade.session;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.submission.ProgramCopy;
import dev.drydock.course.grade.submission.Submission;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.OwnFiles;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.UnreadableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The folder for the results of one submission: its report, its classes, its failing scripts, and the copy of a program that is
 * zipped or renamed. It may be a build tool's folder too, so only {@link OwnFiles} are replaced.
 *
 * @param warnings receives a sentence for the user when files are moved aside
 */
public record GradeFolder(Points points, Path path, Consumer<String> warnings) {
    /** The file with all that a student needs to know. */
    public static final String REPORT = "report.txt";

    private static final int LARGEST_REPORT = 16 << 20;
    private static final String CLASSES = "classes/";
    private static final String PROGRAM = "program/";
    private static final String FAILED = "failed/";
    private static final String PROVIDERS = CLASSES + "META-INF/services/" + ProtocolProvider.class.getName();

    /**
     * Checks all names that are known before a submission is built.
     *
     * @throws InputException if a file of the user has one, or a check reads a file that would be replaced
     */
    public void checkFree(List<Check> checks) {
        // A link that came with a submission must not redirect the results.
        for (Path folder : List.of(path, classes(), path.resolve(FAILED))) {
            if (Files.isSymbolicLink(folder)) {
                throw new InputException(folder + " must be a folder, not a link; remove it");
            }
        }
        List<String> names = new ArrayList<>(List.of(REPORT));
        checks.forEach(check -> names.addAll(scripts(check)));
        if (points.programs().isEmpty()) {
            names.add(PROVIDERS);
        }
        try (PendingFolder pending = pending()) {
            checkFree(pending, names);
        }
        for (Check check : points.checks()) {
            Optional<Path> input = check.file().map(points::beside);
            if (input.isPresent()
                    && names.stream().anyMatch(name -> FileTree.isSame(input.get(), path.resolve(name)))) {
                throw new InputException("the file of a check must not be one that grading replaces, but " + input.get()
                        + " is; copy it out of " + path + ", and name the copy in " + points.file());
            }
        }
    }

    private static void checkFree(PendingFolder pending, Collection<String> names) {
        OwnFiles.refuse(pending.inspect(own -> names.stream()
                .flatMap(name -> own.inTheWay(name).stream())
                .distinct()
                .toList()));
    }

    /** Replaces the report. */
    public void writeReport(String text) {
        try (PendingFolder pending = pending()) {
            pending.write(REPORT, text);
            pending.commit(name -> false);
        }
    }

    Path classes() {
        return path.resolve(CLASSES);
    }

    /** Replaces the classes by copies of those in a folder. */
    void writeClasses(Path compiled) {
        replace(
                CLASSES,
                filesIn(compiled, Integer.MAX_VALUE).stream()
                        .collect(Collectors.toMap(CLASSES::concat, compiled::resolve)),
                Map.of());
    }

    /** Replaces the copy of a program, and returns it. */
    Submission writeProgram(ProgramCopy copy) {
        replace(PROGRAM, ofProgram(copy.files()), ofProgram(copy.texts()));
        return copy.in(path.resolve(PROGRAM));
    }

    private static <T> Map<String, T> ofProgram(Map<String, T> files) {
        return files.keySet().stream().collect(Collectors.toMap(PROGRAM::concat, files::get));
    }

    private void replace(String folder, Map<String, Path> originals, Map<String, String> texts) {
        try (PendingFolder pending = pending()) {
            checkFree(pending, originals.keySet());
            originals.forEach((name, original) -> {
                Path copy = pending.files().file(name);
                try {
                    if (folder.equals(PROGRAM)) {
                        tryName(original, copy);
                    }
                    Files.createDirectories(copy.getParent());
                    Files.copy(original, copy);
                } catch (IOException e) {
                    throw RecordFileException.copying(original.toString(), copy, e);
                }
            });
            texts.forEach(pending::write);
            pending.commit(name -> name.startsWith(folder));
        }
    }

    /** Tells a student's unusable name or unreadable file, which fails without writing a byte, from a full disk. */
    private static void tryName(Path original, Path copy) {
        try {
            Files.newInputStream(original).close();
            Files.createDirectories(copy.getParent());
            Files.delete(Files.createFile(copy));
        } catch (IOException e) {
            throw new InputException(
                    RecordFileException.copying(original.toString(), copy, e).getMessage());
        }
    }

    /** Returns the script that a search has saved in an earlier grading. */
    Optional<Path> savedScript(Check check) {
        return Optional.of(path.resolve(scripts(check).getFirst()))
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Replaces the script of a check, or removes it if the outcome has none. */
    Optional<Path> writeScript(Check check, Outcome outcome) {
        Optional<String> name = Optional.of(FAILED + check.stem() + outcome.ending())
                .filter(any -> !outcome.script().isEmpty());
        if (name.isPresent() || scripts(check).stream().map(path::resolve).anyMatch(Files::exists)) {
            try (PendingFolder pending = pending()) {
                name.ifPresent(file -> pending.write(file, outcome.script()));
                pending.commit(scripts(check)::contains);
            }
        }
        return name.map(path::resolve);
    }

    private static List<String> scripts(Check check) {
        return List.of(FAILED + check.stem() + ".txt", FAILED + check.stem() + ".yaml");
    }

    private PendingFolder pending() {
        return PendingFolder.in(new RunFolder(path), warnings).recognising(this::ofEarlierVersion);
    }

    /** Version 0.4.0 kept no list. Its report shows that it graded here, and its classes have no package. */
    private List<String> ofEarlierVersion(Path folder) {
        if (!isReport(folder.resolve(REPORT))) {
            return List.of();
        }
        return filesIn(folder, 4).stream()
                .filter(name -> name.equals(REPORT)
                        || name.equals(PROVIDERS)
                        || name.matches(CLASSES + "[^/]+\\.class|" + FAILED + "\\d+\\.\\d+[a-z0-9-]*\\.(txt|yaml)")
                        || points.programs().stream().anyMatch(program -> name.equals(PROGRAM + program.file())))
                .toList();
    }

    private boolean isReport(Path file) {
        Pattern headline = Pattern.compile(Pattern.quote(points.title().strip().replaceAll("\\s+", " "))
                + "(, not graded to the end)?: \\S+ of \\S+ points");
        try {
            return Files.isRegularFile(file)
                    && headline.matcher(TextFile.readData(file, LARGEST_REPORT).replaceAll("\\s+", " "))
                            .find();
        } catch (UnreadableFile other) {
            return false;
        }
    }

    private static List<String> filesIn(Path folder, int depth) {
        try {
            return FileTree.find(folder, depth, (file, attributes) -> attributes.isRegularFile()).stream()
                    .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .toList();
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + folder + ": " + e, e);
        }
    }
}
