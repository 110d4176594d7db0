package dev.drydock.record.files;

import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The folder that contains the record of one run.
 *
 * <table> <caption>Its files</caption> <tr><td>{@value #RUN}</td><td>the {@link RunRecord}, without
 * histograms</td></tr> <tr><td>{@value #LATENCIES}</td><td>the latencies of every variant, in HdrHistogram's log
 * format</td></tr> <tr><td>{@value #HISTORY}</td><td>the clients' operations in one trial, as EDN</td></tr>
 * <tr><td>{@value #TRACE}</td><td>all events of one trial, one per line; a long trace is compressed, as {@value
 * #COMPRESSED_TRACE}</td></tr> <tr><td>{@value #REPORT}</td><td>the report</td></tr> <tr><td>{@value
 * #MEASURES}</td><td>all measures of all variants as a table</td></tr> <tr><td>{@value #FIGURES}</td><td>a folder of
 * figures for papers and slides</td></tr> <tr><td>{@value #TRIALS}</td><td>every trial as a row of a table</td></tr>
 * <tr><td>{@value #STORED_TRIALS}</td><td>the trials, for later runs to build on</td></tr> <tr><td>{@value
 * #SAMPLES}</td><td>the samples of a run with very many trials</td></tr> </table>
 */
public record RunFolder(Path path) {
    public static final String RUN = "run.json";
    public static final String LATENCIES = "latencies.hlog";
    public static final String HISTORY = "history.edn";

    /** The beginning of a history that is too long for {@link #HISTORY}. */
    public static final String HISTORY_START = "history-start.edn";

    /** In place of {@link #HISTORY}, that of a workload without keys. */
    public static final String HISTORY_TABLE = "history.csv";

    public static final String TRACE = "trace.jsonl";
    public static final String COMPRESSED_TRACE = "trace.jsonl.gz";
    public static final String REPORT = "report.html";
    public static final String MEASURES = "measures.csv";

    /** A row for each cause of each variant. */
    public static final String CAUSES = "causes.csv";

    /** A row for each thing on which the requests of each variant spent time. */
    public static final String TIMES = "times.csv";

    public static final String TRIALS = "trials.csv";
    public static final String STORED_TRIALS = "trials.bin";
    public static final String SAMPLES = "samples.bin";
    public static final String FIGURES = "figures";

    /** The script of a failed trial's short story. */
    public static final String FAILURE = "failure.txt";

    /** In its place, the scenario that is the short story of guests. */
    public static final String FAILURE_SCENARIO = "failure.yaml";

    /** The script for a run that a protocol ended with an exception, and that has no record. */
    public static final String EXCEPTION = "exception.txt";

    /** The version of the record format that is written and read. */
    public static final int FORMAT = 1;

    /**
     * Returns a folder to write into, and creates it if it does not exist.
     *
     * @throws RecordFileException if it cannot be created or is not writable
     */
    public static RunFolder create(Path path) {
        MissingFolders missing = MissingFolders.of(path);
        try {
            Files.createDirectories(path);
        } catch (IOException problem) {
            missing.removeAfter(problem);
            throw RecordFileException.writing(path, problem);
        }
        if (!Files.isWritable(path)) {
            throw new RecordFileException("cannot write into " + path + ": permission denied");
        }
        return new RunFolder(path);
    }

    /**
     * Returns a folder to read from: the given folder, the one that contains the given {@value #RUN}, or the one to
     * which {@value LatestRun#NAME} points.
     *
     * @throws RecordFileException if a crash interrupted the replacement of the run and it cannot be completed
     */
    public static RunFolder open(Path path) {
        Path file = path.getFileName();
        boolean isRunFile = file != null && file.toString().equals(RUN) && !Files.isDirectory(path);
        Path folder = LatestRun.followed(isRunFile ? path.toAbsolutePath().getParent() : path);
        FolderUpdate.finish(folder);
        return new RunFolder(folder);
    }

    public Path file(String name) {
        return path.resolve(name);
    }

    /** Returns the folder in which the run was started; file names in its record are relative to it. */
    public Path startedFrom() {
        return WorkingFolder.of(this);
    }

    /** Returns a file that Drydock did not write but that has the name of a run's file. */
    public Optional<Path> inTheWay() {
        return OwnFiles.in(path).inTheWay(RunFile.OF_EVERY_RUN).stream().findFirst();
    }

    /**
     * Writes {@value #LATENCIES} and then {@value #RUN}, so that a record never exists without its latencies.
     *
     * @throws RecordFileException if one of them cannot be written
     */
    public void write(RunRecord run) {
        write(run, null);
    }

    /**
     * Writes the run as {@link #write(RunRecord)} does, with a fingerprint.
     *
     * @param fingerprint equal for runs that repeat each other, see {@link RunHead}; null for none
     * @throws RecordFileException if one of the files cannot be written
     */
    public void write(RunRecord run, String fingerprint) {
        write(run, fingerprint, null, null);
    }

    /**
     * Writes the run as {@link #write(RunRecord, String)} does, with how it was made.
     *
     * @param build null if it is unknown
     * @param reused null if all its trials were simulated for it
     * @throws RecordFileException if one of the files cannot be written
     */
    public void write(RunRecord run, String fingerprint, Build build, Reuse reused) {
        byte[] latencies = LatencyLog.encode(run);
        write(LATENCIES, out -> out.write(latencies));
        boolean isLarge = SampleFile.isNeededBy(run);
        if (isLarge) {
            write(SAMPLES, out -> SampleFile.write(run, out));
        }
        write(RUN, out -> {
            // Streamed into the file, because the text of a long run is larger than the run in memory.
            (isLarge ? RunJson.withoutSamples() : RunJson.MAPPER)
                    .writerWithDefaultPrettyPrinter()
                    .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                    .withAttribute(RunHead.FINGERPRINT, fingerprint)
                    .withAttribute(Build.KEY, build)
                    .withAttribute(RunHead.REUSED, reused)
                    .withAttribute(WorkingFolder.KEY, WorkingFolder.from(path))
                    .writeValue(out, run);
            out.write('\n');
        });
    }

    /**
     * Writes one file of the folder atomically.
     *
     * @throws RecordFileException if it cannot be written; an existing file is then unchanged
     */
    public void write(String name, PendingFile.Content content) {
        PendingFile.write(file(name), content);
    }

    /** Returns the name of the file for the script of a failed trial's story. */
    public static String nameFor(ShortStory story) {
        return story.isScenario() ? FAILURE_SCENARIO : FAILURE;
    }

    /**
     * Writes the script of a short story and returns its file; empty if a file that Drydock did not write has the name.
     *
     * @throws RecordFileException if it cannot be written
     */
    public Optional<Path> writeScript(String name, String script) {
        try (PendingFolder pending = PendingFolder.in(this, warning -> {})) {
            if (pending.inspect(own -> own.inTheWay(name)).isPresent()) {
                return Optional.empty();
            }
            pending.write(name, script);
            pending.commit(other -> false);
            return Optional.of(file(name));
        }
    }

    /**
     * Starts writing {@value #TRACE}, or {@value #COMPRESSED_TRACE} if it gets long.
     *
     * @throws RecordFileException if it cannot be written
     */
    public TraceWriter trace() {
        return new TraceWriter(this);
    }

    /**
     * Reads the record.
     *
     * @throws RecordFileException if it does not exist, is damaged, or has an unsupported format
     */
    public RunRecord read() {
        if (!Files.exists(file(RUN))) {
            throw new RecordFileException(path + " is not the folder of a run: it contains no " + RUN);
        }
        RunRecord run = parse(bytes(RUN));
        byte[] latencies = bytes(LATENCIES);
        try {
            return run.withVariants(LatencyLog.attach(run, latencies));
        } catch (RuntimeException problem) {
            throw RecordFileException.damaged(file(LATENCIES), "", problem);
        }
    }

    private byte[] bytes(String name) {
        try {
            return Files.readAllBytes(file(name));
        } catch (IOException problem) {
            throw RecordFileException.reading(file(name), problem);
        }
    }

    private RunRecord parse(byte[] json) {
        try {
            JsonNode tree = RunJson.MAPPER.readTree(json);
            JsonNode format = tree.path("format");
            if (!format.isInt()) {
                throw new RecordFileException(file(RUN) + " is not the record of a run: it has no format");
            }
            if (format.intValue() != FORMAT) {
                throw new RecordFileException(file(RUN) + " has format " + format.intValue()
                        + "; this version of Drydock reads format " + FORMAT);
            }
            // All components are required, but latencies come from a separate file.
            tree.path("variants").forEach(variant -> ((ObjectNode) variant).putNull("latencies"));
            boolean isLarge = SampleFile.fillIn(tree);
            OldRuns.upgrade(tree, new LiveFiles(this));
            LaterComponents.fill(tree);
            RunRecord run = RunJson.MAPPER.treeToValue(tree, RunRecord.class);
            return isLarge ? SampleFile.attach(run, file(SAMPLES)) : run;
        } catch (ClassCastException problem) {
            throw RecordFileException.damaged(file(RUN), "", problem);
        } catch (JacksonException problem) {
            throw RecordFileException.damaged(file(RUN), where(problem), problem);
        }
    }

    private static String where(JacksonException problem) {
        return problem.getLocation() == null || problem.getLocation().getLineNr() < 1
                ? ""
                : " at line " + problem.getLocation().getLineNr() + ", column "
                        + problem.getLocation().getColumnNr();
    }
}
