package dev.drydock.spark;

import java.io.IOException;
import java.io.Serial;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import org.apache.spark.SparkFiles;
import org.apache.spark.broadcast.Broadcast;
import scala.runtime.AbstractFunction1;

/** What Spark runs on an executor: passes a batch to the {@link TrialWorker} of a {@link Bundle}. */
final class TrialTask extends AbstractFunction1<scala.collection.Iterator<byte[]>, byte[]> implements Serializable {
    @Serial
    private static final long serialVersionUID = 1;

    /** By the name of their bundle. All tasks of an executor share one, and with it the compiled code. */
    private static final Map<String, BinaryOperator<byte[]>> WORKERS = new ConcurrentHashMap<>();

    private final String bundle;
    private final Broadcast<byte[]> scenario;

    /** @param bundle the name of a file that was added to Spark's context */
    TrialTask(String bundle, Broadcast<byte[]> scenario) {
        this.bundle = bundle;
        this.scenario = scenario;
    }

    @Override
    public byte[] apply(scala.collection.Iterator<byte[]> batch) {
        BinaryOperator<byte[]> worker = WORKERS.computeIfAbsent(bundle, TrialTask::load);
        byte[] common = scenario.value();
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(worker.getClass().getClassLoader());
        try {
            return worker.apply(common, batch.next());
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @SuppressWarnings("unchecked") // TrialWorker is one
    private static BinaryOperator<byte[]> load(String bundle) {
        try {
            Path folder = Bundle.unpack(Path.of(SparkFiles.get(bundle)));
            return (BinaryOperator<byte[]>) Jars.isolated(Bundle.classPath(folder))
                    .loadClass("dev.drydock.spark.TrialWorker")
                    .getConstructor(Path.class)
                    .newInstance(folder);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot load Drydock on this worker: " + Objects.requireNonNullElse(e.getCause(), e), e);
        }
    }
}
