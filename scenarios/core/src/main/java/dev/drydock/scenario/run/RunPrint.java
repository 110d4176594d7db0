package dev.drydock.scenario.run;

/**
 * What names a run in the ids of its trials: everything that can change their results.
 *
 * @param code see {@link ProviderCode}
 * @param scenario digest of the scenario with its settings and files
 */
record RunPrint(String version, String code, String scenario) {
    /** @param code of the run's providers */
    static RunPrint of(ScenarioRun run, String code) {
        Digest scenario = new Digest();
        scenario.add(run.resolved());
        RunIdentity.manifests(run).forEach(file -> scenario.add("\0" + file));
        return new RunPrint(DrydockVersion.number(), code, scenario.brief());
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
