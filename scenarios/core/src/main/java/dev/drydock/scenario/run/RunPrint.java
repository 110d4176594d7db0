package dev.drydock.scenario.run;

import dev.drydock.record.files.Digest;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.text.YamlPrinter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What names a variant in the ids of its trials: everything that can change their results, and nothing else. So a trial
 * keeps its id when the run gets more trials, more points or other expectations.
 *
 * @param code see {@link ProviderCode}
 * @param scenario digest of the variant's scenario and files
 */
record RunPrint(String version, String code, String scenario) {
    /** Keys that no trial depends on. Every other key counts, also one that is added later. */
    private static final List<String> OF_THE_RUN =
            List.of("scenario", "about", "sweep", "expect", "answer", "live", "monitor", "figures");

    private static final List<String> OF_THE_STATISTICS = List.of("trials", "precision", "maxTrials", "confidence");

    /**
     * Returns the print of each variant.
     *
     * @param code of the run's providers
     */
    static List<RunPrint> of(ScenarioRun run, String code) {
        RecordForm<Scenario> form = ScenarioKeys.form(run.protocols());
        return run.loaded().variants().stream()
                .map(variant ->
                        new RunPrint(DrydockVersion.number(), code, digest(variant.scenario(), form, run.protocols())))
                .toList();
    }

    private static String digest(Scenario scenario, RecordForm<Scenario> form, Protocols protocols) {
        Map<Object, Object> keys = without(form.print(scenario), OF_THE_RUN);
        keys.put("measure", without(keys.get("measure"), OF_THE_STATISTICS));
        Digest digest = new Digest();
        digest.add(YamlPrinter.flow(keys));
        // The keys of the run decide this much: a question about the start makes it cold.
        digest.add("\0" + TrialStart.isRunning(scenario));
        scenario.nodes().flatMap(Nodes::deployed).stream()
                .flatMap(Deployed::revisions)
                .forEach(files -> digest.add("\0" + files.content()));
        RunPrograms.of(scenario).ifPresent(program -> digest.add("\0" + RunPrograms.print(program, protocols)));
        scenario.services().stream()
                .flatMap(service -> service.balancer().policies().stream())
                .flatMap(policy -> GrpcProvider.libraryOf(policy).stream())
                .forEach(library -> digest.add("\0" + ProviderCode.digest(library)));
        return digest.brief();
    }

    private static Map<Object, Object> without(Object map, List<String> keys) {
        Map<Object, Object> rest = new LinkedHashMap<>((Map<?, ?>) map);
        keys.forEach(rest::remove);
        return rest;
    }

    /** Reads what {@link #toString} has written; parts that are missing are empty. */
    static RunPrint parse(String text) {
        String[] parts = (text + "//").split("/", -1);
        return new RunPrint(parts[0], parts[1], parts[2]);
    }

    @Override
    public String toString() {
        return version + "/" + code + "/" + scenario;
    }
}
