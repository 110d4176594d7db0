package dev.drydock.record.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/**
 * Lists the files from which a run was computed. It is stored as {@value #INDEX} beside their copies, which a run keeps in
 * its folder {@value #FOLDER}.
 *
 * @param absent names of env files that were looked for and did not exist
 * @param fromSource true if the run must be repeated from the text of its file and {@code settings}, because it
 *     needs data or model files that the resolved scenario no longer names
 * @param settings each {@code key=value}, as after {@code --set}; empty unless {@code fromSource}
 */
public record InputIndex(List<Entry> files, List<String> absent, boolean fromSource, List<String> settings) {
    public static final String FOLDER = "inputs";
    public static final String INDEX = "drydock-inputs.json";
    public static final InputIndex NONE = new InputIndex(List.of(), List.of(), false, List.of());

    private static final int DIGITS = 12;
    private static final int LONGEST_NAME = 80;
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    public InputIndex {
        files = List.copyOf(files);
        absent = List.copyOf(absent);
        settings = List.copyOf(settings);
    }

    /** What a file is for. */
    public enum Kind {
        PLUGIN,
        MANIFEST,
        VARIABLES,
        DATA,
        MODEL
    }

    /** What became of a file. */
    public enum Kept {
        COPIED,
        /** Copied without the values that may be secret and change no trial; size and hash are those of the copy. */
        REDACTED,
        /** Not copied, because the resolved scenario contains what was read from it. */
        IN_SCENARIO,
        /** Not copied, although a repetition needs it. */
        NAMED
    }

    /**
     * One file.
     *
     * @param name absolute or relative to the scenario's folder; for a plug-in, as it was given
     */
    public record Entry(String name, Kind kind, long bytes, String sha256, Kept kept) {
        public Entry {
            if (name == null
                    || kind == null
                    || kept == null
                    || !SHA_256.matcher(sha256).matches()) {
                throw new IllegalArgumentException("a file needs a name, a kind and a SHA-256");
            }
        }

        /** Returns the name without its folders. */
        public String shortName() {
            return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
        }

        /** Returns the name of its copy, which is valid on every system and cannot lead out of the folder. */
        public String copyName() {
            String plain = shortName().replaceAll("[^\\w.-]", "_");
            String end = plain.substring(Math.max(0, plain.length() - LONGEST_NAME));
            return "sha256-" + sha256.substring(0, DIGITS) + "-" + end
                    + (kind == Kind.PLUGIN && !end.endsWith(".jar") ? ".jar" : "");
        }

        /** Returns the same file, kept in another way. */
        public Entry as(Kept other) {
            return new Entry(name, kind, bytes, sha256, other);
        }
    }

    /** Returns the plug-ins, in the order in which they were given. */
    public List<Entry> plugins() {
        return files.stream().filter(file -> file.kind() == Kind.PLUGIN).toList();
    }

    /**
     * Reads the index in a folder of copies; empty if there is none.
     *
     * @throws RecordFileException if it cannot be read
     */
    public static Optional<InputIndex> in(Path folder) {
        Path file = folder.resolve(INDEX);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(RunJson.MAPPER
                    .readerFor(InputIndex.class)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .<InputIndex>readValue(Files.readAllBytes(file)));
        } catch (IOException problem) {
            throw RecordFileException.reading(file, problem);
        } catch (JacksonException problem) {
            throw RecordFileException.damaged(file, "", problem);
        }
    }

    /**
     * Writes the index into a folder of copies.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void write(Path folder) {
        PendingFile.write(folder.resolve(INDEX), out -> {
            out.write(RunJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(this));
            out.write('\n');
        });
    }
}
