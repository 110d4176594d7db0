package dev.drydock.scenario.run;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Fate;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.course.CauseMerger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Accumulates the causes of a variant's trials, and where their time went. */
final class CauseTally {
    private final Map<List<Object>, Counts> counts = new LinkedHashMap<>();
    private final Map<List<Object>, Times> times = new LinkedHashMap<>();
    private int trials;

    void add(TrialRecord trial) {
        trials++;
        for (CauseCount count : trial.causes()) {
            counts.computeIfAbsent(count.identity(), key -> new Counts(count, trial.number()))
                    .add(count);
        }
        for (TimeSpent spent : trial.times()) {
            times.computeIfAbsent(List.of(spent.of(), spent.measure()), key -> new Times())
                    .add(spent, trial.number());
        }
    }

    /** Returns the causes, the most frequent first. */
    List<CauseSummary> causes() {
        return counts.values().stream()
                .map(each -> each.summary(trials))
                .sorted(Comparator.comparingDouble(summary -> -summary.perTrial()))
                .toList();
    }

    List<TimeSpent> times() {
        return times.values().stream().map(each -> each.mean(trials)).toList();
    }

    private static final class Counts {
        private final CauseCount first;
        private final int firstTrial;
        private final CauseMerger cause = new CauseMerger();
        private int trials;
        private double count;
        private double value;
        private double squares;

        Counts(CauseCount first, int firstTrial) {
            this.first = first;
            this.firstTrial = firstTrial;
        }

        void add(CauseCount more) {
            double each = (double) more.count() / (hasShare() ? Math.max(1, more.among()) : 1);
            trials++;
            cause.add(more.cause(), (double) more.count());
            count += (double) more.count();
            value += each;
            squares += each * each;
        }

        /** One request can be repeated many times, so repetitions are no share of the requests. */
        private boolean hasShare() {
            return first.among() > 0 && first.fate() != Fate.REPEATED;
        }

        CauseSummary summary(int all) {
            double variance = all == 1 ? 0 : Math.max(0, squares - value * value / all) / (all - 1);
            return new CauseSummary(
                    first.of(),
                    first.fate(),
                    first.measure(),
                    cause.merged(),
                    count / all,
                    hasShare() ? value / all : 0,
                    Math.sqrt(variance / all),
                    trials,
                    firstTrial,
                    first.firstNanos());
        }
    }

    /** The times of one population. As in its latencies, a trial without a successful request does not count. */
    private static final class Times {
        private final Map<String, TimeSpent.Part> sums = new LinkedHashMap<>();
        private final Map<String, CauseMerger> causes = new LinkedHashMap<>();

        /** The first example for each part that was the largest of its trial, by the name of the part. */
        private final Map<String, TimeSpent.Example> examples = new LinkedHashMap<>();

        private TimeSpent first;
        private int trials;

        void add(TimeSpent spent, int trial) {
            first = first == null ? spent : first;
            trials++;
            for (TimeSpent.Part part : spent.parts()) {
                sums.merge(part.cause().name(), part, Times::sum);
                causes.computeIfAbsent(part.cause().name(), any -> new CauseMerger())
                        .add(part.cause(), part.nanos(TimeSpent.Band.ALL));
            }
            TimeSpent.Example example = spent.example();
            examples.putIfAbsent(
                    spent.largest().cause().name(),
                    new TimeSpent.Example(trial, example.beganNanos(), example.tookNanos()));
        }

        private static TimeSpent.Part sum(TimeSpent.Part sum, TimeSpent.Part more) {
            return sum.with(sum.cause(), band -> sum.nanos(band) + more.nanos(band));
        }

        /** An outage that the group does not explain adds 0 to every part. */
        TimeSpent mean(int all) {
            int among = first.ofOutage() ? all : trials;
            List<TimeSpent.Part> parts = new ArrayList<>();
            for (TimeSpent.Part sum : sums.values()) {
                Cause merged = causes.get(sum.cause().name()).merged();
                parts.add(sum.with(merged, band -> sum.nanos(band) / among));
            }
            String largest = examples.keySet().stream()
                    .max(Comparator.comparingDouble(name -> sums.get(name).slowestNanos()))
                    .orElseThrow();
            return new TimeSpent(first.of(), first.measure(), parts, examples.get(largest));
        }
    }
}
