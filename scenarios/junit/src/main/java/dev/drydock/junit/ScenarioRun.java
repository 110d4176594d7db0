package dev.drydock.junit;

import dev.drydock.cli.run.RunRecords;
import dev.drydock.record.History;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.trial.Trials;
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
final class ScenarioRun {
    private final Request request;
    private final ScenarioFile file;
    private final Protocols protocols;
    private final Loaded loaded;
    private RunRecord record;
    private History history;
    private String report;

    private ScenarioRun(Request request, ScenarioFile file, Protocols protocols) {
        this.request = request;
        this.file = file;
        this.protocols = protocols;
        this.loaded = request.load(file.text(), new ScenarioLoader(protocols));
    }

    /**
     * Reads the scenario.
     *
     * @throws ExtensionConfigurationException with every error in the file and the
     *     annotation
     */
    static ScenarioRun of(Scenario asked, Class<?> test, Supplier<ReadyMade> library) {
        Request request = new Request(asked);
        try {
            return new ScenarioRun(request, ScenarioFile.find(asked.value(), test, library), ClassPath.protocols(test));
        } catch (Mistakes e) {
            throw new ExtensionConfigurationException(Request.text(e), e);
        }
    }

    /** Returns the name of each variant; the title of the scenario if there is only one. */
    List<String> names() {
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
            ScenarioLoader loader = new ScenarioLoader(protocols);
            String scenarios = loaded.variants().stream()
                    .map(variant -> loader.print(variant.scenario()))
                    .collect(Collectors.joining());
            String command = request.command(file, ClassPath.plugins(protocols, scenarios));
            RunRecords records = new RunRecords(file.text(), loaded, protocols, command);
            Runner runner = request.trial() == 0 ? allTrials() : oneTrial(request.trial());
            runner.repeatedBy(command);
            runner.run(Runtime.getRuntime().availableProcessors());
            record = records.of(runner);
            history = runner.firstHistory();
        }
        return record;
    }

    private Runner allTrials() {
        int trials = loaded.scenario().measure().trials();
        return Runner.simulating(loaded.variants(), protocols, trials, RunProgress.SILENT);
    }

    private Runner oneTrial(int number) {
        long seed = TrialSeeds.of(loaded.scenario().seed(), number);
        return new Runner(
                loaded.variants().stream().map(ScenarioRun::once).toList(),
                protocols,
                1,
                (spec, first, one) -> Trials.run(spec, seed, number),
                RunProgress.SILENT);
    }

    /** Returns a variant of which one trial says everything; a single trial cannot determine the warm-up. */
    private static Variant once(Variant variant) {
        Measuring measure = variant.scenario().measure();
        return new Variant(
                variant.settings(),
                variant.scenario()
                        .measured(measure.fixed(measure.warmupNanos().orElse(0), measure.intervalNanos(), 1)));
    }
}
