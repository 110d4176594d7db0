package dev.drydock.record.files;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The file of a trace: {@value RunFolder#TRACE} if it is short enough for an editor, otherwise {@value
 * RunFolder#COMPRESSED_TRACE}. All traces are compressed while they are written; a short one is unpacked at the end.
 */
final class TraceFile extends OutputStream {
    private final RunFolder folder;
    private final long longest;
    private final OutputStream compressing;
    private final MissingFolders missing;
    private ByteArrayOutputStream held = new ByteArrayOutputStream();
    private PendingFile file;
    private long size;

    /**
     * @param longest maximum size of an uncompressed trace, in bytes
     */
    TraceFile(RunFolder folder, long longest) throws IOException {
        this.folder = folder;
        this.longest = longest;
        this.missing = MissingFolders.of(folder.path());
        this.compressing = new GZIPOutputStream(new Sink(), 1 << 16);
    }

    /** Buffers compressed bytes until the trace is too long for the buffer and goes to a file. */
    private final class Sink extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            (file == null ? held : file.stream()).write(bytes, from, count);
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        size += count;
        if (size > longest && file == null) {
            file = PendingFile.of(RunFolder.create(folder.path()).file(RunFolder.COMPRESSED_TRACE));
            held.writeTo(file.stream());
            held = null;
        }
        compressing.write(bytes, from, count);
    }

    /** Returns the path of the trace, once it is committed. */
    Path path() {
        return folder.file(size > longest ? RunFolder.COMPRESSED_TRACE : RunFolder.TRACE);
    }

    /** Puts the trace in place, and deletes an earlier one of the other form. */
    void commit() throws IOException {
        compressing.close();
        if (file == null) {
            GZIPInputStream unpacked = new GZIPInputStream(new ByteArrayInputStream(held.toByteArray()));
            RunFolder.create(folder.path()).write(RunFolder.TRACE, unpacked::transferTo);

        } else {
            file.commit();
        }
        String other = file == null ? RunFolder.COMPRESSED_TRACE : RunFolder.TRACE;
        if (FileSignatures.matches(folder.path(), other)) {
            Files.delete(folder.file(other));
        }
    }

    /** Deletes the trace if it was not committed. */
    @Override
    public void close() {
        if (file != null) {
            file.close();
            try {
                missing.removeIfEmpty();
            } catch (IOException problem) {
                throw RecordFileException.writing(folder.path(), problem);
            }
        }
    }
}
