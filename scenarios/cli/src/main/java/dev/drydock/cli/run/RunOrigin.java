package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.cli.stored.Repetition;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.InputIndex;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.JsonReport;
import dev.drydock.report.TextReport;
import dev.drydock.report.block.Screen;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.run.RunInputs;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.ScenarioRun;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a simulated run comes from: its files, which its folder keeps, and the stored run that it repeats, with which it is
 * compared.
 */
final class RunOrigin {
    private static final String AGAIN = "-again";

    private final RunOptions options;
    private final RunResults results;
    private final RunInputs inputs;
    private final Optional<GivenRun> original;
    private Optional<Repetition> repetition = Optional.empty();

    /**
     * Reads the files, before the run begins.
     *
     * @param again true if every trial of a complete run is simulated again
     */
    RunOrigin(GivenScenario given, ScenarioRun run, boolean again, RunOptions options, RunResults results) {
        this.options = options;
        this.results = results;
        this.inputs = RunInputs.of(run);
        Optional<GivenRun> repeated = given.run()
                .filter(any -> again && results.spec().name().equals("run"))
                .filter(any -> new GivenOptions(results.spec()).exceptScenario().isEmpty());
        boolean repeatable = RunPrograms.areRepeatable(run.loaded().variants(), run.protocols());
        this.original = repeated.filter(stored -> repeatable && !stored.isLive());
        if (repeated.isPresent() && original.isEmpty()) {
            results.note(
                    repeatable
                            ? "A live run cannot be repeated; this simulates its scenario."
                            : "A run in real time cannot be repeated; this is a new run of its scenario.");
        }
        if (!options.scenario.changesScenario()) {
            given.run().ifPresent(stored -> inputs.inherit(stored.inputs().index()));
        } else if (given.run().stream()
                .flatMap(stored -> stored.inputs().index().files().stream())
                .anyMatch(file -> file.kind() == InputIndex.Kind.VARIABLES)) {
            results.warn(
                    "the folder's env files have only the variables that its own run needed; if the changed scenario"
                            + " needs others, set them in nodes.env");
        }
    }

    /**
     * Adds the inputs to the files of the run, and compares it with its original.
     *
     * @param files with the table of trials
     * @return where to keep the run: beside its usual place if that has a run which it has not come out as
     */
    RunPlace complete(RunRecord record, RunFolder files, RunPlace place) {
        for (Entry file : inputs.keepIn(files)) {
            results.warn(file.name()
                    + " was not copied (only its hash was saved), so keep it to repeat this run. Drydock only copies"
                    + " a file of at most " + (RunInputs.LARGEST_KEPT >> 20)
                    + " MiB that does not change during the run.");
        }
        repetition = original.map(stored -> Repetition.of(stored, record, files));
        RunFolder home = place.home();
        boolean replacesOriginal = isOther()
                && !record.interrupted()
                && Files.exists(home.file(RunFolder.RUN))
                && (options.out == null
                        || FileTree.isSame(
                                home.path(), original.orElseThrow().folder().path()));
        if (!replacesOriginal) {
            return place;
        }
        Path path = home.path().normalize();
        Path named =
                path.toString().matches("[./\\\\]*") ? path.toAbsolutePath().normalize() : path;
        return place.movedTo(Path.of(named + AGAIN));
    }

    /** Returns the files from which the run is computed. */
    List<Entry> files() {
        return inputs.files();
    }

    /** Returns true if the run is compared with an original, which needs its files. */
    boolean repeats() {
        return original.isPresent();
    }

    private boolean isOther() {
        return repetition
                .filter(each -> each.outcome() != Repetition.Outcome.SAME)
                .isPresent();
    }

    /** Prints the results, after saying whether they are those of the original. */
    void print(RunRecord record, RunFolder folder, Optional<Reuse> reused) {
        results.withNotes(() -> results(record, folder, reused), () -> {
            if (isOther() && (results.quiet() || results.json())) {
                Console.note(
                        results.spec().commandLine(), repetition.orElseThrow().sentence());
            } else if (isOther() && !record.interrupted()) {
                results.note("The original was kept. To see how the runs differ:\n  drydock compare "
                        + CommandLineText.quoted(repetition.orElseThrow().original()) + " "
                        + CommandLineText.quoted(folder.path().toString()));
            }
        });
    }

    private void results(RunRecord record, RunFolder folder, Optional<Reuse> reused) {
        if (repetition.isPresent() && results.json()) {
            PrintWriter out = results.spec().commandLine().getOut();
            out.println(
                    JsonTree.text(new Repetition.Output(repetition.get(), JsonReport.results(record, folder.path()))));
            out.flush();
            return;
        }
        String same = repetition.map(RunOrigin::line).orElse("");
        results.print(
                record,
                Optional.empty(),
                folder,
                reused,
                screen -> screen.add(Screen.Need.ESSENTIAL, same).last(TextReport.OUTCOME + 1),
                screen -> {});
    }

    private static String line(Repetition repetition) {
        TextStyle style = Console.style();
        return style.of(
                switch (repetition.outcome()) {
                    case SAME -> Verdict.Status.HELD;
                    case DIFFERENT -> Verdict.Status.BROKEN;
                    case NOT_CHECKED -> Verdict.Status.UNDECIDED;
                },
                TextStyle.wrap(style.shown(repetition.sentence()), style.width(), ""));
    }

    /** Returns the tests of the run, after that of its repetition. */
    TestSuite tests(RunRecord record) {
        TestSuite suite = RunTests.of(record);
        List<TestCase> all = Stream.concat(repetition.stream().map(Repetition::test), suite.cases().stream())
                .toList();
        return new TestSuite(suite.name(), suite.group(), suite.properties(), all);
    }

    int exitStatus(RunRecord record) {
        return repetition.filter(Repetition::fails).isPresent() ? Exit.FAILED : Exit.of(record);
    }
}
