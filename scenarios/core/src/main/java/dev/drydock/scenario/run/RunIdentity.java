package dev.drydock.scenario.run;

import dev.drydock.record.files.Digest;
import dev.drydock.scenario.DeployedFiles;
import java.util.ArrayList;
import java.util.List;

/**
 * Identity of a run.
 *
 * @param name readable: scenario, seed, and differences from the scenario file
 * @param fingerprint equal for every repetition of the run, and different for any other run
 */
public record RunIdentity(String name, String fingerprint) {
    private static final int DIGITS = 16;

    /**
     * Creates the identity of a run with this name.
     *
     * @param parts everything that affects the results, except the version of Drydock
     */
    public static RunIdentity of(String name, List<String> parts) {
        List<String> all = new ArrayList<>(parts);
        all.add(DrydockVersion.number());
        return new RunIdentity(name, Digest.of(String.join("\0", all)).substring(0, DIGITS));
    }

    /** Everything that affects the results of a scenario. */
    public static List<String> parts(ScenarioRun run) {
        List<String> parts = new ArrayList<>();
        parts.add(run.resolved());
        parts.add(String.valueOf(run.comparing().orElse(null)));
        parts.addAll(ProviderCode.plugins(run.protocols()));
        parts.addAll(manifests(run));
        RunPrograms.of(run.loaded().variants())
                .forEach(program -> parts.add(RunPrograms.print(program, run.protocols())));
        return parts;
    }

    /** Returns what a run takes from its manifests, and from the files that they include. */
    static List<String> manifests(ScenarioRun run) {
        return RunInputs.revisions(run).stream().map(DeployedFiles::content).toList();
    }
}
