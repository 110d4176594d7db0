package dev.drydock.cli.given;

import dev.drydock.imports.Importer;
import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.PresetFit;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Scenario that a command was given: a file, the name of a ready-made scenario, or the scenario of a recorded run.
 *
 * @param file the scenario file, which may no longer exist for a recorded run
 * @param source the text of the file
 * @param text the same, with the settings of the run, except those in {@link #settings}
 */
public record GivenScenario(Path file, ScenarioText source, ScenarioText text, Optional<GivenRun> run) {
    private static final int MAX_TRIALS = 10_000;

    /**
     * Seeds below this are assumed to be a run's: seeds of trials are drawn from all 64-bit numbers, and hardly any is
     * smaller.
     */
    private static final long SHORTEST_DRAWN = 1L << 40;

    /**
     * Finds the trial of the recorded run that has this seed. Records contain the seeds of trials, but {@code --seed}
     * takes the seed of a run. Empty if no trial has it.
     */
    public OptionalInt trialWith(Long seed, ScenarioLoader loader) {
        if (seed == null || Math.abs(seed) < SHORTEST_DRAWN) {
            return OptionalInt.empty();
        }
        return loader.tree(text, after(List.of())) instanceof Map<?, ?> scenario
                        && scenario.get("seed") instanceof Number root
                ? TrialSeeds.numberOf(root.longValue(), seed, MAX_TRIALS)
                : OptionalInt.empty();
    }

    /** Returns it with another way to find the files that it names. */
    public GivenScenario finding(UnaryOperator<ScenarioFiles> through) {
        ScenarioFiles files = through.apply(text.files());
        return new GivenScenario(
                file,
                new ScenarioText(source.name(), source.text(), files),
                new ScenarioText(text.name(), text.text(), files),
                run);
    }

    /** Returns the scenario with which a recorded search began; the run's own lists the points. */
    public GivenScenario before(SearchRecord search) {
        String began = run.orElseThrow().inputs().index().fromSource() ? source.text() : search.scenario();
        return new GivenScenario(file, source, new ScenarioText(text.name(), began, text.files()), run);
    }

    /** Shortest argument that names this scenario in the current folder. */
    public String shortest() {
        return run.map(there -> there.folder().path().toString()).orElseGet(() -> Library.shortest(file));
    }

    /** Returns the settings of a recorded run that its text lacks, each {@code key=value}; usually none. */
    public List<String> settings() {
        Stream<String> typed = run.filter(there -> text.text().equals(source.text())).stream()
                .flatMap(there -> there.inputs().index().settings().stream());
        return Stream.concat(
                        typed, run.filter(GivenRun::couldOnlyStartCold).stream().map(there -> "measure.start=cold"))
                .toList();
    }

    /**
     * Returns its own settings followed by these, for a command or a script that opens it again. The run's model has the
     * name of its copy there, because a whole path {@linkplain #textWith means the file as it is now}.
     */
    public List<String> repeatable(List<String> typed) {
        return Stream.concat(settings().stream().map(this::ofCopy), typed.stream())
                .toList();
    }

    private String ofCopy(String setting) {
        return run.stream()
                .flatMap(there -> there.inputs().index().files().stream())
                .filter(input -> Setting.parse(setting).path().equals("model"))
                .filter(input -> Path.of(input.name()).isAbsolute() && setting.contains(input.name()))
                .map(input -> "model=" + YamlPrinter.flow(input.copyName()))
                .findFirst()
                .orElse(setting);
    }

    /** Returns its own settings followed by these. */
    List<Setting> after(List<Setting> typed) {
        return Stream.concat(settings().stream().map(Setting::parse), typed.stream())
                .toList();
    }

    /** Returns true if, with these settings, every variant has a group of Raft nodes and none names a preset. */
    public boolean takesPreset(List<Setting> settings) {
        return PresetFit.takesPreset(text, after(settings));
    }

    /**
     * Reads the scenario for a run, whose record then names the file as it was written. That of a record lists every key
     * whether it matters or not, so it gets no warnings about keys without effect.
     */
    public ScenarioRun toRun(List<Setting> settings, Protocols protocols) {
        try {
            ScenarioRun read = ScenarioRun.of(textWith(settings), after(settings), protocols)
                    .writtenAs(source);
            return run.isEmpty() ? read : read.withoutRemarks();
        } catch (Mistakes wrong) {
            checkRecord(protocols);
            throw run.isEmpty() ? pointingToImport(file, wrong) : wrong;
        }
    }

    /** Returns the text for these settings. A model that they give by its whole path is that file, and not the run's copy of it. */
    public ScenarioText textWith(List<Setting> typed) {
        if (run.isEmpty() || typed.stream().noneMatch(setting -> setting.path().equals("model"))) {
            return text;
        }
        return new ScenarioText(text.name(), text.text(), (name, kind) -> {
            Path found = text.files().locate(name, kind);
            return kind == ScenarioFiles.Kind.MODEL && name.isAbsolute() ? name : found;
        });
    }

    /** Replaces the errors of a file that should be imported; they could quote its secrets. A table has other uses too. */
    private static Mistakes pointingToImport(Path file, Mistakes wrong) {
        return Importer.formatOf(file)
                .filter(format -> !file.toString().endsWith(".csv"))
                .map(format -> Mistakes.ofFile(
                        file.toString(),
                        "it is a file to import (" + format + "), not a scenario: 'drydock import " + file
                                + " --scenario NEW.yaml' converts it"))
                .orElse(wrong);
    }

    /**
     * Explains why the scenario of a record cannot be read, if so. Positions of errors would not help: they are in a text
     * that the user has never seen.
     */
    public void checkRecord(Protocols protocols) {
        if (run.isEmpty()) {
            return;
        }
        run.get().inputs().files(ScenarioFiles.beside(file.toString()));
        try {
            new ScenarioLoader(protocols).load(text, after(List.of()));
        } catch (Mistakes wrong) {
            RunPlugins plugins = new RunPlugins(run.get());
            Mistake first = wrong.all().getFirst();
            String made = "it was made by Drydock " + run.get().record().version()
                    + (plugins.names().isEmpty() ? "" : " with " + plugins.named());
            throw new InputException(
                    plugins.advice()
                            .filter(advice -> protocols.jars().isEmpty())
                            .orElse("the scenario of " + shortest() + " cannot be read (" + made + "): "
                                    + (first.path().isEmpty() ? "" : first.path() + ": ") + first.message()),
                    wrong);
        }
    }

    /**
     * Reads the scenario.
     *
     * @throws Mistakes if the file does not exist or is not text
     */
    public static GivenScenario named(String word) {
        Optional<GivenRun> run = GivenRun.named(word);
        if (run.isPresent()) {
            RunRecord record = run.get().record();
            // Files without a copy are relative to the original location of the scenario.
            Path file = run.get().scenario();
            ScenarioFiles files = run.get().inputs().filesOnDemand(ScenarioFiles.beside(file.toString()));
            ScenarioText source = new ScenarioText(file.toString(), record.source(), files);
            // Only the resolved scenario of a search has the points that it tried.
            boolean fromSource =
                    record.search() == null && run.get().inputs().index().fromSource();
            return new GivenScenario(
                    file, source, fromSource ? source : new ScenarioText(source.name(), record.scenario(), files), run);
        }
        Path file = Library.find(word);
        try {
            ScenarioText text = ScenarioText.read(file);
            return new GivenScenario(file, text, text, Optional.empty());
        } catch (Mistakes wrong) {
            throw pointingToImport(file, wrong);
        }
    }
}
