package dev.drydock.record.files;

import dev.drydock.record.LargeList;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.DoubleBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The samples of a run with very many trials, which would make {@value RunFolder#RUN} too large to read. For each
 * summary of each variant, in order, the file has the number of samples and the samples, all as big-endian doubles. A
 * CRC-32C of these and of the variants' trace hashes follows, which ties it to its record.
 */
final class SampleFile {
    /** Max number of trials, of all variants, whose samples are in {@value RunFolder#RUN}. */
    private static final int MOST_IN_JSON = 100_000;

    private static final int BUFFER = 1 << 16;

    private SampleFile() {}

    static boolean isNeededBy(RunRecord run) {
        return run.variants().stream().mapToLong(VariantRecord::trialsDone).sum() > MOST_IN_JSON;
    }

    /** Gives empty lists to the summaries of a large run that have no samples; returns true if there were any such. */
    static boolean fillIn(JsonNode run) {
        boolean filled = false;
        long trials = 0;
        for (JsonNode variant : run.path("variants")) {
            trials += variant.path("trialsDone").asLong(0);
        }
        for (JsonNode variant : run.path("variants")) {
            for (JsonNode summary : variant.path("summary")) {
                if (trials > MOST_IN_JSON && !summary.has("samples")) {
                    ((ObjectNode) summary).putArray("samples");
                    filled = true;
                }
            }
        }
        return filled;
    }

    static void write(RunRecord run, OutputStream file) throws IOException {
        CRC32C sum = sumOfHashes(run);
        DataOutputStream out = new DataOutputStream(new CheckedOutputStream(file, sum));
        for (VariantRecord variant : run.variants()) {
            for (MeasureSummary summary : variant.summary()) {
                out.writeDouble(summary.samples().size());
                for (double sample : summary.samples()) {
                    out.writeDouble(sample);
                }
            }
        }
        out.writeInt((int) sum.getValue());
    }

    private static CRC32C sumOfHashes(RunRecord run) {
        CRC32C sum = new CRC32C();
        run.variants().forEach(variant -> sum.update(variant.traceHash().getBytes(StandardCharsets.UTF_8)));
        return sum;
    }

    /** Returns the run with its samples, which stay in the file. */
    static RunRecord attach(RunRecord run, Path file) {
        try (FileChannel channel = FileChannel.open(file)) {
            if (!belongsTo(run, channel)) {
                throw RecordFileException.damaged(file, "", null);
            }
            Reader reader = new Reader(channel);
            List<VariantRecord> variants = new ArrayList<>();
            for (VariantRecord variant : run.variants()) {
                List<MeasureSummary> summaries = new ArrayList<>();
                for (MeasureSummary each : variant.summary()) {
                    summaries.add(new MeasureSummary(
                            each.measure(),
                            each.mean(),
                            each.median(),
                            each.min(),
                            each.max(),
                            reader.next(),
                            each.censored()));
                }
                variants.add(variant.withSummary(summaries));
            }
            return run.withVariants(variants);
        } catch (IOException problem) {
            throw RecordFileException.reading(file, problem);
        }
    }

    private static boolean belongsTo(RunRecord run, FileChannel file) throws IOException {
        CRC32C sum = sumOfHashes(run);
        long end = file.size() - Integer.BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER);
        for (long position = 0; position < end; position += BUFFER) {
            FileChannels.read(file, bytes.clear().limit((int) Math.min(BUFFER, end - position)), position);
            sum.update(bytes.flip());
        }
        return end >= 0
                && FileChannels.read(file, bytes.clear().limit(Integer.BYTES), end)
                && bytes.getInt(0) == (int) sum.getValue();
    }

    /** Maps the file in few large windows, because a process can have few mappings, each of at most 2 GiB. */
    private static final class Reader {
        private final FileChannel file;
        private DoubleBuffer window = DoubleBuffer.allocate(0);
        private long start;

        Reader(FileChannel file) {
            this.file = file;
        }

        List<Double> next() throws IOException {
            DoubleBuffer samples = take((int) take(1).get(0));
            return new LargeList<>() {
                @Override
                public Double get(int index) {
                    return samples.get(index);
                }

                @Override
                public int size() {
                    return samples.limit();
                }
            };
        }

        private DoubleBuffer take(int count) throws IOException {
            if (window.remaining() < count) {
                start += (long) window.position() * Double.BYTES;
                window = file.map(
                                FileChannel.MapMode.READ_ONLY, start, Math.min(Integer.MAX_VALUE, file.size() - start))
                        .asDoubleBuffer();
            }
            DoubleBuffer taken = window.slice(window.position(), count);
            window.position(window.position() + count);
            return taken;
        }
    }
}
