package dev.drydock.scenario.run;

import dev.drydock.record.Circumstance;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunSetup;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.Digest;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.IgnoredInFiles;
import dev.drydock.scenario.LimitsAsRequests;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.limit.Limits;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.proxy.ProxyChanges;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.text.ScenarioText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates the record of a run. */
final class RunRecords {
    private final ScenarioRun asked;
    private final Loaded loaded;

    RunRecords(ScenarioRun asked) {
        this.asked = asked;
        this.loaded = asked.loaded();
    }

    RunRecord of(Run run, Machine machine) {
        Scenario scenario = loaded.scenario();
        ScenarioText text = asked.source();
        String resolved = asked.resolved();
        List<VariantRecord> variants = asked.addedReferences().exempted(run.allRecords());
        List<String> warnings = warnings(variants);
        RunRecord record = new RunRecord(
                RunFolder.FORMAT,
                DrydockVersion.number(),
                text.name(),
                scenario.title(),
                scenario.about(),
                resolved,
                text.text(),
                Digest.of(resolved),
                scenario.seed(),
                asked.command(),
                scenario.durationNanos(),
                run.warmupNanos(),
                run.trials(),
                run.isInterrupted(),
                machine,
                variants,
                notes(run, variants, warnings),
                asked.comparing().orElse(null),
                scenario.answer(),
                warnings,
                List.of(),
                null,
                List.of(),
                new TreeMap<>(),
                null,
                setup().sweeping(variants),
                null,
                run.isInterrupted() ? List.of() : MeasuredLoad.checks(asked));
        // Limits call the variants what the figures call them.
        return Limits.added(
                RunFigures.added(record, scenario.figures(), asked.protocols()), loaded.variants(), asked.protocols());
    }

    private RunSetup setup() {
        List<Scenario> scenarios =
                loaded.variants().stream().map(Variant::scenario).toList();
        Map<Circumstance, String> circumstances = new TreeMap<>();
        if (RepeatedTrial.isImpossible(loaded.variants(), asked.protocols())) {
            circumstances.put(Circumstance.UNREPEATABLE, "");
        }
        List<Integer> zeros = scenarios.stream()
                .map(each -> RunPrograms.naming(each).zero())
                .filter(node -> node > 0)
                .distinct()
                .toList();
        if (zeros.size() == 1) {
            circumstances.put(Circumstance.NODE_ZERO, "n" + zeros.getFirst());
        }
        asked.currentPolicy().ifPresent(current -> circumstances.put(Circumstance.CURRENT_POLICY, current.policy()));
        return RunSetups.of(scenarios)
                .under(circumstances)
                .withProxyLines(asked.comparing()
                        .map(terms ->
                                ProxyChanges.of(loaded.variants(), terms, Assumptions.file(asked), asked.protocols()))
                        .orElse(List.of()));
    }

    private List<String> notes(Run run, List<VariantRecord> variants, List<String> warnings) {
        return Stream.of(
                        warnings.stream(),
                        asked.currentPolicy().map(ComparisonSetup.Current::note).stream(),
                        assumed().stream(),
                        asked.addedReferences().note(loaded.variants()).stream(),
                        StartNotes.of(loaded.variants(), variants),
                        RepeatedTrial.notes(loaded.variants(), asked.protocols()),
                        run.notes().stream())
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
        return workloads.isEmpty() ? Optional.empty() : Optional.of(LimitsAsRequests.note(workloads) + ".");
    }

    private List<String> warnings(List<VariantRecord> results) {
        List<Scenario> variants =
                loaded.variants().stream().map(Variant::scenario).toList();
        return Stream.concat(
                        Stream.concat(DoubleWaiting.remarks(asked, results).stream(), loaded.remarks().stream())
                                .filter(remark -> !remark.forecast())
                                .map(Remark::toString),
                        Stream.concat(IgnoredInFiles.warnings(variants).stream(), Assumptions.of(asked).stream()))
                .toList();
    }

    /** Describes this machine, for a run that has just ended. */
    static Machine machine(Instant startedAt) {
        return new Machine(
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                String.valueOf(Runtime.version()),
                startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                Duration.between(startedAt, Instant.now()).toMillis());
    }
}
