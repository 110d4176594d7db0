package dev.drydock.spark;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.files.FileTree;
import dev.drydock.scenario.run.RunInputs;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.spark.SparkConf;

/** Simulates the trials of a run on Spark, which starts when the first one is ordered. */
public final class SparkEngine implements TrialEngine {
    /** Results in flight may take an eighth of the heap. */
    private static final int HEAP_SHARE = 8;

    private final ScenarioRun run;
    private final SparkConf conf;
    private final Consumer<String> notes;
    private final BatchSize size = new BatchSize(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    private SparkCluster cluster;
    private boolean closed;

    /**
     * Checks the settings.
     *
     * @param master empty to take it from Spark's properties
     * @param defaults Spark's {@code spark-defaults.conf}, which need not exist
     * @param notes takes sentences for the user, from any thread
     */
    public SparkEngine(ScenarioRun run, Optional<String> master, Optional<Path> defaults, Consumer<String> notes) {
        SparkSettings.silenceLog();
        this.run = run;
        this.conf = SparkSettings.of(master, defaults)
                .setIfMissing(
                        "spark.app.name", "Drydock: " + run.loaded().scenario().title());
        this.notes = notes;
    }

    @Override
    public void simulate(Iterator<TrialOrder> orders, int count, BiConsumer<TrialId, byte[]> receiver) {
        new Round(cluster(), size, orders, count, receiver).run();
    }

    private synchronized Cluster cluster() {
        if (closed) {
            throw new CancellationException("the engine was closed");
        }
        if (cluster == null) {
            notes.accept("Starting Spark at " + SparkSettings.master(conf).url() + " ...");
            cluster = new SparkCluster(conf, bundle(), notes);
        }
        return cluster;
    }

    /** Writes the file for the workers. Its name is unique, and it is deleted when the process ends. */
    private Path bundle() {
        try {
            Path bundle = Files.createTempFile("drydock-", ".zip");
            bundle.toFile().deleteOnExit();
            List<Path> jars = new ArrayList<>(Jars.in(Path.of(System.getProperty(Jars.FOLDER_PROPERTY))));
            jars.add(Jars.own());
            Path inputs = Files.createTempDirectory("drydock-inputs-");
            try {
                Bundle.pack(bundle, jars, RunInputs.of(run).copyTo(inputs));
            } finally {
                FileTree.remove(inputs);
            }
            return bundle;
        } catch (IOException e) {
            throw new EnvironmentException("cannot pack the files for Spark's workers: " + e, e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (cluster != null) {
            cluster.close();
        }
    }
}
