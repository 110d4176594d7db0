package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.InputIndex;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.record.files.InputIndex.Kept;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.text.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The copies that {@link RunInputs} has made. Each is checked against its SHA-256 before it is used. */
public final class StoredInputs {
    private final Path folder;
    private final InputIndex index;

    private StoredInputs(Path folder, InputIndex index) {
        this.folder = folder;
        this.index = index;
    }

    /**
     * Opens a folder of copies; one without an index has no files.
     *
     * @throws RecordFileException if the index is damaged
     */
    public static StoredInputs in(Path folder) {
        return new StoredInputs(folder, InputIndex.in(folder).orElse(InputIndex.NONE));
    }

    /** Opens the copies in the folder of a run. */
    public static StoredInputs of(RunFolder run) {
        return in(run.file(InputIndex.FOLDER));
    }

    /** Returns the name of a jar without its folders; for a copy, that of its original. */
    static String originalName(Path jar) {
        Path whole = jar.toAbsolutePath().normalize();
        String name = String.valueOf(whole.getFileName());
        return in(whole.resolveSibling("")).index.plugins().stream()
                .filter(plugin -> plugin.copyName().equals(name))
                .map(Entry::name)
                .findFirst()
                .orElse(name);
    }

    public InputIndex index() {
        return index;
    }

    /** Returns where the copy of a file is, or would be. */
    public Path copyOf(Entry file) {
        return folder.resolve(file.copyName());
    }

    /**
     * Returns a text that is equal for plug-ins that are the same, however they were packed. That of a plug-in whose copy
     * cannot be read is only equal for the same bytes.
     */
    public String codeOf(Entry plugin) {
        try {
            return CodeDigest.of(copyOf(plugin));
        } catch (EnvironmentException unreadable) {
            return plugin.sha256();
        }
    }

    /**
     * Returns the jars of the plug-ins, without loading them.
     *
     * @throws InputException if one is missing or has another hash
     */
    public List<Path> plugins() {
        return index.plugins().stream()
                .map(jar -> checked(jar, copyOf(jar), "give the jar with --plugin"))
                .toList();
    }

    /**
     * Returns the files for a {@link ScenarioText}: the copies, in place of the files of the same names, and
     * under their own names.
     *
     * @param others finds files without a copy; those that the run used must have the same hash
     * @throws InputException if a file that the run needs is missing or has another hash
     */
    public ScenarioFiles files(ScenarioFiles others) {
        Map<String, Path> found = new TreeMap<>();
        // An env file that has appeared since must not change the run.
        index.absent()
                .forEach(
                        name -> found.put(name, folder.resolve(InputIndex.INDEX).resolve("absent")));
        for (Entry file : index.files()) {
            if (file.kind() != InputIndex.Kind.PLUGIN && file.kept() != Kept.IN_SCENARIO) {
                Path original = others.locate(
                        Path.of(file.name()),
                        ScenarioFiles.Kind.valueOf(file.kind().name()));
                Path copy = copyOf(file);
                boolean useOriginal = file.kept() == Kept.NAMED && !Files.exists(copy) && Files.exists(original);
                Path same = checked(file, useOriginal ? original : copy, "run the scenario's own file");
                found.put(file.name(), same);
                found.put(file.copyName(), same);
            }
        }
        return (name, kind) -> {
            Path copy = found.get(NotedFiles.listed(name));
            return copy != null ? copy : others.locate(name, kind);
        };
    }

    /** Like {@link #files}, but checks the files only when one is needed. */
    public ScenarioFiles filesOnDemand(ScenarioFiles others) {
        return new ScenarioFiles() {
            private ScenarioFiles checked;

            @Override
            public synchronized Path locate(Path name, Kind kind) {
                if (checked == null) {
                    checked = files(others);
                }
                return checked.locate(name, kind);
            }
        };
    }

    /**
     * Returns a simulator for the orders of the run, which loads the plug-ins.
     *
     * @throws InputException if a copy is missing or has another hash
     */
    public TrialSimulator simulator() {
        return new TrialSimulator(
                plugins(),
                files(ScenarioFiles.beside(folder.resolve(InputIndex.INDEX).toString())));
    }

    private Path checked(Entry file, Path path, String otherwise) {
        if (!Files.isRegularFile(path)) {
            throw new InputException("the run needs " + file.name() + " with SHA-256 " + file.sha256() + ", which "
                    + (file.kept() == Kept.NAMED ? "was not copied into its folder" : "is missing from its folder")
                    + "; copy it to " + copyOf(file) + ", or " + otherwise);
        }
        String actual = sha256(path);
        if (!actual.equals(file.sha256())) {
            throw new InputException(path + " is damaged or was changed: its SHA-256 must be " + file.sha256()
                    + ", not " + actual + "; restore it, or " + otherwise);
        }
        return path;
    }

    /**
     * Returns the SHA-256 of a file, as an index lists it.
     *
     * @throws EnvironmentException if it cannot be read
     */
    public static String sha256(Path file) {
        try {
            return InputContent.of(file).sha256();
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
