package dev.drydock.cli.given;

import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;

/** Reads scenarios and live data from recorded runs. */
public final class RecordedScenario {
    private RecordedScenario() {}

    /** Returns the resolved scenario of a run with its variants. */
    public static ScenarioLoader.Loaded loaded(RunRecord run, RunFolder folder, Protocols protocols) {
        try {
            return new ScenarioLoader(protocols)
                    .load(new ScenarioText(folder.file(RunFolder.RUN).toString(), run.scenario()), List.of());
        } catch (Mistakes e) {
            throw new InputException("the scenario in " + folder.file(RunFolder.RUN)
                    + " is not supported by this version of Drydock: "
                    + e.all().getFirst().message());
        }
    }

    /** Returns what a live run measured. */
    public static dev.drydock.record.LiveRecord live(RunFolder folder) {
        return new LiveFiles(folder)
                .live()
                .orElseThrow(() -> new InputException(
                        folder.path() + " is not the folder of a live run: it contains no " + LiveFiles.LIVE));
    }
}
