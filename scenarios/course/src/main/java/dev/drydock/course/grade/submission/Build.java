package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.files.FileTree;
import dev.drydock.scenario.library.Javac;
import dev.drydock.scenario.library.Tool;
import dev.drydock.scenario.text.UnreadableFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds a submission: Java sources become a folder of classes that {@code --plugin} accepts. */
public final class Build {
    private static final int MOST_LINES = 60;
    private static final int ROOM = 1 << 20;

    private final Points points;
    private final Submission submission;

    private Build(Points points, Submission submission) {
        this.points = points;
        this.submission = submission;
    }

    /**
     * Builds it. If that fails, the reason has the compiler's own words.
     *
     * @param classes a new or empty folder; not used for a program
     * @throws EnvironmentException if there is no compiler, or the classes cannot be written
     */
    public static Outcome run(Points points, Submission submission, Path classes) {
        Build build = new Build(points, submission);
        try {
            return submission.program().isPresent()
                    ? build.program(submission.program().get())
                    : build.sources(classes);
        } catch (IOException e) {
            throw new EnvironmentException("cannot build the submission in " + classes + ": " + e, e);
        }
    }

    private Outcome program(Points.Program program) {
        if (program.build().isEmpty()) {
            return outcome(new Tool.Result(0, ""));
        }
        try {
            return outcome(Tool.run(program.build(), submission.folder()));
        } catch (IOException missing) {
            return Outcome.failed(names() + " needs the program "
                    + program.build().getFirst() + ", which cannot be started on this machine; install it.");
        }
    }

    private Outcome sources(Path classes) throws IOException {
        Files.createDirectories(classes);
        Path staged = Files.createTempDirectory("drydock-sources");
        try {
            return compile(staged, classes);
        } finally {
            FileTree.remove(staged);
        }
    }

    /** Helpers are only on the source path, so one that nothing uses, such as a test, need not compile. */
    private Outcome compile(Path staged, Path classes) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-d", classes.toString(), "-sourcepath", staged.toString()));
        arguments.addAll(List.of("-cp", StudentClasses.forCompiler(), "--release", "25", "-encoding", "UTF-8"));
        arguments.addAll(List.of("-g", "-proc:none", "-nowarn", "-Xmaxerrs", "10"));
        String packageName = InterimPackage.of(submission);
        Path sources = Files.createDirectories(staged.resolve(packageName));
        for (Map.Entry<String, StudentFile> source : submission.files().entrySet()) {
            try {
                source.getValue().read();
            } catch (UnreadableFile unreadable) {
                return Outcome.failed(source.getValue().shown() + ": " + unreadable.getMessage() + ".");
            }
            arguments.add(sources.resolve(source.getKey()).toString());
        }
        for (Map.Entry<String, String> source :
                submission.javaTexts(packageName).entrySet()) {
            Files.writeString(sources.resolve(source.getKey()), source.getValue());
        }
        List<String> listed = new ArrayList<>();
        for (String provider : points.providers()) {
            listed.add(StudentClasses.isOurs(provider) ? subclass(provider, staged, arguments) : provider);
        }
        Tool.Result result = Javac.run(arguments, staged);
        String text = result.text();
        for (Map.Entry<String, StudentFile> source : submission.all().entrySet()) {
            text = text.replace(
                    sources.resolve(source.getKey()).toString(),
                    source.getValue().shown());
        }
        if (result.status() == 0) {
            InterimPackage.removeFromClasses(classes);
            Path services = Files.createDirectories(classes.resolve("META-INF/services"));
            Files.write(services.resolve(ProtocolProvider.class.getName()), listed);
        }
        return outcome(
                new Tool.Result(result.status(), InterimPackage.removeFrom(text.replace(staged + File.separator, ""))));
    }

    /** A provider in Drydock's jars cannot see the student's classes, but the class loader of its subclass can. */
    private static String subclass(String provider, Path staged, List<String> files) throws IOException {
        String name = "Graded" + provider.substring(provider.lastIndexOf('.') + 1);
        Path file = staged.resolve(name + ".java");
        Files.writeString(file, "public final class " + name + " extends " + provider + " {}\n");
        files.add(file.toString());
        return name;
    }

    private String names() {
        return submission.files().values().stream().map(StudentFile::shown).collect(Collectors.joining(", "));
    }

    /** Compilers report a full disk like any other error, and that must not cost a student points. */
    private void requireRoom() {
        try {
            Path probe = Files.createTempFile("drydock-room", "");
            try {
                Files.write(probe, new byte[ROOM]);
            } finally {
                Files.delete(probe);
            }
            if (submission.program().isPresent()
                    && Files.isWritable(submission.folder())
                    && Files.getFileStore(submission.folder()).getUsableSpace() < ROOM) {
                throw new IOException("the disk of " + submission.folder() + " is full");
            }
        } catch (IOException e) {
            throw new EnvironmentException(
                    "a build needs 1 MiB of free disk space (" + e.getMessage() + "); free some, and grade again", e);
        }
    }

    private Outcome outcome(Tool.Result result) {
        if (result.status() == 0) {
            return Outcome.passed(names());
        }
        requireRoom();
        Stream<String> quoted = result.text().lines().limit(MOST_LINES).map(line -> " " + line);
        return Outcome.failed(Stream.concat(Stream.of("The submission does not compile."), quoted)
                .collect(Collectors.joining("\n")));
    }
}
