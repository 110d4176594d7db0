package dev.drydock.turns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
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
        LoopBytes.reset();
        Operations.reset();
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
        Operations operations = new Operations(result.getMetadata(), iteration.getBatchSize());
        if (result.getRawPrimaryResults().isEmpty() || operations.all == 0) {
            return Collections.emptyList(); // The benchmark failed, which JMH reports next.
        }
        boolean warmup = iteration.getType() == IterationType.WARMUP;
        // The warm-up has a batch size of its own, but its bytes are compared with those of the measurement.
        double batches = (double) benchmark.getMeasurement().getBatchSize() / iteration.getBatchSize();
        double ofAllCalls = operations.ofEachMeasured((double) LoopBytes.TOTAL.sum());
        double ofWorkers = PartTimes.isGroup(benchmark) ? meanOfWorkers(ofAllCalls) : ofAllCalls;
        // Other threads also work for the operations with which workers wait for each other.
        double ofOthers = operations.ofEach(Math.max(0, costs.bytes - Fixtures.BYTES.sum()));
        Measured turn = new Measured(
                warmup,
                operations.measured,
                operations.ofEach((double) (costs.cpuNanos - Fixtures.CPU_NANOS.sum())),
                PartTimes.nanos(benchmark, result.getPrimaryResult().getScore()),
                operations.ofEach(Math.max(0, queue.nanos - (double) Fixtures.QUEUED_NANOS.sum())),
                (ofWorkers + ofOthers) * batches,
                OwnCounts.of(benchmark, result, operations));
        turn.bytesOfMix = (ofAllCalls - ofWorkers) * batches;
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

    /** Gives each worker the same weight. The mean of all calls would change with the speed of each method of a group. */
    private static double meanOfWorkers(double ofAllCalls) {
        return LoopBytes.OF_WORKERS.stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(ofAllCalls);
    }
}
