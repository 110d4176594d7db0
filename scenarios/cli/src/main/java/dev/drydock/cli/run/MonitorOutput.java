package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.report.live.LiveResults;
import dev.drydock.report.monitor.MonitorExport;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.keys.MonitorKeys;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the files for Prometheus and Grafana with those of a run, and says what they contain. */
public final class MonitorOutput {
    /** Where the manual starts Prometheus; the usual port is often taken by the system's own. */
    private static final String PROMETHEUS = "http://127.0.0.1:9095";

    private final MonitorExport export;

    /** @param live what the folder of a live run has besides its record; empty for a simulated run */
    public MonitorOutput(RunRecord record, Optional<LiveResults> live, Monitoring options) {
        this.export = new MonitorExport(record, live, options);
    }

    /**
     * Returns the settings of a stored run. Only its block {@code monitor} is read, so its plug-ins and data files are not needed.
     *
     * @param settings of keys under {@code monitor}
     */
    static Monitoring stored(RunRecord record, RunFolder folder, List<Setting> settings) {
        for (Setting setting : settings) {
            if (!(setting.path() + ".").startsWith(MonitorKeys.KEY + ".")) {
                throw new InputException("--set of a stored run must be a setting under monitor or figures, not "
                        + setting.path() + "; to change others, use drydock run");
            }
        }
        String block = record.scenario()
                .lines()
                .dropWhile(line -> !line.startsWith(MonitorKeys.KEY + ":"))
                .takeWhile(line -> line.startsWith(MonitorKeys.KEY + ":") || line.startsWith(" "))
                .collect(Collectors.joining("\n"));
        Document document = new ScenarioText(
                        folder.file(RunFolder.RUN).toString(), block.isEmpty() ? MonitorKeys.KEY + ": {}" : block)
                .unmodelled(settings);
        Optional<Monitoring> read = document.root().under(MonitorKeys.KEY).flatMap(MonitorKeys.FORM::read);
        document.complain();
        return read.orElse(Monitoring.DEFAULTS);
    }

    /** Throws an exception if the files would be too large. */
    void checkSize() {
        export.refusal().ifPresent(why -> {
            throw new InputException(why);
        });
    }

    /**
     * Writes the files, unless they would be too large; the run is worth keeping without them.
     *
     * @return errors for files that could not be written
     */
    public List<RecordFileException> write(RunFolder pending) {
        try {
            if (export.refusal().isEmpty()) {
                export.write(new MonitorFiles(pending));
            }
            return List.of();
        } catch (RecordFileException e) {
            return List.of(e);
        }
    }

    /**
     * Says where the files are and what they contain.
     *
     * @throws InputException if they were too large to be written
     */
    public void report(RunResults results, RunFolder folder) {
        export.refusal().ifPresent(why -> {
            throw new InputException(why + ". The run is saved, so drydock report "
                    + CommandLineText.quoted(folder.path().toString()) + " --set monitor.KEY=VALUE can write the file");
        });
        results.note("For Prometheus and Grafana: " + new MonitorFiles(folder).folder());
        export.notes()
                .forEach(note ->
                        results.note(TextStyle.wrap("  " + note, Console.style().width(), "  ")));
        export.firstGraph()
                .ifPresent(path -> results.note(
                        "  Once Prometheus has loaded it, as docs/monitoring.md shows:\n  " + PROMETHEUS + path));
    }
}
