package dev.drydock.cli.given;

import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.StoredInputs;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;

/** Reads scenarios and live data from recorded runs. */
public final class RecordedScenario {
    private RecordedScenario() {}

    /** Returns the files that the scenario of a run names: its copies, or else those beside its record. */
    public static ScenarioFiles files(RunFolder folder) {
        return StoredInputs.of(folder)
                .filesOnDemand(ScenarioFiles.beside(folder.file(RunFolder.RUN).toString()));
    }

    /**
     * Returns the resolved scenario of a run with its variants; for a live run, without the models that it sweeps.
     *
     * @param live the live run whose copies of files also serve its simulation
     */
    public static ScenarioLoader.Loaded loaded(RunRecord run, RunFolder folder, RunFolder live, Protocols protocols) {
        ScenarioText text = new ScenarioText(
                folder.file(RunFolder.RUN).toString(),
                run.scenario(),
                StoredInputs.of(folder).filesOnDemand(files(live)));
        ScenarioLoader loader = new ScenarioLoader(protocols);
        try {
            return new LiveFiles(folder).isLive()
                    ? loader.loadUnmodelled(text, List.of())
                    : loader.load(text, List.of());
        } catch (Mistakes e) {
            RunPlugins plugins = new RunPlugins(new GivenRun(folder, run));
            throw new InputException(
                    plugins.names().isEmpty()
                            ? "the scenario in " + text.name() + " is not supported by this version of Drydock: "
                                    + e.all().getFirst().message()
                            : "the scenario in " + text.name() + " needs " + plugins.named()
                                    + ", but this command does not load plug-ins");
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
