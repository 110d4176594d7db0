package dev.drydock.live.comparison;

import dev.drydock.live.calibration.PooledDurations;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds differences between the real conditions of a live run and the model's assumptions. */
final class Diagnosis {
    /** Durations whose quantiles differ by less than this factor count as equal. */
    private static final double NOTABLE = 1.25;
    /** Differences below this, in nanoseconds, are ignored. */
    private static final double NEGLIGIBLE = 20_000;

    /** Ranks this close count as equal, because the median of two sizes of durations falls on either. */
    private static final double NEAR = 0.02;

    private final List<LiveRecord.Sampled> sampled;
    private final ModelAssumptions assumed;
    private final Optional<String> busy;
    private final List<Suggestion> suggestions = new ArrayList<>();

    /**
     * @param busy the note that the machine was too busy
     */
    Diagnosis(LiveRecord live, ModelAssumptions assumed, Optional<String> busy) {
        this.sampled =
                live.sampled().stream().filter(assumed.stretched().negate()).toList();
        this.assumed = assumed;
        this.busy = busy;
    }

    List<Suggestion> suggestions() {
        busy.ifPresent(note -> add(Cause.BUSY, true, note));
        times(Kind.DISK_SYNC, Cause.DISK, "Journal syncs took");
        times(Kind.STEP_MESSAGE, Cause.STEPS, "Protocol steps for messages took");
        times(Kind.STEP_REQUEST, Cause.STEPS, "Protocol steps for requests took");
        times(
                PooledDurations.of(sampled, Kind.START).isPresent() ? Kind.START : Kind.START_TOGETHER,
                Cause.START,
                "Container starts, until the process was ready, took");
        times(Kind.WORK, Cause.WORK, "Service times took");
        times(Kind.PROXY, Cause.PROXY, "Forwarding a request in a balancer took");
        if (busy.isEmpty()) {
            times(Kind.LATE, Cause.GENERATOR, "The load generator started operations late by");
        }
        links();
        return List.copyOf(suggestions);
    }

    /** Compares durations with those of the model. What the model does not contain takes no time there. */
    private void times(Kind kind, Cause cause, String opening) {
        Optional<PooledDurations> measured = PooledDurations.of(sampled, kind);
        Optional<PooledDurations> model =
                PooledDurations.of(assumed.times(), kind == Kind.START_TOGETHER ? Kind.START : kind);
        if (measured.isEmpty() || (kind == Kind.WORK && model.isEmpty())) {
            return;
        }
        double median = measured.get().quantile(0.5);
        double tail = measured.get().quantile(0.99);
        double modelMedian = quantile(model, 0.5);
        double modelTail = quantile(model, 0.99);
        boolean slower = notable(median, quantile(model, 0.5 + NEAR)) || notable(tail, modelTail);
        boolean faster = notable(quantile(model, 0.5 - NEAR), median) || notable(modelTail, tail);
        if (slower || faster) {
            suggestions.add(new Suggestion(
                    cause,
                    slower,
                    opening + " " + TimeText.rounded(median) + " at the median and " + TimeText.rounded(tail)
                            + " at the 99th percentile; "
                            + (modelTail == 0
                                    ? "the model assumes 0."
                                    : "the model assumes " + TimeText.rounded(modelMedian) + " and "
                                            + TimeText.rounded(modelTail) + "."),
                    cause.addsOnce() ? 2 * Math.max(tail, modelTail) : Double.POSITIVE_INFINITY));
        }
    }

    private static boolean notable(double more, double less) {
        return more > NOTABLE * less && more - less > NEGLIGIBLE;
    }

    /** A link whose delay was not as planned, in nanoseconds at the median. */
    private record OffLink(String name, double planned, double added) {
        double factor() {
            return Math.max(added, 1) / Math.max(planned, 1);
        }
    }

    private void links() {
        List<OffLink> off = new ArrayList<>();
        int links = 0;
        for (LiveRecord.Sampled wanted : sampled) {
            if (wanted.kind() != Kind.DELAY_WANTED) {
                continue;
            }
            links++;
            Optional<PooledDurations> added = PooledDurations.of(sampled, Kind.DELAY_ADDED, wanted.subject()::equals);
            Optional<PooledDurations> planned = PooledDurations.of(List.of(wanted), Kind.DELAY_WANTED);
            if (added.isPresent() && planned.isPresent()) {
                off.add(new OffLink(
                        wanted.subject(),
                        planned.get().quantile(0.5),
                        added.get().quantile(0.5)));
            }
        }
        Comparator<OffLink> byFactor = Comparator.comparingDouble(OffLink::factor);
        links(off.stream().filter(link -> notable(link.added(), link.planned())).toList(), links, byFactor);
        links(off.stream().filter(link -> notable(link.planned(), link.added())).toList(), links, byFactor.reversed());
        bareNetwork();
    }

    /** Adds one sentence for all links that differ in the same direction. */
    private void links(List<OffLink> off, int links, Comparator<OffLink> byDistance) {
        if (off.isEmpty()) {
            return;
        }
        OffLink worst = off.stream().max(byDistance).orElseThrow();
        boolean slower = worst.added() > worst.planned();
        String was = " should have added " + TimeText.rounded(worst.planned()) + " at the median but added "
                + TimeText.rounded(worst.added()) + ".";
        add(
                Cause.LINKS,
                slower,
                off.size() == 1
                        ? "The link " + worst.name() + was
                        : off.size() + " of " + links + " links added " + (slower ? "more" : "less")
                                + " delay than planned; the worst, " + worst.name() + "," + was);
    }

    /** Adds the latency of messages beyond the delay that was added on purpose, unless the model has it. */
    private void bareNetwork() {
        Optional<PooledDurations> oneWay = PooledDurations.of(sampled, Kind.ONE_WAY);
        Optional<PooledDurations> added = PooledDurations.of(sampled, Kind.DELAY_ADDED);
        if (oneWay.isEmpty()) {
            return;
        }
        double beyond = oneWay.get().quantile(0.5) - quantile(added, 0.5);
        if (beyond - quantile(PooledDurations.of(assumed.times(), Kind.ONE_WAY), 0.5) > 10 * NEGLIGIBLE) {
            add(
                    Cause.LINKS,
                    true,
                    "Messages took " + TimeText.rounded(beyond)
                            + " at the median in addition to the planned delay: the real network and both processes.");
        }
    }

    private void add(Cause cause, boolean slower, String sentence) {
        suggestions.add(new Suggestion(cause, slower, sentence));
    }

    private static double quantile(Optional<PooledDurations> times, double share) {
        return times.map(each -> each.quantile(share)).orElse(0.0);
    }
}
