package dev.drydock.turns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Makes each iteration of a JMH benchmark, including the warm-up, one turn. It must be the first profiler, so that the
 * others do not measure the wait.
 */
public final class TurnProfiler implements InternalProfiler {
    /** Additional time for a turn beyond JMH's own limit, for setup and garbage collection. */
    private static final Duration SLACK = Duration.ofMinutes(5);

    /** Shared, because JMH creates new profilers for each benchmark that warms up in the process. */
    private static Turns turns;

    private final ThreadCosts costs = new ThreadCosts(Thread.currentThread(), true);
    private final ProcessorQueue queue = new ProcessorQueue();
    private final PartTimes parts = new PartTimes();
    private long began;
    private long faultsBefore;
    private int measured;
    private int warmedUp;
    private final long iterationNanos;

    /** @param iterationMillis working time after which fixtures of an iteration run again; 0 for each turn */
    public TurnProfiler(String iterationMillis) {
        this.iterationNanos = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(iterationMillis));
    }

    @Override
    public String getDescription() {
        return "Lets several builds take turns";
    }

    @Override
    public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
        boolean warmup = iteration.getType() == IterationType.WARMUP;
        int left = iteration.getCount() - (warmup ? warmedUp++ : measured);
        try {
            if (turns == null) {
                turns = Turns.join();
            }
            turns.await(
                    limit(benchmark, iteration),
                    Duration.ofMillis(millis(iteration.getTime())),
                    left + (warmup ? benchmark.getMeasurement().getCount() : 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        OwnIterations.beginTurn(iterationNanos, left <= 1);
        Fixtures.reset(benchmark.getThreads());
        faultsBefore = PageFaults.count();
        queue.start();
        costs.start();
        began = System.nanoTime();
    }

    /** Limit of a turn: JMH interrupts a benchmark that exceeds the iteration's time by the timeout. */
    private static Duration limit(BenchmarkParams benchmark, IterationParams iteration) {
        return SLACK.plusMillis(2 * millis(benchmark.getTimeout())).plusMillis(2 * millis(iteration.getTime()));
    }

    private static long millis(TimeValue time) {
        return time.convertTo(TimeUnit.MILLISECONDS);
    }

    @Override
    public Collection<ScalarResult> afterIteration(
            BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
        double elapsed = (double) (System.nanoTime() - began);
        costs.stop();
        queue.stop();
        OwnIterations.endsNow(); // No thread has asked if there is no teardown.
        long faults = PageFaults.count() - faultsBefore;
        List<WorkerTurn> workers = WorkerTurn.take();
        Operations operations = new Operations(
                result.getMetadata(),
                workers,
                iteration.getBatchSize(),
                benchmark.getMeasurement().getBatchSize());
        if (result.getRawPrimaryResults().isEmpty() || operations.all == 0) {
            return Collections.emptyList(); // The benchmark failed, which JMH reports next.
        }
        boolean warmup = iteration.getType() == IterationType.WARMUP;
        // Other threads also work for the operations with which workers wait for each other.
        double ofOthers = Math.max(0, costs.bytes - Fixtures.BYTES.sum());
        double ofAllCalls = operations.count(ofOthers, operations.all)
                + operations.count(
                        workers.stream().mapToDouble(each -> each.bytes).sum(), operations.measured);
        Measured turn = new Measured(
                warmup,
                operations.measured,
                operations.ofEach((double) (costs.cpuNanos - Fixtures.CPU_NANOS.sum())),
                PartTimes.nanos(benchmark, result.getPrimaryResult().getScore()),
                operations.ofEach(Math.max(0, queue.nanos - (double) Fixtures.QUEUED_NANOS.sum())),
                PartTimes.isGroup(benchmark) ? bytesOfGroup(workers, operations, ofOthers) : ofAllCalls,
                OwnCounts.of(benchmark, workers, operations));
        turn.bytesOfAllCalls = ofAllCalls;
        turn.pageFaults = faults;
        turn.threads = benchmark.getThreads();
        turn.withFixtures = Fixtures.perInvocation;
        turn.parts = parts.of(benchmark, result, warmup, elapsed);
        try {
            turns.report(turn);
            if (!warmup && ++measured == benchmark.getMeasurement().getCount()) {
                turns.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Collections.emptyList();
    }

    /**
     * Gives each worker the same weight, because the mean of all calls changes with the speed of each method. Returns NaN if other
     * threads allocate too, for it is unknown which method they work for.
     */
    private static double bytesOfGroup(List<WorkerTurn> workers, Operations operations, double ofOthers) {
        double mean = workers.stream()
                .mapToDouble(each -> operations.count((double) each.bytes, each.measured()))
                .average()
                .orElse(0);
        double fewest = workers.stream().mapToDouble(WorkerTurn::all).min().orElse(0);
        return operations.count(ofOthers, fewest) < 1 ? mean : Double.NaN;
    }
}
