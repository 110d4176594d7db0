package dev.drydock.cli.play.homework;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.play.homework.HomeworkReport.Graded;
import dev.drydock.cli.play.homework.RegressionReport.Checked;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.player.homework.ChapterCheck;
import dev.drydock.player.homework.Grade;
import dev.drydock.player.homework.Homework;
import dev.drydock.player.homework.RegressionCheck;
import dev.drydock.player.story.Regression;
import dev.drydock.protocol.InputException;
import dev.drydock.report.json.JsonTree;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.UnreadableFile;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The option {@code --check} with its outputs. */
public final class CheckOptions {
    private static final int LARGEST_SCRIPT = 1 << 20;

    @Option(
            names = "--check",
            description = "Check students' scripts against the story's goals. If no scripts are given, check that"
                    + " every chapter runs and every 'expect' command passes. For regression scripts, check"
                    + " that the bugs no longer occur.")
    private boolean check;

    @Option(names = "--json", description = "Print the results of --check as JSON instead of a table.")
    private boolean json;

    @Option(names = "--csv", paramLabel = "FILE", description = "Also write the results of --check as CSV.")
    private Path csv;

    @Mixin
    private JunitOption junit;

    /**
     * A student's commands in the teacher's lesson.
     *
     * @param script the whole lesson
     * @param grades one for each goal
     */
    public record Replayed(String script, List<Grade> grades) {}

    /**
     * Returns true if {@code --check} is given.
     *
     * @throws InputException if only its outputs are
     */
    public boolean isGiven() {
        if (!check && (json || csv != null || junit.isGiven())) {
            throw new InputException("--json, --csv and --junit need --check");
        }
        return check;
    }

    /** Checks the students' files, or without any the lesson itself, and returns the exit status. */
    public int run(GivenLesson given, List<Path> files, CommandLine command) {
        if (given.lesson().isRegression()) {
            return run(() -> regressions(given, files), command);
        }
        return run(
                () -> files.isEmpty()
                        ? new LessonReport(
                                given.name(), ChapterCheck.of(given.protocols(), given.lesson(), given.scenarios()))
                        : grade(given, files),
                command);
    }

    /**
     * Checks regression scripts, and returns the exit status.
     *
     * @param paths files, and folders that contain them
     * @param plugins what a command that opens one needs at its end
     * @param scenarios returns what finds the scenarios of the script in a file
     */
    public int runRegressions(
            List<Path> paths,
            Protocols protocols,
            String plugins,
            Function<String, Function<String, ScenarioText>> scenarios,
            CommandLine command) {
        return run(
                () -> {
                    Submissions found = new Submissions(paths, Optional.empty());
                    List<Checked> scripts = found.scripts().stream()
                            .map(Submissions.Script::file)
                            .map(file -> new Checked(
                                    file.toString(),
                                    RegressionCheck.of(protocols, file, scenarios.apply(file.toString()))))
                            .toList();
                    return new RegressionReport(scripts, found.leftOut(), plugins);
                },
                command);
    }

    /** A script from standard input has no file. */
    private static Report regressions(GivenLesson given, List<Path> files) {
        if (!files.isEmpty()) {
            throw new InputException("several regression scripts must all be files or folders, not " + given.name());
        }
        Regression verdict = RegressionCheck.of(given.protocols(), given.lesson(), given.scenarios());
        return new RegressionReport(List.of(new Checked(given.name(), verdict)), List.of(), given.plugins());
    }

    private int run(Supplier<Report> work, CommandLine command) {
        junit.check();
        Optional<OutputFile> table = Optional.ofNullable(csv)
                .map(file ->
                        OutputFile.of(OutputKind.SCRIPT_TABLE, file, command).prepared());
        Report report = work.get();
        PrintWriter out = command.getOut();
        out.print(json ? JsonTree.text(report.json()) + "\n" : report.text(Console.style(command)));
        out.flush();
        junit.write(report::tests);
        table.ifPresent(file -> file.write(report.rows()));
        return report.isGood() ? Exit.OK : Exit.FAILED;
    }

    private static Report grade(GivenLesson given, List<Path> files) {
        Homework homework = given.homework();
        Submissions found =
                new Submissions(files, Optional.of(Path.of(given.name())).filter(Files::isRegularFile));
        List<Graded> graded = found.scripts().stream()
                .map(script -> new Graded(script, grade(homework, script.file())))
                .toList();
        return new HomeworkReport(given, homework.goals(), graded, found.leftOut());
    }

    private static List<Grade> grade(Homework homework, Path file) {
        try {
            return homework.grade(TextFile.readData(file, LARGEST_SCRIPT));
        } catch (UnreadableFile e) {
            return homework.unreadable(e.getMessage());
        }
    }

    /**
     * Replays one student's file as {@code --check} does.
     *
     * @throws InputException if it is not a script of this lesson
     */
    public static Replayed replay(GivenLesson given, Path file) {
        Homework homework = given.homework();
        try {
            String script = TextFile.readData(file, LARGEST_SCRIPT);
            return new Replayed(homework.replayed(script), homework.grade(script));
        } catch (UnreadableFile | InputException e) {
            throw new InputException(file + ": " + e.getMessage(), e);
        }
    }
}
