package dev.drydock.player.homework;

import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Regression;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** Plays regression scripts for their verdicts. A script that cannot be read or played is not checked. */
public final class RegressionCheck {
    private static final int LARGEST_SCRIPT = 1 << 20;

    private RegressionCheck() {}

    /** Plays the script in a file; see {@link #of(Protocols, Lesson, Function)}. */
    public static Regression of(Protocols protocols, Path file, Function<String, ScenarioText> scenarios) {
        try {
            return of(protocols, Lesson.read(TextFile.read(file, LARGEST_SCRIPT)), scenarios);
        } catch (IOException | InputException wrong) {
            return Regression.notChecked("", "The file cannot be read: " + wrong.getMessage());
        }
    }

    /**
     * Plays a script.
     *
     * @param scenarios finds the scenario whose trial it continues, if it does
     */
    public static Regression of(Protocols protocols, Lesson script, Function<String, ScenarioText> scenarios) {
        if (!script.isRegression()) {
            return Regression.notChecked(
                    "", "A regression script must have the line '# regression: INVARIANT' before its first command.");
        }
        try {
            return OwnPlay.open(protocols, script, script.chapter(1), scenarios)
                    .regression()
                    .orElseThrow();
        } catch (InputException wrong) {
            return Regression.notChecked(script.regression(), "The script does not play: " + wrong.getMessage());
        }
    }
}
