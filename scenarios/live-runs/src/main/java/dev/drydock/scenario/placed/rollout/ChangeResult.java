package dev.drydock.scenario.placed.rollout;

import dev.drydock.record.Json;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The courses of a change in the model and on a real control plane, and whether they agree. */
@Json(name = "kubernetes", value = "A drain, or with --live any change under Kubernetes.")
public record ChangeResult(
        @Json("Such as: drain of m1.") String change,
        @Json("One course for each trial.") List<ChangeCourse> model,

        @Json("With --live: under real controllers, with simulated pods.")
        Optional<ChangeCourse> real,

        @Json("With --live: the version of Kubernetes.") Optional<String> version,

        @Json("With --live: whether the model predicted the real course.")
        Optional<Agreement> agreement,

        @Json("In what the real course is unlike all trials.")
        List<Aspect> differences,

        @Json(
                value = "True if it took longer than predicted on a busy host, which is not counted as a difference.",
                omitEmpty = true)
        boolean slowOnBusyHost,

        @Json(
                value = "Why the change fails whatever the courses are, such as a Service without pods; clauses.",
                omitEmpty = true)
        List<String> failures,

        @Json("What is ignored although it can change the answer; whole sentences.")
        List<String> warnings) {
    private static final double TOLERANCE = 0.2;
    private static final long SLACK_NANOS = Duration.ofSeconds(2).toNanos();

    /** Whether the model predicted the real course. */
    public enum Agreement {
        AGREES,
        DIFFERS,
        UNDECIDED
    }

    /** What is compared. */
    public enum Aspect {
        OUTCOME,
        FEWEST_READY,
        READY_AFTER,
        SIZES,
        DURATION
    }

    static ChangeResult predicted(
            String change, List<ChangeCourse> model, List<String> failures, List<String> warnings) {
        return new ChangeResult(
                change,
                model,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                failures,
                warnings);
    }

    /** Returns this prediction compared with a real course, and with further warnings. */
    ChangeResult beside(ChangeCourse course, String ofVersion, boolean busy, List<String> more) {
        // Ties decide which pods are on a drained node, so only trials with the same pods there can be refuted.
        List<ChangeCourse> alike = model.stream()
                .filter(each -> evictions(each).equals(evictions(course)))
                .toList();
        List<ChangeCourse> trials = alike.isEmpty() ? model : alike;
        boolean cutShort = trials.stream().anyMatch(each -> each.outcome() == Outcome.UNDECIDED);
        List<Aspect> found = new ArrayList<>(cutShort ? Set.of() : differences(trials, course));
        boolean slow = busy
                && found.contains(Aspect.DURATION)
                && trials.stream().anyMatch(each -> each.outcome() == Outcome.DONE && each.nanos() < course.nanos());
        if (slow) {
            found.remove(Aspect.DURATION);
        }
        List<String> all = new ArrayList<>(warnings);
        all.addAll(more);
        Agreement verdict = found.isEmpty() ? Agreement.AGREES : Agreement.DIFFERS;
        if (alike.isEmpty() && !found.isEmpty()) {
            verdict = Agreement.UNDECIDED;
            all.add("The real scheduler put other pods on the node than any trial did; try more --trials.");
        } else if (found.isEmpty()
                && (cutShort || course.outcome() == Outcome.UNDECIDED || course.outcome() == Outcome.CRASHING)) {
            verdict = Agreement.UNDECIDED;
        }
        return new ChangeResult(
                change,
                model,
                Optional.of(course),
                Optional.of(ofVersion),
                Optional.of(verdict),
                found,
                slow,
                failures,
                all);
    }

    private static List<Integer> evictions(ChangeCourse course) {
        return course.workloads().stream().map(Workload::toEvict).toList();
    }

    private static Set<Aspect> differences(List<ChangeCourse> trials, ChangeCourse real) {
        Set<Aspect> found = EnumSet.noneOf(Aspect.class);
        List<ChangeCourse> same =
                trials.stream().filter(each -> each.outcome() == real.outcome()).toList();
        if (same.isEmpty() && real.outcome() != Outcome.UNDECIDED) {
            return EnumSet.of(Aspect.OUTCOME);
        }
        if (real.outcome() != Outcome.DONE && real.outcome() != Outcome.STUCK) {
            return found;
        }
        for (Workload workload : real.workloads()) {
            List<Workload> predicted =
                    same.stream().map(each -> each.workload(workload.name())).toList();
            if (!isWithin(workload, predicted, Workload::fewestReady)) {
                found.add(Aspect.FEWEST_READY);
            }
            if (!isWithin(workload, predicted, Workload::readyAfter)) {
                found.add(Aspect.READY_AFTER);
            }
            if (predicted.stream().noneMatch(each -> outline(each).equals(outline(workload)))) {
                found.add(Aspect.SIZES);
            }
        }
        LongSummaryStatistics times =
                same.stream().mapToLong(ChangeCourse::nanos).summaryStatistics();
        if (real.outcome() == Outcome.DONE
                && (real.nanos() < times.getMin() * (1 - TOLERANCE) - SLACK_NANOS
                        || real.nanos() > times.getMax() * (1 + TOLERANCE) + SLACK_NANOS)) {
            found.add(Aspect.DURATION);
        }
        return found;
    }

    private static boolean isWithin(Workload real, List<Workload> trials, ToLongFunction<Workload> count) {
        LongSummaryStatistics range = trials.stream().mapToLong(count).summaryStatistics();
        return count.applyAsLong(real) >= range.getMin() && count.applyAsLong(real) <= range.getMax();
    }

    /** Pods that become ready together merge steps. That changes neither the first step, the highest sum nor the end. */
    private static List<Object> outline(Workload workload) {
        return workload.sizes().isEmpty()
                ? List.of()
                : List.of(
                        workload.sizes().getFirst(),
                        workload.peak(),
                        workload.sizes().getLast());
    }

    /** True if the outcomes and failures, which come from the verdict, are good, and any real course confirms them. */
    public boolean succeeds() {
        return failures.isEmpty()
                && model.stream().allMatch(ChangeCourse::succeeds)
                && real.map(course -> course.succeeds() && agreement.orElseThrow() == Agreement.AGREES)
                        .orElse(true);
    }
}
