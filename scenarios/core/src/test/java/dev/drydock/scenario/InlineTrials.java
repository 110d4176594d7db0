package dev.drydock.scenario;

import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;

/** Runs scenarios that tests write inline, without their title. */
final class InlineTrials {
    static final Protocols PROTOCOLS = Protocols.builtIn();

    private InlineTrials() {}

    static ScenarioText text(String scenario) {
        return new ScenarioText("test.yaml", "scenario: a test\n" + scenario);
    }

    static List<Variant> variants(String scenario) {
        return new ScenarioLoader(PROTOCOLS).load(text(scenario), List.of()).variants();
    }

    static TrialRecord trial(String scenario) {
        return trial(scenario, 1);
    }

    static TrialRecord trial(String scenario, long seed) {
        return Trials.run(variants(scenario).getFirst().scenario().trial(PROTOCOLS), seed, 1)
                .record();
    }
}
