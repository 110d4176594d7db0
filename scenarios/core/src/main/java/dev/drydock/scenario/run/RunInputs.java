package dev.drydock.scenario.run;

import dev.drydock.manifest.files.Redaction;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.files.InputIndex;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.record.files.InputIndex.Kept;
import dev.drydock.record.files.InputIndex.Kind;
import dev.drydock.record.files.PendingFile;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.DeployedFiles;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * All files from which a run is computed, with their SHA-256: plug-ins, manifests with what they include, env files, data
 * files and the model. {@link StoredInputs} reads the scenario from their copies, with the same trials and fingerprints.
 *
 * <pre>{@code
 * RunInputs.of(run).copyTo(folder);                               // here
 * TrialSource source = StoredInputs.in(folder).simulator();       // on another machine
 * }</pre>
 *
 * <p>Copies of manifests and env files lack the values that may be secret; see {@link Redaction}.
 */
public final class RunInputs {
    /** A larger file is not copied into the folder of a run, only named. */
    public static final long LARGEST_KEPT = 64L << 20;

    /** @param entry as the folder of a run lists it */
    private record Input(Entry entry, InputContent content) {}

    private final List<Input> inputs = new ArrayList<>();
    private final List<String> absent = new ArrayList<>();
    private final List<Entry> inherited = new ArrayList<>();
    private final boolean fromSource;
    private final List<String> settings;

    private RunInputs(ScenarioRun run) throws IOException {
        NotedFiles noted = (NotedFiles) run.text().files();
        fromSource = needsSource(run);
        settings = fromSource ? run.settings().stream().map(Setting::text).toList() : List.of();
        for (Path jar : run.protocols().jars()) {
            add(StoredInputs.originalName(jar), Kind.PLUGIN, InputContent.of(jar), Kept.COPIED);
        }
        addFiles(noted, new Redaction(noted.source(), projects(run)));
    }

    /**
     * Reads and hashes the files of a run. Call it before the run begins, while they are as the scenario read them.
     *
     * @throws EnvironmentException if a file can no longer be read
     */
    public static RunInputs of(ScenarioRun run) {
        try {
            return new RunInputs(run);
        } catch (IOException e) {
            throw new EnvironmentException("cannot read a file of this run: " + e.getMessage(), e);
        }
    }

    /** Returns where the files of a run are, without reading them. */
    public static List<Path> paths(ScenarioRun run) {
        NotedFiles noted = (NotedFiles) run.text().files();
        return Stream.concat(
                        run.protocols().jars().stream(),
                        noted.all().stream().map(file -> noted.source().locate(file.name(), file.kind())))
                .toList();
    }

    /**
     * The resolved scenario has the values of data files and of the model in place of their names. That is not enough for a
     * sweep over such a value. It also lacks the values that the model replaced, which loads and live runs refer to.
     */
    static boolean needsSource(ScenarioRun run) {
        NotedFiles noted = (NotedFiles) run.text().files();
        return noted.all().stream().anyMatch(file -> file.kind() == ScenarioFiles.Kind.MODEL)
                || run.loaded().variants().stream()
                        .flatMap(variant -> variant.settings().keySet().stream())
                        .anyMatch(noted::hasDataAt);
    }

    private static List<Redaction.Project> projects(ScenarioRun run) {
        return revisions(run).stream()
                .map(files ->
                        new Redaction.Project(DeployedFiles.names(files.files()), files.options(), files.imported()))
                .toList();
    }

    /** Returns each group of manifests that the scenario or a variant reads, once. */
    static List<DeployedFiles> revisions(ScenarioRun run) {
        return Stream.concat(
                        Stream.of(run.loaded().scenario()),
                        run.loaded().variants().stream().map(Variant::scenario))
                .flatMap(scenario -> scenario.nodes().flatMap(Nodes::deployed).stream())
                .flatMap(Deployed::revisions)
                .distinct()
                .toList();
    }

    private void addFiles(NotedFiles noted, Redaction redaction) throws IOException {
        Map<NotedFiles.Noted, Kept> present = new LinkedHashMap<>();
        for (NotedFiles.Noted file : noted.all()) {
            if (!Files.exists(noted.source().locate(file.name(), file.kind()))
                    || Files.isDirectory(noted.source().locate(file.name(), file.kind()))) {
                absent.add(NotedFiles.listed(file.name()));
            } else if (file.kind() == ScenarioFiles.Kind.VARIABLES) {
                redaction.addVariables(file.name());
                present.put(file, Kept.COPIED);
            } else if (file.kind() == ScenarioFiles.Kind.MANIFEST) {
                present.put(file, redaction.addManifest(file.name()) ? Kept.COPIED : Kept.NAMED);
            } else {
                present.put(file, fromSource ? Kept.COPIED : Kept.IN_SCENARIO);
            }
        }
        SortedMap<Path, String> redacted = redaction.redacted();
        for (Map.Entry<NotedFiles.Noted, Kept> each : present.entrySet()) {
            NotedFiles.Noted file = each.getKey();
            String text = redacted.get(file.name().normalize());
            add(
                    NotedFiles.listed(file.name()),
                    Kind.valueOf(file.kind().name()),
                    text == null
                            ? InputContent.of(noted.source().locate(file.name(), file.kind()))
                            : InputContent.of(text),
                    text == null ? each.getValue() : Kept.REDACTED);
        }
    }

    private void add(String name, Kind kind, InputContent content, Kept wanted) {
        Kept kept = wanted == Kept.COPIED && content.size() > LARGEST_KEPT ? Kept.NAMED : wanted;
        inputs.add(new Input(new Entry(name, kind, content.size(), content.sha256(), kept), content));
    }

    /** Also lists the files whose values an earlier run put into the scenario that this one repeats. */
    public void inherit(InputIndex earlier) {
        earlier.files().stream().filter(file -> file.kept() == Kept.IN_SCENARIO).forEach(inherited::add);
    }

    /** Returns the files as the folder of a run lists them. */
    public List<Entry> files() {
        return inputs.stream().map(Input::entry).toList();
    }

    /**
     * Copies all files, whatever their size, into a folder without subfolders, for a machine that gets the run's {@code
     * TrialOrder}s. Writes an index even if there are no files.
     *
     * @return the files written, the index last
     * @throws EnvironmentException if a file has changed since {@link #of}, or cannot be written
     */
    public List<Path> copyTo(Path folder) {
        RunFolder.create(folder);
        List<Entry> entries = new ArrayList<>();
        for (Input input : inputs) {
            if (!copied(input, folder)) {
                throw new EnvironmentException(
                        input.entry().name() + " has changed since the run began; start the run again", null);
            }
            entries.add(
                    input.entry().kept() == Kept.REDACTED
                            ? input.entry()
                            : input.entry().as(Kept.COPIED));
        }
        new InputIndex(entries, absent, fromSource, settings).write(folder);
        return Stream.concat(entries.stream().map(Entry::copyName).distinct(), Stream.of(InputIndex.INDEX))
                .map(folder::resolve)
                .toList();
    }

    /**
     * Lists all files in the folder of a run, and copies those that a repetition needs. Writes nothing if there are none.
     *
     * @return the files that a repetition needs but that were only named
     * @throws RecordFileException if a file cannot be written
     */
    public List<Entry> keepIn(RunFolder run) {
        if (inputs.isEmpty() && inherited.isEmpty()) {
            return List.of();
        }
        Path folder = RunFolder.create(run.file(InputIndex.FOLDER)).path();
        List<Entry> entries = new ArrayList<>();
        for (Input input : inputs) {
            Kept kept = input.entry().kept();
            boolean wanted = kept == Kept.COPIED || kept == Kept.REDACTED;
            entries.add(wanted && !copied(input, folder) ? input.entry().as(Kept.NAMED) : input.entry());
        }
        entries.addAll(inherited);
        new InputIndex(entries, absent, fromSource, settings).write(folder);
        return entries.stream().filter(entry -> entry.kept() == Kept.NAMED).toList();
    }

    /** Returns false if the original is no longer what it was. */
    private static boolean copied(Input input, Path folder) {
        Path copy = folder.resolve(input.entry().copyName());
        try (PendingFile file = PendingFile.of(copy)) {
            if (!input.content().copy(file.stream()).equals(input.entry().sha256())) {
                return false;
            }
            file.commit();
            return true;
        } catch (NoSuchFileException gone) {
            return false;
        } catch (IOException e) {
            throw RecordFileException.copying(input.entry().name(), copy, e);
        }
    }
}
