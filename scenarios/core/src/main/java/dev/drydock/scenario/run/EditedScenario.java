package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TextEdit;
import java.util.List;

/** Writes the settings of a run into the text of its scenario. */
public final class EditedScenario {
    private EditedScenario() {}

    /**
     * Returns a text that gives the same run without settings.
     *
     * @throws InputException if an edit cannot do that, as for a key that a model overrides
     */
    public static String of(ScenarioRun run) {
        ScenarioText text = run.text();
        String edited = TextEdit.with(text, run.settings());
        ScenarioRun same =
                ScenarioRun.of(new ScenarioText(text.name(), edited, text.files()), List.of(), run.protocols());
        if (!same.resolved().equals(run.resolved())) {
            throw TextEdit.refusal(run.settings());
        }
        return edited;
    }
}
