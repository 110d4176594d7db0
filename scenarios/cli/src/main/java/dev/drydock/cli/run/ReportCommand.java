package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.RunFolders;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.report.Reports;
import dev.drydock.report.live.LiveResults;
import dev.drydock.scenario.run.RunFigures;
import dev.drydock.scenario.text.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Renders the report of a run again. */
@Command(
        name = "report",
        header = "Regenerate a run's report from its stored results.",
        description = {"", "Use this command after upgrading Drydock, or if you ran the scenario with --no-report."},
        exitCodeList = {
            "0:the report was written, and the run passed or --quiet was given",
            "1:the report was written, but the run failed or was interrupted"
        },
        footer = {
            "  drydock report runs/leader-crash-five-regions-42",
            "  drydock report runs/leader-crash-five-regions-42 --out /tmp/page",
            "  # size the figures to span two columns of a paper",
            "  drydock report runs/latest --set figures.width=17cm",
            "  # export metrics for Prometheus and Grafana, sampled every 15 s",
            "  drydock report runs/latest --monitor --set monitor.scrape_interval=15s",
            "  # publish the report next to a copy of dist/lab",
            "  drydock report runs/latest --out site/crash --lab ../lab/index.html"
        })
public final class ReportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "RECORD", description = "Folder containing the run.")
    private Path record;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where to write the report and its figures. Default: the run folder.")
    private Path out;

    @Option(
            names = "--lab",
            paramLabel = "ADDRESS",
            description = "URL of a published lab page, such as ../lab/index.html. The buttons in the report will"
                    + " link to that page.")
    private String lab;

    @Option(names = "--monitor", description = "Also export the run's metrics for Prometheus and Grafana.")
    private boolean monitor;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a 'figures' or 'monitor' setting; may be repeated. Overriding a 'monitor'"
                    + " setting implies --monitor.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--json", description = "Print the results as JSON instead of a table.")
    private boolean json;

    @Option(
            names = "--quiet",
            description = "Write the report without printing anything. Exit with status 0 even if the run failed.")
    private boolean quiet;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (lab != null && !lab.matches("https?://.+|[^:#]+")) {
            throw new InputException(
                    "--lab must be a relative address or begin with http:// or https://, without #, not '" + lab + "'");
        }
        RunFolder from = GivenRun.folder(record);
        Map<Boolean, List<Setting>> ofFigures =
                settings.stream().map(Setting::parse).collect(Collectors.partitioningBy(RunFigures::isOfFigures));
        RunRecord run = RunFigures.changed(from.read(), ofFigures.get(true));
        RunFolder to = out == null ? from : RunFolder.open(out);
        boolean monitors = monitor || !ofFigures.get(false).isEmpty();
        RunFolders.checkFree(to, monitors ? List.of(RunFile.REPORT, RunFile.MONITOR) : List.of(RunFile.REPORT));
        if (!to.path().equals(from.path()) && isOther(from, to)) {
            throw new InputException(to.path()
                    + " contains another run, whose report would be replaced; choose another folder" + " with --out");
        }
        Optional<LiveResults> live = LiveResults.in(from);
        Optional<MonitorOutput> output = Optional.empty();
        if (monitors) {
            output = Optional.of(new MonitorOutput(run, live, MonitorOutput.stored(run, from, ofFigures.get(false))));
            output.get().checkSize();
        }
        try (PendingFolder page = PendingFolder.in(to, warning -> Console.warn(spec.commandLine(), warning))) {
            Reports.write(run, live, page.files()).ifPresent(warning -> Console.warn(spec.commandLine(), warning));
            ShortStory.of(run)
                    .filter(ShortStory::isTold)
                    .ifPresent(story -> page.write(RunFolder.nameFor(story), story.script()));
            if (lab != null) {
                Reports.linkTo(lab, page.files());
            }
            output.flatMap(each -> each.write(page.files()).stream().findFirst())
                    .ifPresent(failure -> {
                        throw failure;
                    });
            page.commit(name -> RunFile.FIGURE.has(name) || (monitors && RunFile.MONITOR.has(name)));
        }
        spec.commandLine().getErr().flush();
        RunResults results = new RunResults(spec, json, quiet);
        Optional<MonitorOutput> monitored = output;
        results.withNotes(
                () -> results.print(
                        run,
                        live.flatMap(LiveResults::comparison),
                        to,
                        json ? RunHead.of(from).flatMap(RunHead::reused) : Optional.<Reuse>empty()),
                () -> monitored.ifPresent(each -> each.report(results, to)));
        return quiet ? Exit.OK : Exit.of(run);
    }

    private static boolean isOther(RunFolder from, RunFolder to) {
        try {
            return Files.exists(to.file(RunFolder.RUN))
                    && Files.mismatch(from.file(RunFolder.RUN), to.file(RunFolder.RUN)) >= 0;
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + to.file(RunFolder.RUN) + ": " + e.getMessage(), e);
        }
    }
}
