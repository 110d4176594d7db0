package dev.drydock.scenario.run;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.SeriesInterval;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.workload.WorkloadSpec;
import java.io.Serial;
import java.util.List;
import java.util.Locale;

/** Thrown when a run needs more memory than the JVM may use. The message names the key with the largest effect. */
public final class TooLittleMemory extends EnvironmentException {
    @Serial
    private static final long serialVersionUID = 1;

    /** Memory needed for each stored point of a series. */
    private static final long POINT_BYTES = 100;

    private TooLittleMemory(String message) {
        super(message);
    }

    /**
     * @param what ran out of memory, as the beginning of a sentence
     */
    public TooLittleMemory(String what, OutOfMemoryError cause) {
        this(
                what,
                "run one trial at a time with --jobs 1, or reduce the duration, the rate of the workload"
                        + " (its history is kept and checked), or the number of points (with a longer measure.interval)",
                cause);
    }

    /**
     * @param advice alternatives to more memory
     */
    private TooLittleMemory(String what, String advice, OutOfMemoryError cause) {
        super(
                what + " needs more memory than the " + mebibytes(heap()) + " available: " + more() + ", " + advice,
                cause);
    }

    /**
     * A trial ran out of memory.
     *
     * @param what the trial, as the beginning of a sentence
     * @param trials number of trials that are kept of each variant
     */
    static TooLittleMemory of(String what, List<Variant> variants, int trials, OutOfMemoryError cause) {
        Scenario scenario = variants.getFirst().scenario();
        if (seriesBytes(variants, trials) > heap() / 4) {
            return new TooLittleMemory(what, "or " + longerInterval(scenario), cause);
        }
        String grows = scenario.workload().filter(WorkloadSpec::hasArrivals).isPresent()
                ? "keep fewer operations, whose history is kept and checked: a shorter duration, or a lower rate in"
                        + " workload.arrivals"
                : "simulate less at a time: a shorter duration, or a lower load if requests pile up";
        return new TooLittleMemory(what, "run one trial at a time with --jobs 1, or " + grows, cause);
    }

    /**
     * Rejects a run whose series alone would need more than half of the memory.
     *
     * @param trials of each variant
     */
    static void checkSeries(List<Variant> variants, int trials) {
        long bytes = seriesBytes(variants, trials);
        if (bytes > heap() / 2) {
            Scenario scenario = variants.getFirst().scenario();
            throw new TooLittleMemory(String.format(
                    Locale.ROOT,
                    "the series over time would have %,d points in total, which need about %s of the %s available: %s,"
                            + " or %s",
                    bytes / POINT_BYTES,
                    mebibytes(bytes),
                    mebibytes(heap()),
                    longerInterval(scenario),
                    more()));
        }
    }

    private static String longerInterval(Scenario scenario) {
        long interval = scenario.measure().intervalNanos();
        long usual = SeriesInterval.usual(scenario.durationNanos());
        return usual > interval
                ? "set measure.interval to " + Quantity.DURATION.print(usual) + ", not "
                        + Quantity.DURATION.print(interval)
                : "set a longer measure.interval than " + Quantity.DURATION.print(interval)
                        + ", or sweep over fewer values";
    }

    private static long seriesBytes(List<Variant> variants, int trials) {
        return KeptTrials.points(variants) * Math.min(trials, KeptTrials.of(variants)) * POINT_BYTES;
    }

    /** Returns the setting that gives Drydock more memory than it has now. */
    public static String setting() {
        return System.getProperty("drydock.heap.variable", "DRYDOCK_OPTS") + "=-Xmx" + Math.max(4, 2 * (heap() >> 30))
                + "g";
    }

    private static String more() {
        return "give more with " + setting();
    }

    private static long heap() {
        return Runtime.getRuntime().maxMemory();
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
