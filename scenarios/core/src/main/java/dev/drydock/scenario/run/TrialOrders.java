package dev.drydock.scenario.run;

import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.files.Digest;
import dev.drydock.scenario.text.Setting;
import java.util.List;

/** Names the trials of a run, and orders them. */
final class TrialOrders {
    private final ScenarioRun run;
    private final List<RunPrint> prints;
    private final List<String> settings;

    /** @param code see {@link ProviderCode} */
    TrialOrders(ScenarioRun run, String code) {
        this.run = run;
        this.prints = RunPrint.of(run, code);
        this.settings = run.settings().stream().map(Setting::text).toList();
    }

    /**
     * @param runner the run or its pilot
     * @param variant from 0
     */
    TrialId id(Run runner, int variant, int number) {
        return new TrialId(
                prints.get(variant).toString(),
                variant + 1,
                number,
                runner.isPilot(),
                runner.pilotWarmupNanos(variant));
    }

    TrialOrder order(TrialId id) {
        return new TrialOrder(id, run.text().name(), run.text().text(), settings);
    }

    /** Returns what all shards of the run have in common: the variants in their order, and their numbers of trials. */
    RunPrint whole() {
        Digest all = new Digest();
        all.add(prints + " " + run.trialsByVariant());
        return new RunPrint(prints.getFirst().version(), prints.getFirst().code(), all.brief());
    }
}
