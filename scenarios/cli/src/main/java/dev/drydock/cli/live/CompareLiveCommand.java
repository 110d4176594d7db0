package dev.drydock.cli.live;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.RunFolders;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.StopsImmediately;
import dev.drydock.live.comparison.Tolerances;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.OwnFiles;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.Reports;
import dev.drydock.report.TextReport;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.live.LiveResults;
import dev.drydock.report.live.LiveText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Setup;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Visible;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares a live run with its simulation again. */
@Command(
        name = "compare-live",
        header = "Repeat the comparison between a live run and its simulation.",
        description = {
            "",
            "Regenerates comparison.json and the report from the results that 'drydock live' saved."
                    + " You can use this command to try different tolerances."
        },
        exitCodeList = {
            Exit.SUCCESS,
            "1:a measure is outside its tolerance, even on a busy machine, or the runs are not comparable"
        },
        footer = {
            "  drydock compare-live runs/raft-leader-kill-live",
            "  # use a different tolerance",
            "  drydock compare-live runs/my-live --tolerance p99=50%%",
            "  # compare against a different simulated run",
            "  drydock compare-live runs/calibrated-live --simulated runs/calibrated"
        })
public final class CompareLiveCommand implements Callable<Integer>, StopsImmediately {
    @Parameters(paramLabel = "RECORD", description = "Folder containing the live run.")
    private Path record;

    @Option(
            names = "--simulated",
            paramLabel = "DIR",
            description =
                    "Another simulated run. Its copy overwrites the default, the live run's 'simulated' subfolder.")
    private Path simulated;

    @Option(
            names = "--tolerance",
            paramLabel = "NAME=SHARE",
            description = "Allowed difference between the live and simulated values of a measure, such as"
                    + " 'write.p99=20%%'; may be repeated. NAME can also be a suffix. For example, 'p99=50%%'"
                    + " applies to every measure whose name ends in 'p99'.")
    private Map<String, String> tolerances = new LinkedHashMap<>();

    @Option(names = "--json", description = "Print the comparison as JSON instead of a table.")
    private boolean json;

    @Option(names = "--quiet", description = "Write the report without printing anything.")
    private boolean quiet;

    @Spec
    private CommandSpec spec;

    @Override
    public String stopMessage() {
        return "Stopped before the comparison was written; the previous one is unchanged.";
    }

    @Override
    public Integer call() {
        RunFolder folder = GivenRun.folder(record);
        RunFolder model = simulated == null ? new LiveFiles(folder).simulated() : GivenRun.folder(simulated);
        RunRecord measured = folder.read();
        Path named = simulated == null ? model.path() : simulated;
        checkFolders(folder, model, named);
        Consumer<String> warn = warning -> Console.warn(spec.commandLine(), warning);
        StoredRuns runs = new StoredRuns(folder, measured, model, warn);
        checkScenario(measured, runs, named);
        boolean copies = !FileTree.isSame(model.path(), folder.file(LiveFiles.SIMULATED));
        boolean replaces = copies && Files.exists(folder.file(LiveFiles.SIMULATED));
        List<RunFile> written = copies
                ? List.of(RunFile.REPORT, RunFile.COMPARISON, RunFile.SIMULATED)
                : List.of(RunFile.REPORT, RunFile.COMPARISON);
        OwnFiles.refuse(RunFolders.inTheWay(folder, written), "and repeat the command");

        checkVariants(measured, runs.model().variants(), model);
        LiveComparison comparison;
        try (PendingFolder files = PendingFolder.in(folder, warn)) {
            LiveResults beside = runs.compare(wanted(measured), files.files());
            comparison = beside.comparison().orElseThrow();
            if (copies) {
                RunFolder.create(files.files().file(LiveFiles.SIMULATED))
                        .write(beside.simulated().orElseThrow());
            }
            Reports.write(measured, Optional.of(beside), files.files()).ifPresent(warn);
            files.commit(name -> RunFile.FIGURE.has(name) || (copies && RunFile.SIMULATED.has(name)));
        }
        measured.warnings().forEach(warn);
        print(measured, comparison, folder, replaces);
        return comparison.holds() ? Exit.OK : Exit.FAILED;
    }

    private void checkFolders(RunFolder folder, RunFolder model, Path named) {
        if (new LiveFiles(model).isLive()) {
            throw new InputException("--simulated must be the folder of a simulated run, but " + named
                    + " is a live run; its simulation, if it has one, is in " + named.resolve(LiveFiles.SIMULATED));
        }
        if (simulated == null && new LiveFiles(folder).isLive() && !Files.exists(model.path())) {
            throw new EnvironmentException(record + " must have a simulation to compare with, but has none;"
                    + " run its scenario with 'drydock run', and name that run's folder with --simulated");
        }
    }

    private void checkScenario(RunRecord measured, StoredRuns runs, Path named) {
        RunRecord other = runs.model();
        if (!other.title().equals(measured.title())
                || !Setup.of(other).entry().equals(Setup.of(measured).entry())
                || other.durationNanos() != measured.durationNanos()
                || other.warmupNanos() != measured.warmupNanos()) {
            warnOfOtherScenario(named, "its title, first service, duration or warm-up differs");
        } else {
            runs.differingKey().ifPresent(key -> warnOfOtherScenario(named, Visible.of(key) + " differs"));
        }
    }

    private void warnOfOtherScenario(Path named, String how) {
        Console.warn(
                spec.commandLine(),
                named + " seems to be a run of another scenario (" + how
                        + "), so differences need not be errors of the simulation");
    }

    private void checkVariants(RunRecord measured, List<VariantRecord> theirs, RunFolder model) {
        List<String> lacking = IntStream.range(0, measured.variants().size())
                .filter(i -> theirs.stream()
                        .noneMatch(
                                each -> areComparable(each, measured.variants().get(i))))
                .mapToObj(VariantNames.labels(measured)::get)
                .toList();
        if (lacking.size() == measured.variants().size()) {
            throw new InputException("the simulated run must have a variant of the live run, but " + model.path()
                    + " has none; simulate the scenario with the same sweep");
        }
        lacking.forEach(label ->
                Console.warn(spec.commandLine(), "not compared: one of the runs has no trial of '" + label + "'"));
    }

    private static boolean areComparable(VariantRecord one, VariantRecord other) {
        return one.settings().equals(other.settings()) && one.trialsDone() > 0 && other.trialsDone() > 0;
    }

    private Tolerances wanted(RunRecord measured) {
        Set<String> here = names(measured.variants().stream()
                .flatMap(variant -> variant.summary().stream())
                .map(MeasureSummary::measure));
        Set<String> known = names(Measures.all().stream());
        known.addAll(here);
        Setup setup = Setup.of(measured);
        Tolerances all = Tolerances.DEFAULT;
        for (Map.Entry<String, String> each : tolerances.entrySet()) {
            // Another kind of system may record a measure under the name that people use for one of this run.
            Set<String> meant = here.contains(setup.measure(each.getKey(), here::contains)) ? here : known;
            String name = setup.measure(each.getKey(), meant::contains);
            if (!known.contains(name)) {
                throw new InputException("--tolerance: unknown measure '" + name + "'"
                        + (Nearest.question(name, known).isEmpty()
                                ? "; drydock list measures shows all"
                                : Nearest.question(name, known)));
            }
            if (!here.contains(name)) {
                Console.warn(spec.commandLine(), "--tolerance " + name + " has no effect: this run did not measure it");
            }
            try {
                double share = Forms.LOAD.parse().apply(each.getValue());
                boolean asWritten = name.equals(Measures.recorded(each.getKey(), meant::contains));
                all = all.with(asWritten ? name : Tolerances.UNPREFIXED + name, share);
                if (share >= 1 && !each.getValue().endsWith("%")) {
                    Console.warn(
                            spec.commandLine(),
                            "--tolerance " + each + " means " + Forms.LOAD.print(share) + "; did you mean "
                                    + each.getValue() + "%?");
                }
            } catch (IllegalArgumentException e) {
                throw new InputException("--tolerance " + name + " must be a share above 0% and at most 10000%, such"
                        + " as 35%, not '" + each.getValue() + "'");
            }
        }
        return all;
    }

    private static Set<String> names(Stream<Measure> measures) {
        Set<String> names = new TreeSet<>(Tolerances.names(Tolerances.LEADERLESS_MEDIAN));
        measures.forEach(measure -> names.addAll(Tolerances.names(measure.name())));
        return names;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private void print(RunRecord measured, LiveComparison comparison, RunFolder folder, boolean replaced) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.print(text(folder.file(LiveFiles.COMPARISON)));
        } else if (!quiet) {
            TextStyle style = Console.style(spec.commandLine());
            Screen screen = new Screen(style);
            LiveText text = new LiveText(measured, comparison);
            screen.add(Need.ESSENTIAL, TextReport.busyNote(measured, style)).last();
            screen.say(Need.ESSENTIAL, LiveAnswer.of(measured, comparison).orElse(""))
                    .last();
            text.addAll(screen);
            screen.add(
                            Need.ESSENTIAL,
                            text.verdict(style)
                                    + (replaced
                                            ? "Replaced the simulated run in " + folder.file(LiveFiles.SIMULATED) + "\n"
                                            : "")
                                    + "Report: " + folder.file(RunFolder.REPORT))
                    .last();
            out.print(screen.render());
        }
        out.flush();
    }
}
