package dev.drydock.record.files;

import dev.drydock.record.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.SerializationFeature;

/**
 * Writes a trace as JSON, one event per line, while it happens. The file appears when it is {@link #commit committed};
 * if it is closed before that, it is deleted. A long trace is compressed.
 */
public final class TraceWriter implements Consumer<TraceEvent>, AutoCloseable {
    /** Maximum size that editors open without delay; traces of busy runs are ten times as large. */
    private static final long LONGEST_PLAIN = 16L << 20;

    private final TraceFile file;
    private final SequenceWriter events;
    private boolean empty = true;

    TraceWriter(RunFolder folder) {
        this(folder, LONGEST_PLAIN);
    }

    /**
     * @param longestPlain maximum size of an uncompressed trace, in bytes
     */
    TraceWriter(RunFolder folder, long longestPlain) {
        try {
            file = new TraceFile(folder, longestPlain);
        } catch (IOException problem) {
            throw RecordFileException.writing(folder.file(RunFolder.TRACE), problem);
        }
        // Write errors are reported when the buffer is full. The mapper must not close the stream that commit()
        // flushes.
        events = RunJson.MAPPER
                .writer()
                .without(SerializationFeature.INDENT_OUTPUT)
                .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .withRootValueSeparator("\n")
                .writeValues(file);
    }

    /**
     * Writes one event.
     *
     * @throws RecordFileException if it cannot be written
     */
    @Override
    public void accept(TraceEvent event) {
        try {
            events.write(event);
            empty = false;
        } catch (JacksonException problem) {
            throw failed(problem);
        }
    }

    /**
     * Puts the trace in place.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void commit() {
        try {
            events.close();
            if (!empty) {
                file.write('\n');
            }
            file.commit();
        } catch (JacksonException problem) {
            throw failed(problem);
        } catch (IOException problem) {
            throw RecordFileException.writing(file.path(), problem);
        }
    }

    /** Returns the path of the trace, once it is committed. */
    public Path path() {
        return file.path();
    }

    @Override
    public void close() {
        file.close();
    }

    private RecordFileException failed(JacksonException problem) {
        IOException cause = problem.getCause() instanceof IOException io ? io : new IOException(problem);
        return RecordFileException.writing(file.path(), cause);
    }
}
