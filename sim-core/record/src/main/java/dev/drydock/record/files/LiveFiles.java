package dev.drydock.record.files;

import dev.drydock.record.LatencyBlock;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.HdrHistogram.HistogramLogWriter;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * What the folder of a live run holds besides the files of any run.
 *
 * <table>
 * <caption>Its files</caption>
 * <tr><td>{@value #LIVE}</td><td>the {@link LiveRecord}</td></tr>
 * <tr><td>{@value #BLOCKS}</td><td>latencies of parts of trials, in HdrHistogram's log format, tagged
 * {@code v1/t1/write} and so on</td></tr>
 * <tr><td>{@value #COUNTERS}</td><td>the {@link LiveCounters} of a group</td></tr>
 * <tr><td>{@value #OVERHEADS}</td><td>the {@link LiveOverheads} of servers</td></tr>
 * <tr><td>{@value #PROXY}</td><td>a folder with the configurations of real proxies</td></tr>
 * <tr><td>{@value #SIMULATED}</td><td>the folder of the same scenario's simulated run</td></tr>
 * <tr><td>{@value #COMPARISON}</td><td>the {@link LiveComparison} of both</td></tr>
 * </table>
 */
public record LiveFiles(RunFolder folder) {
    public static final String LIVE = "live.json";
    public static final String BLOCKS = "blocks.hlog";
    public static final String COUNTERS = "counters.json";
    public static final String OVERHEADS = "overheads.json";
    public static final String PROXY = "proxy";
    public static final String SIMULATED = "simulated";
    public static final String COMPARISON = "comparison.json";

    private static final double NANOS_PER_MILLISECOND = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    /** Returns true if the run was measured. The folder of a simulated one may have a {@value #LIVE} of the user's. */
    public boolean isLive() {
        return FileSignatures.matches(folder.path(), LIVE)
                || (Files.exists(folder.file(LIVE))
                        && FileList.in(folder.path())
                                .map(list -> list.files().containsKey(LIVE))
                                .orElseGet(() -> Files.exists(folder.file(BLOCKS))));
    }

    /** Returns the folder of the simulated run. */
    public RunFolder simulated() {
        return new RunFolder(folder.file(SIMULATED));
    }

    /**
     * Writes {@value #LIVE}.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void write(LiveRecord live) {
        writeJson(LIVE, live);
    }

    /**
     * Writes {@value #COUNTERS}.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void write(LiveCounters counters) {
        writeJson(COUNTERS, counters);
    }

    /**
     * Writes {@value #OVERHEADS}, unless there are none.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void write(LiveOverheads overheads) {
        if (!overheads.equals(LiveOverheads.NONE)) {
            writeJson(OVERHEADS, overheads);
        }
    }

    /**
     * Writes {@value #COMPARISON}.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void write(LiveComparison comparison) {
        writeJson(COMPARISON, comparison);
    }

    /**
     * Writes the configuration of a real proxy into the folder {@value #PROXY}.
     *
     * @param variant from 0
     * @param balancer from 0
     * @param name of the file for the proxy, such as {@code nginx.conf}
     * @throws RecordFileException if it cannot be written
     */
    public void writeConfiguration(int variant, int balancer, String name, String text) {
        RunFolder.create(folder.file(PROXY))
                .write(
                        "v" + (variant + 1) + "-b" + (balancer + 1) + "-" + name,
                        out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static int parts(List<LatencyBlock> blocks) {
        return 1 + blocks.stream().mapToInt(LatencyBlock::number).max().orElse(0);
    }

    /**
     * Writes {@value #BLOCKS}: an interval for each block, tagged with its variant, trial, kind and number, such as
     * {@code v1/t3/write/0}, and an untagged one for all kinds together, as tools expect.
     *
     * @param fromNanos start of the first part of a trial
     * @param toNanos end of the last part
     * @throws RecordFileException if it cannot be written
     */
    public void write(List<LatencyBlock> blocks, long fromNanos, long toNanos) {
        double from = fromNanos / NANOS_PER_SECOND;
        double length = (toNanos - fromNanos) / NANOS_PER_SECOND / parts(blocks);
        Map<List<Integer>, SortedMap<String, Histogram>> together = new LinkedHashMap<>();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        HistogramLogWriter writer = new HistogramLogWriter(log);
        writer.outputLogFormatVersion();
        writer.outputLegend();
        for (LatencyBlock block : blocks) {
            Histogram tagged = block.latencies().copy();
            tagged.setTag(
                    "v" + (block.variant() + 1) + "/t" + block.trial() + "/" + block.kind() + "/" + block.number());
            write(tagged, from, length, block.number(), writer);
            together.computeIfAbsent(List.of(block.variant(), block.trial(), block.number()), place -> new TreeMap<>())
                    .put(block.kind(), block.latencies());
        }
        together.forEach((place, byKind) -> write(LatencyLog.all(byKind), from, length, place.getLast(), writer));
        writer.close();
        folder.write(BLOCKS, out -> out.write(log.toByteArray()));
    }

    private static void write(Histogram interval, double from, double length, int number, HistogramLogWriter log) {
        if (interval != null) {
            double start = from + number * length;
            log.outputIntervalHistogram(start, start + length, interval, NANOS_PER_MILLISECOND);
        }
    }

    /**
     * Reads {@value #LIVE}; empty for a simulated run.
     *
     * @throws RecordFileException if it cannot be read or is damaged
     */
    public Optional<LiveRecord> live() {
        return isLive() ? readJson(LIVE, LiveRecord.class, LaterComponents::fillLive) : Optional.empty();
    }

    /**
     * Reads {@value #COUNTERS}; without periods if the run has no such file.
     *
     * @throws RecordFileException if it cannot be read or is damaged
     */
    public LiveCounters counters() {
        return readJson(COUNTERS, LiveCounters.class, tree -> {}).orElse(new LiveCounters(List.of()));
    }

    /**
     * Reads {@value #OVERHEADS}; empty if the file does not exist.
     *
     * @throws RecordFileException if it cannot be read or is damaged
     */
    public Optional<LiveOverheads> overheads() {
        return readJson(OVERHEADS, LiveOverheads.class, tree -> {});
    }

    /**
     * Reads {@value #COMPARISON}; empty if the file does not exist.
     *
     * @throws RecordFileException if it cannot be read or is damaged
     */
    public Optional<LiveComparison> comparison() {
        return readJson(COMPARISON, LiveComparison.class, tree -> {});
    }

    /**
     * Reads {@value #BLOCKS}; empty if the file does not exist.
     *
     * @throws RecordFileException if it cannot be read or is damaged
     */
    public List<LatencyBlock> blocks() {
        Optional<byte[]> bytes = bytes(BLOCKS);
        List<LatencyBlock> blocks = new ArrayList<>();
        if (bytes.isEmpty()) {
            return blocks;
        }
        try {
            HistogramLogReader reader = new HistogramLogReader(new ByteArrayInputStream(bytes.get()));
            EncodableHistogram next;
            while ((next = reader.nextIntervalHistogram()) != null) {
                if (next.getTag() != null) {
                    blocks.add(block(next));
                }
            }
            return blocks;
        } catch (RuntimeException problem) {
            throw RecordFileException.damaged(folder.file(BLOCKS), "", problem);
        }
    }

    private static LatencyBlock block(EncodableHistogram read) {
        String[] parts = read.getTag().split("/", 4);
        // Version 0.1 wrote the number as the time, in seconds.
        long number = parts.length == 4 ? Long.parseLong(parts[3]) : Math.round(read.getStartTimeStamp() / 1e3);
        return new LatencyBlock(
                Integer.parseInt(parts[0].substring(1)) - 1,
                Integer.parseInt(parts[1].substring(1)),
                parts[2],
                (int) number,
                (Histogram) read);
    }

    private void writeJson(String name, Object what) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        RunJson.MAPPER.writerWithDefaultPrettyPrinter().writeValue(json, what);
        json.write('\n');
        folder.write(name, json::writeTo);
    }

    private <T> Optional<T> readJson(String name, Class<T> type, Consumer<JsonNode> fill) {
        try {
            return bytes(name).map(bytes -> {
                JsonNode tree = RunJson.MAPPER.readTree(bytes);
                fill.accept(tree);
                return RunJson.MAPPER.treeToValue(tree, type);
            });
        } catch (JacksonException | ClassCastException problem) {
            throw RecordFileException.damaged(folder.file(name), "", problem);
        }
    }

    private Optional<byte[]> bytes(String name) {
        if (!Files.exists(folder.file(name))) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readAllBytes(folder.file(name)));
        } catch (IOException problem) {
            throw RecordFileException.reading(folder.file(name), problem);
        }
    }
}
