package dev.drydock.scenario.live;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import java.util.List;

/** Scenarios for tests of this package. */
final class LiveTrialPlans {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private LiveTrialPlans() {}

    /** The specification of a scenario with these additional lines. */
    static TrialSpec spec(String... lines) {
        return lasting("20s", lines);
    }

    /** The same with another duration. */
    static TrialSpec lasting(String duration, String... lines) {
        String text = "scenario: a test\nduration: " + duration + "\n" + String.join("\n", lines) + "\n";
        try {
            return new ScenarioLoader(PROTOCOLS)
                    .load(new ScenarioText("test", text), List.of())
                    .scenario()
                    .trial(PROTOCOLS);
        } catch (Mistakes e) {
            throw new IllegalArgumentException(e.text(), e);
        }
    }
}
