package dev.drydock.junit;

import dev.drydock.record.History;
import dev.drydock.record.RunRecord;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * The run that one {@link Scenario} asks for. All variants run together when the first result is
 * needed, as on the command line, so that both give the same results.
 */
final class AskedRun {
    private final Request request;
    private final ScenarioFile file;
    private final ScenarioRun read;
    private RunRecord record;
    private History history;
    private String report;

    private AskedRun(Request request, ScenarioFile file, Protocols protocols) {
        this.request = request;
        this.file = file;
        this.read = ScenarioRun.of(file.text(), request.settings(), protocols);
    }

    /**
     * Reads the scenario.
     *
     * @throws ExtensionConfigurationException with every error in the file and the
     *     annotation
     */
    static AskedRun of(Scenario asked, Class<?> test, Supplier<ReadyMade> library) {
        Request request = new Request(asked);
        try {
            return new AskedRun(request, ScenarioFile.find(asked.value(), test, library), ClassPath.protocols(test));
        } catch (Mistakes e) {
            throw new ExtensionConfigurationException(Request.text(e), e);
        }
    }

    /** Returns the name of each variant; the title of the scenario if there is only one. */
    List<String> names() {
        Loaded loaded = read.loaded();
        return loaded.variants().size() == 1
                ? List.of(loaded.scenario().title())
                : loaded.variants().stream().map(Variant::label).toList();
    }

    /** Returns the results of a variant. */
    ScenarioResult result(int variant) {
        RunRecord run = record();
        return new ScenarioResult(run, run.variants().get(variant));
    }

    /** Throws an {@link AssertionError} if a variant did not come out as expected. */
    void check(int variant, ExtensionContext context) {
        Outcome outcome = new Outcome(record(), variant);
        record().warnings().forEach(warning -> context.publishReportEntry("warning", warning));
        record().limits().forEach(limit -> context.publishReportEntry("limit", LimitNotes.sentence(limit)));
        if (!outcome.isAsExpected()) {
            throw new AssertionFailedError(outcome.message() + report(context));
        }
    }

    /** Saves the run when its first variant fails, and returns a line that names the report. */
    private synchronized String report(ExtensionContext context) {
        if (report == null) {
            report = SavedRun.of(record, history, context)
                    .map(file -> "\nReport: " + file)
                    .orElse("");
        }
        return report;
    }

    private synchronized RunRecord record() {
        if (record == null) {
            ScenarioLoader loader = new ScenarioLoader(read.protocols());
            String scenarios = read.loaded().variants().stream()
                    .map(variant -> loader.print(variant.scenario()))
                    .collect(Collectors.joining());
            ScenarioRun run = read.repeatedBy(request.command(file, ClassPath.plugins(read.protocols(), scenarios)));
            Runner runner = request.trial() == 0 ? run.runner(RunProgress.SILENT) : run.runnerOfTrial(request.trial());
            runner.run();
            record = run.record(runner);
            history = runner.firstHistory();
        }
        return record;
    }
}
