package dev.drydock.scenario.keys;

import dev.drydock.record.files.Gzip;
import dev.drydock.scenario.data.DataFile;
import dev.drydock.scenario.data.RecentFiles;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.text.NearbyFiles;
import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.YamlValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads values of scenario files from data files. */
public final class DataFiles {
    /** A list of durations. */
    static final Form<List<Long>> TIMES = new ListForm<>(Forms.DURATION, false);

    static final String ABOUT_DECIMAL =
            "Decimal sign of the file, point or comma, if its numbers are ambiguous: 1.285 may be 1285.";

    private static final long LARGEST_BYTES = 1L << 30;

    private DataFiles() {}

    /**
     * What to read from a file; equal questions have equal answers.
     *
     * @param file as named in the scenario
     * @param settings the values on which the reader depends
     */
    record Question(String file, Object settings) {}

    /**
     * Reads values from a file. Errors in the file, and what the reader ignored or assumed, are reported at the value
     * that names it.
     *
     * @param reader returns an immutable answer
     */
    static <T> Optional<T> read(YamlValue value, Question question, Class<T> type, Function<DataFile, T> reader) {
        String file = question.file();
        try {
            Path path = value.resolved(file);
            if (!Files.exists(path)) {
                return value.mistake("cannot read the file '" + file + "': no such file"
                        + NearbyFiles.of(
                                path,
                                "tables",
                                other -> other.toString().matches("(?i).*\\.(csv|tsv|jtl|log|jsonl|hgrm|hlog|gz)")));
            }
            RecentFiles.Read read = read(path, question, reader);
            read.notes().forEach(value::note);
            return Optional.of(type.cast(read.answer()));
        } catch (IOException e) {
            return value.mistake("cannot read the file '" + file + "': " + e.getMessage());
        } catch (InvalidPathException e) {
            return value.mistake("'" + file + "' cannot be the name of a file");
        } catch (IllegalArgumentException e) {
            return value.mistake(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Opens a file that no scenario names, within the same limits.
     *
     * @param name for messages
     */
    public static DataFile open(Path path, String name) throws IOException {
        return Stored.at(path).open(name);
    }

    private static RecentFiles.Read read(Path path, Question question, Function<DataFile, ?> reader)
            throws IOException {
        Stored stored = Stored.at(path);
        RecentFiles.Key key;
        try (InputStream in = stored.source().open()) {
            key = RecentFiles.Key.of(in, question);
        }
        Optional<RecentFiles.Read> known = RecentFiles.get(key);
        if (known.isPresent()) {
            return known.get();
        }
        DataFile file = stored.open(question.file());
        RecentFiles.Read read = new RecentFiles.Read(reader.apply(file), file.notes());
        RecentFiles.put(key, read);
        return read;
    }

    /** A file before it is unpacked; the bytes of a large one are not kept. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Stored(long size, boolean large, byte[] bytes, DataFile.Source source) {
        static Stored at(Path path) throws IOException {
            long size = Files.isRegularFile(path) && Files.isReadable(path) ? Files.size(path) : 0;
            if (size > LARGEST_BYTES) {
                throw tooLarge("not " + (size >> 20));
            }
            boolean large = size > DataFile.LARGEST_KEPT;
            byte[] bytes = large ? new byte[0] : TextFile.bytes(path, DataFile.LARGEST_KEPT);
            DataFile.Source source = () -> large ? Files.newInputStream(path) : new ByteArrayInputStream(bytes);
            return new Stored(size, large, bytes, source);
        }

        DataFile open(String name) throws IOException {
            // This also finds damage before any of it can be taken for an error in a line.
            long unpacked = large || Gzip.begins(bytes) ? Gzip.size(source.content(), LARGEST_BYTES) : size;
            if (unpacked > LARGEST_BYTES) {
                throw tooLarge("but has more when unpacked");
            }
            return large || unpacked > DataFile.LARGEST_KEPT
                    ? DataFile.streamed(name, source)
                    : DataFile.of(name, TextFile.unpacked(bytes, DataFile.LARGEST_KEPT));
        }
    }

    private static IOException tooLarge(String found) {
        return new IOException("it must have at most " + (LARGEST_BYTES >> 20) + " MiB, " + found
                + ": keep only the period that you want to simulate");
    }

    /** Returns the schema of a file name. */
    static Map<String, Object> schema(String about) {
        Map<String, Object> file = new LinkedHashMap<>();
        file.put("type", "string");
        file.put("description", about);
        return file;
    }
}
