package dev.drydock.cli.grade;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.FullOption;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.cli.watch.Pass;
import dev.drydock.cli.watch.WatchOption;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Review;
import dev.drydock.course.grade.results.Autograder;
import dev.drydock.course.grade.results.Feedback;
import dev.drydock.course.grade.results.GradeChange;
import dev.drydock.course.grade.results.GradeJson;
import dev.drydock.course.grade.results.GradeTable;
import dev.drydock.course.grade.results.GradeText;
import dev.drydock.course.grade.results.GradescopeResults;
import dev.drydock.course.grade.session.ChildExaminer;
import dev.drydock.course.grade.session.GradeFolder;
import dev.drydock.course.grade.submission.HandIn;
import dev.drydock.course.grade.submission.Roster;
import dev.drydock.course.grade.submission.Submission;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives points to the code of one student, or of each in a folder. */
@Command(
        name = "grade",
        header = "Grade a student's code and explain every deduction.",
        description = {
            "",
            "Builds the submission and runs the checks in a rubric. Each check has a step limit"
                    + " rather than a time limit, so every run gives the same score. For each failed check,"
                    + " the output shows which rule was violated. The output also includes a short script that"
                    + " reproduces the failure and a command to replay the script.",
            "",
            "The submitted code runs in a separate JVM. If the code hangs, runs out of memory or"
                    + " calls System.exit, only the current check fails. The code is not sandboxed and runs"
                    + " with your permissions. Use a container to protect against malicious submissions."
        },
        exitCodeList = {
            "0:full score on all required parts",
            "1:points were deducted, or the submission does not build",
            "3:there is no Java compiler, or the results cannot be written",
            "130:stopped by Ctrl-C (143 for SIGTERM); finished checks are kept"
        },
        footer = {
            "  # create the Raft lab and grade it",
            "  drydock new lab raft",
            "  drydock grade raft",
            "  # grade again after each save",
            "  drydock grade raft --watch",
            "  # show the full output of one check",
            "  drydock grade raft --only 1.2",
            "  # grade a whole class with your own rubric and seed",
            "  drydock grade class --each --points raft/points.yaml --seed 582037164410",
            "  # build a Gradescope autograder",
            "  drydock grade raft --autograder autograder.zip --seed 582037164410"
        })
public final class GradeCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FOLDER",
            description = "Folder containing the student's submission. With --each, specify a folder or zip file"
                    + " that contains all submissions. Default: the current folder.")
    private Path folder = Path.of(".");

    @Option(
            names = "--points",
            paramLabel = "FILE",
            description = "Rubric file. Default: points.yaml in the submission folder.")
    private Path pointsFile;

    @Option(
            names = "--only",
            paramLabel = "CHECK",
            description = "Run only the specified part (such as 2) or check (such as 2.3); may be repeated. Any"
                    + " prerequisite checks are also run.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for random schedules and trials. Instructors can use a secret seed for grading.")
    private Long seed;

    @Option(
            names = "--each",
            description = "Grade a whole class. Accepts a Canvas, Moodle or Blackboard export. You can also"
                    + " provide one folder, zip file or source file per student. Requires --points.")
    private boolean each;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder for compiled classes, failing scripts and reports. Default:"
                    + " FOLDER/build. With --each, the default is a folder named 'graded'.")
    private Path out;

    @Option(
            names = ProgramProvider.CONSENT,
            description = "Allow students' programs to be built and run with your permissions.")
    private boolean allowsPrograms;

    @Option(names = "--json", description = "Print the scores as JSON.")
    private boolean json;

    @Option(names = "--csv", paramLabel = "FILE", description = "Also write the scores as CSV, one row per student.")
    private Path csv;

    @Mixin
    private JunitOption junit;

    @Option(
            names = "--gradescope",
            paramLabel = "FILE",
            description = "Also write a single student's score in Gradescope's results.json format.")
    private Path gradescope;

    @Option(
            names = "--autograder",
            paramLabel = "ZIP",
            description = "Package the rubric as a Gradescope autograder (a zip file), without grading anything.")
    private Path autograder;

    @Option(names = "--quiet", description = "Do not show progress.")
    private boolean quiet;

    @Mixin
    private WatchOption watch;

    @Spec
    private CommandSpec spec;

    private final GradeChange changes = new GradeChange();
    private Optional<OutputFile> csvFile = Optional.empty();
    private Optional<OutputFile> gradescopeFile = Optional.empty();

    @Override
    public Integer call() {
        checkOptions();
        watch.refuse("which grades nothing", "--autograder");
        Path file = pointsFile();
        if (!watch.isGiven()) {
            return grade(Review.read(file), Optional.empty());
        }
        return watch.repeat(pass -> grade(readWatched(file, pass), Optional.of(pass)));
    }

    /** Reads the rubric, and watches it, the files of its checks, and the sources. */
    private Points readWatched(Path file, Pass pass) {
        pass.reads(file);
        Points points = Review.read(file, named -> pass.reads(named, any -> false));
        Path results = results().toAbsolutePath().normalize();
        pass.reads(folder, entry -> !entry.normalize().equals(results) && Submission.mayBeSource(points, entry));
        pass.edited(source -> Submission.mayBeWhole(points, source.toString()));
        if (!points.programs().isEmpty()) {
            // A build that generates a source would otherwise cancel itself every time.
            pass.hasRead();
        }
        return points;
    }

    private Path results() {
        return out != null
                ? out
                : each ? Path.of("graded") : folder.resolve("build").normalize();
    }

    /** @param pass empty without {@code --watch} */
    private int grade(Points points, Optional<Pass> pass) {
        if (!points.programs().isEmpty() && !allowsPrograms) {
            throw new InputException(points.file() + " builds and starts the programs that students hand in, with"
                    + " your permissions; to allow that, add " + ProgramProvider.CONSENT);
        } else if (autograder != null) {
            OutputFile.of(OutputKind.AUTOGRADER, autograder, spec.commandLine())
                    .write(Autograder.of(points, Optional.ofNullable(seed), allowsPrograms));
            print(Console.wrapped(
                    "Wrote " + autograder + ". Upload it to Gradescope as the autograder of a programming assignment.",
                    ""));
            return Exit.OK;
        }
        List<Check> chosen = only.isEmpty() ? points.checks() : points.named(only);
        List<Check> checks = points.withNeeds(chosen);
        junit.check();
        csvFile = output(OutputKind.GRADE_TABLE, csv);
        gradescopeFile = output(OutputKind.GRADESCOPE, gradescope);
        Grading grading = new Grading(
                points,
                chosen,
                Optional.ofNullable(seed),
                !each && gradescope == null,
                job -> new ChildExaminer(job, GradeWorker.command(allowsPrograms)),
                Optional.of(spec.commandLine().getErr()).filter(any -> !quiet));
        return Pass.interruptible(pass, spec, "Stopped before grading began.", interruption -> {
            interruption.stopping(Interruption.WRITING, grading::stop);
            Function<TextStyle, String> text =
                    each ? all(grading, points, checks) : one(grading, points, checks, chosen);
            pass.ifPresent(Pass::answers);
            String change = pass.isEmpty()
                    ? ""
                    : changes.next(grading.grades(), each).stream()
                            .map(line -> Console.wrapped(Visible.of(line), "    "))
                            .collect(Collectors.joining());
            boolean passed = !grading.isStopped() && grading.grades().stream().allMatch(Grade::isFull);
            print(
                    json
                            ? JsonTree.text(GradeJson.of(points.title(), passed, grading.grades())) + "\n"
                            : text.apply(Console.style(spec.commandLine(), change)));
            Console.notes(spec.commandLine(), change);
            return passed ? Exit.OK : Exit.FAILED;
        });
    }

    private Optional<OutputFile> output(OutputKind kind, Path given) {
        return Optional.ofNullable(given)
                .map(file -> OutputFile.of(kind, file, spec.commandLine()).prepared());
    }

    private void checkOptions() {
        if (!Files.isDirectory(folder) && !(each && Files.isRegularFile(folder))) {
            throw new InputException(
                    Files.exists(folder)
                            ? "FOLDER must be the folder that holds the student's files, not the file " + folder
                                    + "; for the zip of a class, add --each"
                            : "there is no folder " + (each ? "or zip " : "") + folder);
        } else if (each && pointsFile == null) {
            throw new InputException("--each needs --points with your own rubric, because a student can change a copy");
        } else if (each && gradescope != null) {
            throw new InputException("--gradescope writes the points of one student; with --each, use --csv");
        } else if (gradescope != null && !gradescope.toString().endsWith(".json")) {
            throw new InputException("--gradescope must name a file that ends in .json, not " + gradescope);
        } else if (autograder != null && !autograder.toString().endsWith(".zip")) {
            throw new InputException("--autograder must name a file that ends in .zip, not " + autograder);
        }
        for (String other : List.of("--each", "--only", "--out", "--json", "--csv", "--junit", "--gradescope")) {
            if (autograder != null && spec.commandLine().getParseResult().hasMatchedOption(other)) {
                throw new InputException("--autograder grades nothing, so leave out " + other);
            }
        }
    }

    private Path pointsFile() {
        Path own = folder.resolve(Points.FILE).normalize();
        if (pointsFile == null && !Files.exists(own)) {
            throw new InputException("there is no " + Points.FILE + " in "
                    + (folder.toString().equals(".") ? "this folder" : folder)
                    + ". Give a lab folder (drydock new lab raft creates one), or add --points FILE");
        }
        return pointsFile == null ? own : Files.isDirectory(pointsFile) ? pointsFile.resolve(Points.FILE) : pointsFile;
    }

    /** Grades one submission. Its text is made later, because it depends on the rows that are left on the screen. */
    private Function<TextStyle, String> one(Grading grading, Points points, List<Check> checks, List<Check> chosen) {
        GradeFolder build = folderAt(results(), points);
        build.checkFree(checks);
        String name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        grading.grade(HandIn.of(name, folder), build, "", gradescope != null, soFar -> {
            csvFile.ifPresent(file -> file.write(new GradeTable(points, checks, List.of(soFar)).rows()));
            writeTests(points, grading);
            gradescopeFile.ifPresent(file -> file.write(JsonTree.text(GradescopeResults.of(soFar)) + "\n"));
        });
        return style -> text(grading.grades().getFirst(), chosen, style);
    }

    private String text(Grade grade, List<Check> chosen, TextStyle style) {
        if (only.isEmpty() && !FullOption.isGiven(spec.commandLine())) {
            return new GradeText(new Feedback(grade, style, false)).brief(again());
        }
        GradeText text = new GradeText(new Feedback(grade, Console.style(), false));
        return chosen.size() == 1 ? text.withDetails(chosen.getFirst()) : text.full();
    }

    /** Returns the command that grades the same submission in the same way. */
    private String again() {
        List<String> words = new ArrayList<>(List.of("drydock", "grade"));
        if (!folder.toString().equals(".")) {
            words.add(folder.toString());
        }
        Optional.ofNullable(pointsFile).ifPresent(file -> words.addAll(List.of("--points", file.toString())));
        Optional.ofNullable(seed).ifPresent(number -> words.addAll(List.of("--seed", number.toString())));
        Optional.ofNullable(out).ifPresent(file -> words.addAll(List.of("--out", file.toString())));
        if (allowsPrograms) {
            words.add(ProgramProvider.CONSENT);
        }
        return String.join(" ", words.stream().map(CommandLineText::quoted).toList());
    }

    private Function<TextStyle, String> all(Grading grading, Points points, List<Check> checks) {
        try (Roster roster = new Roster(folder, points, results())) {
            return all(roster, grading, points, checks);
        }
    }

    private Function<TextStyle, String> all(Roster roster, Grading grading, Points points, List<Check> checks) {
        Path results = results();
        for (HandIn submission : roster.submissions()) {
            folderAt(results.resolve(submission.name()), points).checkFree(checks);
        }
        roster.warnings().forEach(warning -> Console.warn(spec.commandLine(), Visible.of(warning)));
        ClassTable table = new ClassTable(points, checks, grading, csvFile);
        Optional<OutputFile> kept = table.fill(roster.submissions(), (submission, number) -> {
            String name = submission.name();
            String place = number + " of " + roster.submissions().size() + ", " + name;
            if (!quiet && !Console.showsProgress()) {
                Console.note(spec.commandLine(), "Grading " + Visible.of(place));
            }
            grading.grade(submission, folderAt(results.resolve(name), points), place + ": ", true, grade -> {});
            writeTests(points, grading);
        });
        kept.ifPresent(file -> Console.warn(
                spec.commandLine(), "grading was stopped, so " + file.path() + " still has the earlier table"));
        List<String> notes = new ArrayList<>();
        if (!roster.leftOut().isEmpty()) {
            notes.add("Left out: " + String.join(", ", roster.leftOut()) + ".");
        }
        if (json) {
            notes.forEach(note -> Console.note(spec.commandLine(), Visible.of(note)));
        }
        String reports = "Reports: " + results.resolve("NAME").resolve(GradeFolder.REPORT);
        return style -> table.soFar().text(style, notes, reports);
    }

    private GradeFolder folderAt(Path path, Points points) {
        return new GradeFolder(points, path, sentence -> Console.warn(spec.commandLine(), sentence));
    }

    private void writeTests(Points points, Grading grading) {
        junit.write(() -> GradeTests.of(points.title(), grading.grades(), each));
    }

    private void print(String text) {
        PrintWriter writer = spec.commandLine().getOut();
        writer.print(text);
        writer.flush();
    }
}
