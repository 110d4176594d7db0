package dev.drydock.live.comparison;

import dev.drydock.live.calibration.PooledDurations;
import dev.drydock.live.outcome.MachineUse;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects that the machine, or the limits of the containers, provided too little processor time for a live trial, so
 * that the measurements include delays of the machine. Only the measured time counts: while processes start and warm
 * up, they keep any small machine busy.
 */
public final class BusyMachine {
    /** Share of the machine's processors above which processes wait for each other. */
    private static final double BUSY = 0.9;

    private static final double THROTTLED = 0.02;

    /**
     * In nanoseconds: one operation in ten that starts this late shows a delay of the machine, if it is also a notable
     * share of the median latency. On an idle machine with two cores, one in a hundred starts 5 to 15 ms late.
     */
    private static final double OFTEN_LATE = 2_000_000;

    private static final double NOTABLE_SHARE = 0.25;

    /** In nanoseconds: one operation in a hundred that starts this late shows that the machine stalled. */
    private static final double STALLED = 100_000_000;

    private final int processors;
    private final Map<String, Double> throttled = new TreeMap<>();
    private final List<String> signs = new ArrayList<>();
    /** Processors that the run's processes used. */
    private double used;

    private boolean byOthers;

    /**
     * Judges one trial.
     *
     * @param medianNanos the median latency that was measured; 0 if there is none
     * @param processors of the machine
     */
    public BusyMachine(LiveRecord live, MachineUse use, Window window, double medianNanos, int processors) {
        this.processors = processors;
        live.usage().stream()
                .filter(usage -> usage.timeNanos() >= window.warmupNanos() && usage.timeNanos() <= window.endNanos())
                .sorted(Comparator.comparingLong(Usage::timeNanos))
                .collect(Collectors.groupingBy(Usage::process))
                .values()
                .forEach(samples -> add(samples.getFirst(), samples.getLast()));
        throttled.keySet().removeAll(use.slowed());
        judgeProcessors(use.busyShare().orElse(0));
        throttled.entrySet().stream().max(Map.Entry.comparingByValue()).ifPresent(worst -> signs.add(held(worst)));
        PooledDurations.of(live.sampled(), Kind.LATE).ifPresent(late -> judgeLateness(late, medianNanos));
    }

    private void judgeLateness(PooledDurations late, double medianNanos) {
        if (late.quantile(0.9) > Math.max(OFTEN_LATE, NOTABLE_SHARE * medianNanos)) {
            signs.add(late(late, 10));
        } else if (late.quantile(0.99) > STALLED) {
            signs.add(late(late, 1));
        }
    }

    private static String late(PooledDurations late, int percent) {
        return "the load generator started " + percent + " % of the operations more than "
                + TimeText.rounded(late.quantile(1 - percent / 100.0)) + " late";
    }

    /** Returns the note of a run with these trials, with observations and a remedy; empty if no trial was too busy. */
    public static Optional<String> note(List<BusyMachine> trials) {
        List<BusyMachine> busy =
                trials.stream().filter(trial -> !trial.signs.isEmpty()).toList();
        String extent = trials.size() == 1 ? "this run" : busy.size() + " of " + trials.size() + " trials";
        return busy.stream()
                .max(Comparator.comparingInt(trial -> trial.signs.size()))
                .map(worst ->
                        "The machine was too busy for " + extent + ", so the measured times include its own delays ("
                                + String.join("; ", worst.signs) + "): " + worst.remedy() + ".");
    }

    private String remedy() {
        if (byOthers) {
            return "stop the other programs, and run it again";
        }
        return throttled.isEmpty()
                ? "run it again with less load, fewer nodes, a longer warm-up or more CPUs"
                : "run it again with a higher limit (--cpus) or less load";
    }

    private void add(Usage from, Usage until) {
        double span = until.timeNanos() - from.timeNanos();
        if (span > 0) {
            used += (until.processorNanos() - from.processorNanos()) / span;
            double share = (until.throttledNanos() - from.throttledNanos()) / span;
            if (share > THROTTLED) {
                throttled.put(until.process(), share);
            }
        }
    }

    private void judgeProcessors(double busyShare) {
        double own = used / processors;
        if (Math.max(own, busyShare) > BUSY) {
            byOthers = busyShare > 1.5 * own;
            signs.add(String.format(
                    Locale.ROOT,
                    "its CPUs were %.0f %% busy, %s%.0f %% with the run's own processes",
                    100 * Math.min(1, Math.max(own, busyShare)),
                    byOthers ? "only " : "",
                    100 * Math.min(1, own)));
        }
    }

    private String held(Map.Entry<String, Double> worst) {
        int others = throttled.size() - 1;
        return String.format(
                Locale.ROOT,
                "%s was throttled by its CPU limit for %.0f %% of the time%s",
                worst.getKey(),
                100 * worst.getValue(),
                others == 0 ? "" : ", and " + CountText.of(others, "other") + " for less");
    }
}
