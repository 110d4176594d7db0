package dev.drydock.scenario.data;

import dev.drydock.record.files.Gzip;
import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.Unclear;
import dev.drydock.scenario.text.UnreadableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The text of a data file, and notes on what its reader ignored or assumed. A large file is not kept in memory, but
 * read again for each pass.
 */
public final class DataFile {
    /** Files up to this size are kept in memory. */
    public static final long LARGEST_KEPT = 64L << 20;

    private static final int START = 1 << 18;
    private static final int LONGEST_ROW = 1 << 23;

    private final String name;
    /** All of a small file, or the first lines of a large one. */
    private final String text;

    private final Optional<Source> large;
    private final List<Unclear> notes = new ArrayList<>();
    private Optional<WideBuckets> wideBuckets = Optional.empty();
    private boolean lacksUnit;

    /** Receives lines, numbered from 1. */
    interface LineVisitor {
        void visit(int number, String line);
    }

    /** The bytes of a file as they are stored, which can be read again. */
    public interface Source {
        InputStream open() throws IOException;

        /** Opens the content, which differs from the bytes if they are compressed. */
        default InputStream content() throws IOException {
            return Gzip.unpacked(open());
        }
    }

    private DataFile(String name, String text, Optional<Source> large) {
        this.name = name;
        this.text = text;
        this.large = large;
    }

    /** A file with this name, for messages, and this text. */
    public static DataFile of(String name, String text) {
        return new DataFile(name, text, Optional.empty());
    }

    /** A file with this name and these bytes, which are not compressed. */
    public static DataFile of(String name, byte[] bytes) throws UnreadableFile {
        return of(name, decoded(name, bytes));
    }

    private static String decoded(String name, byte[] bytes) throws UnreadableFile {
        try {
            return TextFile.decodeData(bytes);
        } catch (UnreadableFile e) {
            if (e.line() > 0) {
                throw e;
            }
            throw Formats.notRead(name, e.reason());
        }
    }

    /** A file in UTF-8 that is read again for each pass. */
    public static DataFile streamed(String name, Source source) throws IOException {
        byte[] start;
        try (InputStream in = source.content()) {
            start = in.readNBytes(START);
        }
        int end = start.length;
        while (end > 0 && start[end - 1] != '\n' && start[end - 1] != '\r') {
            end--;
        }
        if (start.length > 1 && (start[0] & 0xFE) == 0xFE && (start[1] & 0xFE) == 0xFE) {
            throw new IllegalArgumentException("the file '" + name + "' must be in UTF-8, not UTF-16, because it has"
                    + " more than " + (LARGEST_KEPT >> 20) + " MiB: save it as UTF-8");
        }
        return new DataFile(name, decoded(name, end == 0 ? start : Arrays.copyOf(start, end)), Optional.of(source));
    }

    /** Returns the same text, with notes that are kept apart. */
    DataFile withOwnNotes() {
        return new DataFile(name, text, large);
    }

    /** Runs a reader, and drops the notes that it adds. */
    <T> T withoutNotes(Supplier<T> reader) {
        int before = notes.size();
        T result = reader.get();
        notes.subList(before, notes.size()).clear();
        return result;
    }

    String name() {
        return name;
    }

    /** The whole text; empty if the file is too large to be kept. */
    Optional<String> whole() {
        return large.isPresent() ? Optional.empty() : Optional.of(text);
    }

    /** The first lines, from which the format is recognised. */
    String start() {
        int end = text.length() <= START ? -1 : text.indexOf('\n', START);
        return end < 0 ? text : text.substring(0, end + 1);
    }

    /** Opens the text from its beginning. */
    Pass open() throws IOException {
        return large.isPresent()
                ? new Pass(new InputStreamReader(large.get().content(), StandardCharsets.UTF_8), LONGEST_ROW)
                : new Pass(new StringReader(text), Long.MAX_VALUE);
    }

    /** Visits all lines, without the spaces around them. */
    void lines(LineVisitor visitor) {
        try (Pass pass = open()) {
            char[] buffer = new char[1 << 13];
            StringBuilder line = new StringBuilder();
            int number = 0;
            char before = ' ';
            for (int read = pass.read(buffer); read >= 0; read = pass.read(buffer)) {
                int from = 0;
                for (int i = 0; i < read; i++) {
                    char c = buffer[i];
                    if (c == '\r' || (c == '\n' && before != '\r')) {
                        visitor.visit(
                                ++number,
                                line.append(buffer, from, i - from).toString().strip());
                        line.setLength(0);
                        pass.rowEnded(number);
                    }
                    from = c == '\r' || c == '\n' ? i + 1 : from;
                    before = c;
                }
                line.append(buffer, from, read - from);
            }
            visitor.visit(number + 1, line.toString().strip());
        } catch (IOException e) {
            throw refused("cannot be read: " + e.getMessage());
        }
    }

    /**
     * Records something that was ignored or assumed, and that could change the answer.
     *
     * @param what continues the key that names the file to a sentence
     * @param advice how to avoid it
     */
    void note(String what, String advice) {
        notes.add(new Unclear(what, advice));
    }

    void note(WideBuckets buckets) {
        wideBuckets = Optional.of(buckets);
    }

    /** The buckets over which its times were spread, if they are wide. */
    Optional<WideBuckets> wideBuckets() {
        return wideBuckets;
    }

    /** Returns true if the times were refused, or taken for seconds, because they have no unit. */
    public boolean lacksUnit() {
        return lacksUnit;
    }

    /** Records that the times have no unit, and gives an error that reason. */
    DataFault withoutUnit(DataFault fault) {
        lacksUnit = true;
        return fault.because("the latencies must have a unit");
    }

    /** Notes that bounds without a unit are taken for seconds. */
    void assumeSeconds() {
        lacksUnit = true;
        note("takes the bounds in " + quoted() + " for seconds", "add 'unit: 1s' beside 'file:', or their true unit");
    }

    /** What was ignored or assumed so far. */
    public List<Unclear> notes() {
        return List.copyOf(notes);
    }

    /** The name in quotes, for messages. */
    String quoted() {
        return "'" + name + "'";
    }

    /** An error about the file as a whole. */
    DataFault wrong(String what) {
        return new DataFault("the file " + quoted() + " " + what, 0, "");
    }

    /** An error about one line; 0 if the format has no lines. */
    DataFault wrong(int line, String what) {
        return new DataFault(name + (line > 0 ? ", line " + line : "") + ": " + what, line, "");
    }

    /** An error about the whole file that quotes nothing from it, and names no key. */
    DataFault refused(String what) {
        return wrong(what).because("the file " + what);
    }

    /** An error about one line that quotes nothing from it, and names no key. */
    DataFault refused(int line, String what) {
        return wrong(line, what).because(what);
    }

    /** One pass over the text. It refuses a row that would fill the memory, as after a quote that is never closed. */
    final class Pass extends Reader {
        private final Reader in;
        private final long longest;
        private long sinceRow;
        private int lastLine;
        private boolean begun;

        private Pass(Reader in, long longest) {
            this.in = in;
            this.longest = longest;
        }

        void rowEnded(int line) {
            sinceRow = 0;
            lastLine = line;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int read = in.read(buffer, offset, length);
            if (!begun && read > 0 && buffer[offset] == '\uFEFF') {
                buffer[offset] = ' ';
            }
            begun = true;
            sinceRow += read;
            if (sinceRow > longest) {
                throw refused(
                        lastLine + 1,
                        "a row must have at most " + (longest >> 20) + " MiB: look for a quote that is not closed");
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
