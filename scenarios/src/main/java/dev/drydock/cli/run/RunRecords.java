package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Version;
import dev.drydock.manifest.place.PlaceNotes;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.IgnoredInFiles;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.Digest;
import dev.drydock.scenario.run.Run;
import dev.drydock.scenario.text.ScenarioText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the record of a run. */
public final class RunRecords {
    private final ScenarioText text;
    private final Loaded loaded;
    private final String resolved;
    private final String command;
    private final Instant startedAt = Instant.now();

    /**
     * Starts a record at the current time.
     *
     * @param command that repeats the run
     */
    public RunRecords(ScenarioText text, Loaded loaded, Protocols protocols, String command) {
        this.text = text;
        this.loaded = loaded;
        this.command = command;
        this.resolved = new ScenarioLoader(protocols).print(loaded.scenario());
    }

    /** The scenario with every default filled in. */
    public String resolved() {
        return resolved;
    }

    /** Command that repeats the run. */
    String command() {
        return command;
    }

    /** Returns the record of a run on this machine that has just ended. */
    public RunRecord of(Run run) {
        return of(run, machine());
    }

    public RunRecord of(Run run, Machine machine) {
        Scenario scenario = loaded.scenario();
        return new RunRecord(
                RunFolder.FORMAT,
                Version.number(),
                text.name(),
                scenario.title(),
                scenario.about(),
                resolved,
                text.text(),
                Digest.of(resolved),
                scenario.seed(),
                command,
                scenario.durationNanos(),
                run.warmupNanos(),
                run.trials(),
                run.isInterrupted(),
                machine,
                run.allRecords(),
                notes(run),
                null,
                scenario.answer(),
                warnings());
    }

    private List<String> notes(Run run) {
        return Stream.of(warnings().stream(), assumed().stream(), run.notes().stream())
                .flatMap(each -> each)
                .toList();
    }

    /** Note on the requests that Kubernetes assumes for containers that state none. */
    private Optional<String> assumed() {
        List<String> workloads = loaded.variants().stream()
                .flatMap(variant -> variant.scenario().nodes().stream())
                .flatMap(nodes -> nodes.deployed().stream())
                .flatMap(deployed -> deployed.limitsAsRequests().stream())
                .distinct()
                .toList();
        return workloads.isEmpty() ? Optional.empty() : Optional.of(PlaceNotes.limitsAsRequests(workloads, false));
    }

    private List<String> warnings() {
        List<Scenario> variants =
                loaded.variants().stream().map(Variant::scenario).toList();
        return Stream.concat(
                        loaded.remarks().stream().map(Remark::toString), IgnoredInFiles.warnings(variants).stream())
                .toList();
    }

    private Machine machine() {
        return new Machine(
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                String.valueOf(Runtime.version()),
                startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                Duration.between(startedAt, Instant.now()).toMillis());
    }
}
