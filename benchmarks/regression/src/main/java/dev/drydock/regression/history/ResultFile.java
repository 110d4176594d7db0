package dev.drydock.regression.history;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FullDisk;
import dev.drydock.record.files.Gzip;
import dev.drydock.regression.ComparedBenchmark;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * File with one line of JSON for each result. Several processes may add to it at the same time. A line truncated by a
 * crash or a full disk is skipped when the file is read, and the next result starts on a new line.
 */
public final class ResultFile {
    private static final int BEGINNING = 1 << 16;
    private static final int LINES_AT_A_TIME = 4_096;

    /** Java refuses a process a second lock on the same file instead of waiting for the first. */
    private static final ReentrantLock PROCESS = new ReentrantLock();

    /** A file of accepted counts names benchmarks too, but in a list. */
    private static final Pattern COUNTS = Pattern.compile("\"counts\"\\s*:\\s*\\[");

    private final Path path;

    private ResultFile(Path path) {
        this.path = path;
    }

    /** Returns where the results are saved. */
    public Path path() {
        return path;
    }

    /**
     * Opens a file for adding results, and creates it if it does not exist. Call it before measuring, to find out early
     * if results cannot be saved.
     *
     * @throws InputException if it contains something else or cannot be written
     */
    public static ResultFile of(Path path) {
        Path folder = path.toAbsolutePath().getParent();
        if (Files.isDirectory(path) || folder == null) {
            throw new InputException(
                    path + " is a folder: results need a file, such as " + path.resolve("results.jsonl"));
        }
        if (!Files.isDirectory(folder)) {
            throw new InputException("cannot save results to " + path + ": there is no folder " + folder);
        }
        if (Files.exists(path) ? !Files.isWritable(path) : !Files.isWritable(folder)) {
            throw new InputException("cannot save results to " + path + ": permission denied");
        }
        if (Files.isRegularFile(path)) {
            requireResults(path);
        }
        if (Files.isRegularFile(path) || !Files.exists(path)) {
            // Permissions do not show everything, such as a file system that does not allow new files.
            try {
                if (Files.exists(path) && Gzip.isCompressed(path)) {
                    throw new InputException("cannot save results to " + path + ": it is compressed; unpack it first");
                }
                Files.newOutputStream(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                        .close();
            } catch (IOException problem) {
                FullDisk.check(path, problem);
                throw new InputException("cannot save results to " + path + ": " + reason(problem));
            }
        }
        return new ResultFile(path);
    }

    /**
     * Adds a result.
     *
     * @throws IOException if it cannot be written; the file is then unchanged. The message is for the user
     */
    public void add(ComparedBenchmark result) throws IOException {
        byte[] line = (ResultJson.write(result) + "\n").getBytes(StandardCharsets.UTF_8);
        PROCESS.lock();
        // Closing any channel of a file releases the process's lock on it, so both are closed only at the end.
        try (FileChannel out = FileChannel.open(
                        path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
                FileChannel in = Files.isRegularFile(path) ? FileChannel.open(path, StandardOpenOption.READ) : null) {
            if (in == null) {
                writeAll(out, ByteBuffer.wrap(line));
            } else {
                lock(out);
                addWhole(in, out, line);
            }
        } catch (IOException problem) {
            throw new IOException("cannot save results to " + path + ": " + reason(problem), problem);
        } finally {
            PROCESS.unlock();
        }
    }

    /** Locks the file, waiting for other processes. */
    private static void lock(FileChannel channel) throws IOException {
        try {
            // Locks a byte beyond the content, because some systems do not allow reading a locked range.
            channel.lock(Long.MAX_VALUE - 1, 1, false);
        } catch (IOException unsupported) {
            // Without locks a line is still written as a whole, because the channel appends.
            return;
        }
    }

    private static void addWhole(FileChannel in, FileChannel out, byte[] line) throws IOException {
        long end = in.size();
        ByteBuffer last = ByteBuffer.allocate(1);
        boolean cutOff = end > 0 && in.read(last, end - 1) == 1 && last.get(0) != '\n';
        ByteBuffer text = ByteBuffer.allocate(line.length + 1);
        if (cutOff) {
            text.put((byte) '\n');
        }
        text.put(line).flip();
        try {
            writeAll(out, text);
            out.force(false);
        } catch (IOException problem) {
            out.truncate(end);
            throw problem;
        }
    }

    private static void writeAll(FileChannel out, ByteBuffer text) throws IOException {
        while (text.hasRemaining()) {
            out.write(text);
        }
    }

    /**
     * Contents of a file.
     *
     * @param warnings sentences about skipped lines
     */
    public record Contents(List<ComparedBenchmark> results, List<String> warnings) {
        public Contents {
            results = List.copyOf(results);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Reads all results, in the order of the file.
     *
     * @throws InputException if the file does not exist or contains something else
     */
    public static Contents read(Path path) {
        if (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
            throw new InputException(
                    path + " must be a regular file, which can be read twice: save its contents first");
        }
        requireResults(path);
        Reading reading = new Reading();
        try (BufferedReader lines = reader(path)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reading.add(line);
            }
        } catch (IOException problem) {
            throw unreadable(path, problem);
        }
        reading.finish();
        List<String> warnings = switch (reading.damaged) {
            case 0 -> List.of();
            case 1 -> List.of(path + ": line " + reading.first + " is not a complete result and was skipped");
            default ->
                List.of(path + ": " + reading.damaged
                        + " lines are not complete results and were skipped; the first is line " + reading.first);
        };
        return new Contents(reading.results, warnings);
    }

    /** Parses a batch of lines on all processors, and keeps the results in order. */
    private static final class Reading {
        private final List<ComparedBenchmark> results = new ArrayList<>();
        private final List<String> lines = new ArrayList<>();
        private int before;
        private int damaged;
        private int first;

        void add(String line) {
            lines.add(line);
            if (lines.size() == LINES_AT_A_TIME) {
                finish();
            }
        }

        void finish() {
            for (Optional<ComparedBenchmark> result :
                    lines.parallelStream().map(Reading::parse).toList()) {
                before++;
                result.ifPresent(results::add);
                if (result.isEmpty()
                        && !lines.get((before - 1) % LINES_AT_A_TIME).isBlank()) {
                    first = damaged++ == 0 ? before : first;
                }
            }
            lines.clear();
        }

        private static Optional<ComparedBenchmark> parse(String line) {
            try {
                return line.isBlank() ? Optional.empty() : Optional.of(ResultJson.read(line));
            } catch (IllegalArgumentException cutOff) {
                return Optional.empty();
            }
        }
    }

    /** Replaces malformed characters, so that they affect only their own line. */
    private static BufferedReader reader(Path path) throws IOException {
        return new BufferedReader(new InputStreamReader(Gzip.open(path), StandardCharsets.UTF_8), BEGINNING);
    }

    /** Returns true if a path is a readable file whose first line is a result. */
    public static boolean beginsWithResult(Path path) {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            String beginning = new String(in.readNBytes(BEGINNING), StandardCharsets.UTF_8);
            return beginning.lines().findFirst().flatMap(Reading::parse).isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Rejects a file that begins with something else; an empty file is allowed. */
    private static void requireResults(Path path) {
        String beginning;
        try (InputStream in = Gzip.open(path)) {
            beginning = new String(in.readNBytes(BEGINNING), StandardCharsets.UTF_8).strip();
        } catch (IOException problem) {
            throw unreadable(path, problem);
        }
        if (beginning.startsWith("[") && beginning.contains("\"jmhVersion\"")) {
            throw new InputException(path + " is JMH's own report, which contains no comparisons: use a file"
                    + " written by 'drydock bench --against BASELINE --save FILE'");
        }
        if (!beginning.isEmpty()
                && !(beginning.startsWith("{")
                        && beginning.contains("\"benchmark\"")
                        && !COUNTS.matcher(beginning).find())) {
            throw new InputException(path + " is not a results file: it must contain one line of JSON for each"
                    + " result, as written by 'drydock bench --against BASELINE --save FILE'");
        }
    }

    private static InputException unreadable(Path path, IOException problem) {
        return new InputException("cannot read results from " + path + ": " + reason(problem));
    }

    private static String reason(IOException problem) {
        return switch (problem) {
            case NoSuchFileException missing -> "no such file";
            case AccessDeniedException denied -> "permission denied";
            default -> problem.getMessage() == null ? "input/output error" : problem.getMessage();
        };
    }
}
