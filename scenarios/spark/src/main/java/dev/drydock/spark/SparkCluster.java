package dev.drydock.spark;

import dev.drydock.protocol.EnvironmentException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.spark.ExecutorLostFailure;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import scala.concurrent.ExecutionContext;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * A Spark application. One thread makes the calls that start something, so that they see Spark's class loader and the
 * caller can be stopped while one of them hangs.
 */
final class SparkCluster implements Cluster {
    private static final long COUNT_NANOS = 100_000_000;
    private static final int STOP_SECONDS = 20;

    private final SparkConf conf;
    private final Master master;
    private final Path bundle;
    private final Consumer<String> notes;
    private final ExecutorWait wait;
    private final ExecutorService driver = Executors.newSingleThreadExecutor(SparkCluster::thread);
    private final CompletableFuture<JavaSparkContext> context;
    private volatile boolean closed;
    private int cores;
    private long countedAt;

    /** Used only by the driver's thread. */
    private Broadcast<byte[]> scenario;

    /** Begins to start the application. */
    SparkCluster(SparkConf conf, Path bundle, Consumer<String> notes) {
        this.conf = conf;
        this.master = SparkSettings.master(conf);
        this.bundle = bundle;
        this.notes = notes;
        this.wait = new ExecutorWait(SparkSettings.executorTimeout(conf), notes, System::nanoTime);
        this.context = CompletableFuture.supplyAsync(this::start, driver);
    }

    private static Thread thread(Runnable work) {
        Thread thread = Thread.ofPlatform().daemon().name("spark-driver").unstarted(work);
        thread.setContextClassLoader(SparkCluster.class.getClassLoader());
        return thread;
    }

    private JavaSparkContext start() {
        master.checkReachable();
        JavaSparkContext spark = new JavaSparkContext(conf);
        spark.sc().addSparkListener(new LostExecutors());
        spark.addJar(Jars.own().toUri().toString());
        spark.addFile(bundle.toUri().toString());
        return spark;
    }

    @Override
    public int cores() {
        if (closed) {
            throw new CancellationException("the engine was closed");
        }
        if (context.isCompletedExceptionally()) {
            throw explained(context.exceptionNow());
        }
        if (!context.isDone()) {
            wait.goOn("Spark has not yet started an application at " + master.url()
                    + "; check that this is the master's URL, not that of its web page");
        } else if (cores == 0 || System.nanoTime() - countedAt > COUNT_NANOS) {
            count(context.resultNow());
        }
        return cores;
    }

    private void count(JavaSparkContext spark) {
        if (spark.sc().isStopped()) {
            throw explained(new IllegalStateException("the application was stopped"));
        }
        countedAt = System.nanoTime();
        // The list also has the driver.
        if (spark.isLocal() || spark.sc().statusTracker().getExecutorInfos().length > 1) {
            cores = spark.defaultParallelism();
            wait.over();
        } else {
            cores = 0;
            wait.goOn("the cluster at " + master.url() + " gives this run no executor; it needs a worker with a free"
                    + " core and " + conf.get("spark.executor.memory", "1g")
                    + " of memory (spark.executor.memory) that can connect to "
                    + spark.getConf().get("spark.driver.host")
                    + " (spark.driver.host)");
        }
    }

    @Override
    public void begin(byte[] bytes) {
        later(spark -> scenario = spark.broadcast(bytes), problem -> {});
    }

    @Override
    public void submit(List<byte[]> batches, Listener listener) {
        later(spark -> submit(spark, batches, listener), listener::failed);
    }

    private void submit(JavaSparkContext spark, List<byte[]> batches, Listener listener) {
        List<Object> tasks = IntStream.range(0, batches.size())
                .<Object>mapToObj(Integer::valueOf)
                .toList();
        // Unlike collect, this hands over each result as its task ends, and keeps none.
        spark.sc()
                .submitJob(
                        spark.parallelize(batches, batches.size()).rdd(),
                        new TrialTask(bundle.getFileName().toString(), scenario),
                        CollectionConverters.asScala(tasks).toSeq(),
                        (task, outcome) -> {
                            listener.ended((Integer) task, outcome);
                            return BoxedUnit.UNIT;
                        },
                        () -> BoxedUnit.UNIT)
                .onComplete(
                        job -> {
                            if (job.isFailure()) {
                                listener.failed(explained(job.failed().get()));
                            }
                            return BoxedUnit.UNIT;
                        },
                        ExecutionContext.fromExecutor(Runnable::run));
    }

    @Override
    public void end() {
        later(
                spark -> {
                    spark.cancelAllJobs();
                    scenario.destroy();
                },
                problem -> {});
    }

    /** Queues a call to Spark; drops it if the application could not start or was closed, as {@link #cores} reports. */
    private synchronized void later(Consumer<JavaSparkContext> call, Consumer<RuntimeException> failed) {
        if (!closed) {
            driver.execute(() -> context.thenAccept(call).exceptionally(problem -> {
                failed.accept(explained(problem.getCause()));
                return null;
            }));
        }
    }

    /** Turns an exception of Spark, whose message may have a whole stack trace, into a sentence. */
    private RuntimeException explained(Throwable problem) {
        if (closed) {
            return new CancellationException("the engine was closed");
        }
        if (problem instanceof EnvironmentException known) {
            return known;
        }
        String message = Objects.requireNonNullElse(problem.getMessage(), problem.toString());
        if (message.contains("Could not parse Master URL")) {
            return master.invalid(problem);
        }
        if (message.contains("UnsupportedClassVersionError")) {
            return new EnvironmentException(
                    "Spark's workers must run Java 25 or newer: set JAVA_HOME for them, and start them again", problem);
        }
        return new EnvironmentException(
                "Spark at " + master.url() + " failed: "
                        + message.lines().findFirst().orElse("")
                        + ". For Spark's log, run the same command with DRYDOCK_DEBUG=1 in front",
                problem);
    }

    /** Stops the application. It does not wait for one that is still starting, which ends with the process at the latest. */
    void close() {
        synchronized (this) {
            later(JavaSparkContext::stop, problem -> {});
            closed = true;
            driver.shutdown();
        }
        try {
            if (context.isDone() && !driver.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                notes.accept("Spark did not stop within " + STOP_SECONDS + " s; its executors end with this process.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports each executor that is lost with trials on it. */
    private final class LostExecutors extends SparkListener {
        private final Set<String> reported = new TreeSet<>();

        @Override
        public void onTaskEnd(SparkListenerTaskEnd task) {
            if (!closed && task.reason() instanceof ExecutorLostFailure lost && reported.add(lost.execId())) {
                notes.accept("Spark lost executor " + lost.execId() + " on "
                        + task.taskInfo().host() + "; its unfinished trials run again.");
            }
        }
    }
}
