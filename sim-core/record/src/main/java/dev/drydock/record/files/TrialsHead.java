package dev.drydock.record.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * The first entry of a file of trials that was written to its end.
 *
 * @param run what the shards of one run have in common
 * @param shard number of the shard, from 1; 1 for a whole run
 * @param shards number of all shards
 * @param series those of its trials' keys
 */
public record TrialsHead(String run, int shard, int shards, List<Long> series) {
    private static final TrialKey KEY = new TrialKey(0, 0);

    public TrialsHead {
        series = List.copyOf(series);
    }

    /**
     * Reads the head of a file; empty if it has none.
     *
     * @throws RecordFileException if the file cannot be read
     */
    public static Optional<TrialsHead> of(Path file) {
        try (FileChannel channel = FileChannel.open(file)) {
            return TrialFrame.read(channel, 0)
                    .filter(frame -> frame.key().equals(KEY))
                    .map(frame -> RunJson.MAPPER.readValue(frame.bytes(), TrialsHead.class));
        } catch (JacksonException ofAnotherVersion) {
            return Optional.empty();
        } catch (IOException problem) {
            throw RecordFileException.reading(file, problem);
        }
    }

    /** Begins a file. */
    public void writeTo(OutputStream out) throws IOException {
        out.write(TrialFrame.encode(KEY, RunJson.MAPPER.writeValueAsBytes(this)));
    }
}
