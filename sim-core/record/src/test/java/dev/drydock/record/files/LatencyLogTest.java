package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.LatencyBlock;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogProcessor;
import org.HdrHistogram.HistogramLogWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HdrHistogram's own tool reads the logs without options for tags. */
final class LatencyLogTest {
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path temp;

    private static Histogram of(long... millis) {
        Histogram histogram = new Histogram(3);
        for (long each : millis) {
            histogram.recordValue(each * MILLI);
        }
        return histogram;
    }

    private String processed(String log, String... more) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                "-i", temp.resolve(log).toString(), "-o", temp.resolve("out").toString()));
        arguments.addAll(List.of(more));
        // The tool extends Thread.
        HistogramLogProcessor tool = new HistogramLogProcessor(arguments.toArray(String[]::new));
        tool.start();
        tool.join();
        return Files.readString(temp.resolve("out.hgrm"));
    }

    @Test
    void aToolWithoutTagsSeesAllOperations() throws Exception {
        RunRecord some = RunRecords.smallest();
        VariantRecord variant = some.variants().getFirst();
        Map<String, Histogram> latencies = Map.of(
                "read", of(1, 2), "write", of(30, 40, 50), "api.sojourn", of(3), "api.wait", of(900), "wait", of(800));
        RunRecord run = some.withVariants(List.of(new VariantRecord(
                variant.settings(),
                variant.traceHash(),
                1,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(latencies))));
        RunFolder.create(temp).write(run);

        assertThat(processed("latencies.hlog")).containsPattern("Max +=  +50\\..*Total count +=  +6]");
        assertThat(processed("latencies.hlog", "-tag", "v1/read")).containsPattern("Total count +=  +2]");
        assertThat(RunFolder.open(temp).read()).isEqualTo(run);
    }

    @Test
    void blocksLieWhereTheyWereMeasured() throws Exception {
        List<LatencyBlock> blocks = List.of(
                new LatencyBlock(0, 1, "read", 0, of(1)),
                new LatencyBlock(0, 1, "read", 1, of(2, 3)),
                new LatencyBlock(0, 1, "write", 1, of(40)));
        LiveFiles files = new LiveFiles(RunFolder.create(temp));
        files.write(blocks, 5_000 * MILLI, 25_000 * MILLI);

        assertThat(Files.readString(temp.resolve(LiveFiles.BLOCKS)))
                .contains("Tag=v1/t1/read/0,5.000,10.000,", "Tag=v1/t1/write/1,15.000,10.000,", "\n15.000,10.000,");
        assertThat(processed(LiveFiles.BLOCKS)).containsPattern("Total count +=  +4]");
        assertThat(files.blocks()).extracting(LatencyBlock::number).containsExactly(0, 1, 1);
        assertThat(files.blocks()).extracting(LatencyBlock::kind).containsExactly("read", "read", "write");
    }

    /** Version 0.1 stored the number of a block as its time. */
    @Test
    void olderBlocksAreRead() throws IOException {
        try (OutputStream out = Files.newOutputStream(temp.resolve(LiveFiles.BLOCKS))) {
            HistogramLogWriter log = new HistogramLogWriter(out);
            log.outputLogFormatVersion();
            log.outputLegend();
            Histogram seventh = of(4);
            seventh.setTag("v2/t3/write");
            log.outputIntervalHistogram(7.0, 8.0, seventh, 1e6);
            log.close();
        }
        LatencyBlock block = new LiveFiles(RunFolder.create(temp)).blocks().getFirst();
        assertThat(List.of(block.variant(), block.trial(), block.number())).isEqualTo(List.of(1, 3, 7));
        assertThat(block.kind()).isEqualTo("write");
    }
}
