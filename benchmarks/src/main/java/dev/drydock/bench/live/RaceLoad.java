package dev.drydock.bench.live;

import java.io.PrintStream;
import java.time.Duration;

/** The load process of an {@link EtcdRace}; prints its result. */
public final class RaceLoad {
    private RaceLoad() {}

    /**
     * Runs the load.
     *
     * @param arguments a {@link LoadPlan}
     */
    public static void main(String... arguments) throws InterruptedException {
        // The loggers of the peers write to standard output, which is for the results.
        PrintStream results = System.out;
        System.setOut(System.err);
        LoadPlan plan = LoadPlan.of(arguments);
        long from = System.nanoTime() + plan.warmUpSeconds() * 1_000_000_000L;
        long to = from + plan.seconds() * 1_000_000_000L;
        Tally tally = new Tally(from, to);
        switch (plan.way()) {
            case DRYDOCK, ETCD_JSON -> new HttpClients(plan, tally).begin();
            case ETCD_LEAN -> new LeanGrpcClients(plan, tally).begin();
            case ETCD -> new GrpcClients(plan, tally).begin();
        }
        sleepUntil(from);
        results.println("counting");
        long used = processorNanos();
        sleepUntil(to);
        used = processorNanos() - used;
        LoadResult seen = tally.result();
        double micros = used / 1e3 / Math.max(1, tally.stored());
        results.println(new LoadResult(seen.perSecond(), seen.p50Micros(), seen.p99Micros(), seen.failures(), micros, 0)
                .line());
        System.exit(0);
    }

    private static void sleepUntil(long moment) throws InterruptedException {
        long left = moment - System.nanoTime();
        if (left > 0) {
            Thread.sleep(Duration.ofNanos(left));
        }
    }

    private static long processorNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
    }
}
