package dev.drydock.scenario.cure;

import dev.drydock.record.Checks;
import dev.drydock.record.Cures;
import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.SweptSettings;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The variant of a run that is to be cured.
 *
 * @param index of the variant, from 0
 * @param expectation the text of its first failed bound, or else the name of its failed check
 * @param measure of that bound
 * @param goal of a command with its own judge
 */
record Failure(
        int index, VariantRecord record, String expectation, Optional<Measure> measure, Optional<CureGoal> goal) {
    /** Any other failed check is a bug, which a setting could only hide. */
    private static final List<String> CURABLE = List.of(Checks.PROGRESS, Checks.COMPLETE);

    /** Returns the first variant that is not good enough; empty if there is none, or the run has found a bug. */
    static Optional<Failure> of(RunRecord run) {
        if (!run.variants().stream().flatMap(Failure::failedChecks).allMatch(CURABLE::contains)) {
            return Optional.empty();
        }
        return IntStream.range(0, run.variants().size())
                .mapToObj(index -> of(index, run.variants().get(index)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** A variant that was expected to do worse, as by {@code errors > 30%}, needs no cure. */
    private static Optional<Failure> of(int index, VariantRecord variant) {
        Optional<Failure> first = Optional.empty();
        for (Expectation each : variant.expectations()) {
            if (each.status() == Status.BROKEN && !CURABLE.contains(each.text())) {
                Optional<Measure> measure =
                        Bound.of(each, variant).filter(Bound::isDemand).map(Bound::measure);
                if (measure.isEmpty()) {
                    return Optional.empty();
                }
                first = first.or(
                        () -> Optional.of(new Failure(index, variant, each.text(), measure, Optional.empty())));
            }
        }
        return first.or(() -> failedChecks(variant)
                .findFirst()
                .map(check -> new Failure(index, variant, check, Optional.empty(), Optional.empty())));
    }

    static Failure of(RunRecord run, CureGoal goal) {
        return new Failure(
                goal.variant(), run.variants().get(goal.variant()), goal.name(), goal.measure(), Optional.of(goal));
    }

    /** A change must not leave a further check undecided, as one does that delays an update beyond the end of the trial. */
    boolean isCuredIn(VariantRecord rerun) {
        return RunVerdict.isFine(rerun)
                && undecidedChecks(record).containsAll(undecidedChecks(rerun))
                && goal.map(own -> own.isMetBy(rerun)).orElse(true);
    }

    private static List<String> undecidedChecks(VariantRecord variant) {
        return variant.verdicts().stream()
                .filter(each -> each.status() == Status.UNDECIDED && RunVerdict.applies(each))
                .map(Verdict::name)
                .toList();
    }

    static Stream<String> failedChecks(VariantRecord variant) {
        return variant.verdicts().stream()
                .filter(each -> each.status() == Status.BROKEN)
                .map(Verdict::name);
    }

    int trials() {
        return record.trialsDone();
    }

    /** Returns the mean number of events in a trial. */
    long eventsOfTrial() {
        return record.trials().stream().mapToLong(TrialRecord::events).sum()
                / Math.max(1, record.trials().size());
    }

    /** Returns the failed measure in this or a changed variant. */
    Optional<MeasureSummary> valueIn(VariantRecord variant) {
        return measure.flatMap(each -> Variants.summary(variant, each.name()));
    }

    /** Returns how a change moves the failed measure; null if a value is missing. */
    Cures.Shift shiftTo(Rerun changed) {
        return valueIn(record)
                .flatMap(before -> valueIn(changed.record()).map(after -> SideEffects.shift(before, after)))
                .orElse(null);
    }

    VariantKeys keys(ScenarioRun run) {
        return new VariantKeys(
                run.protocols(),
                run.loaded().variants().get(index).scenario(),
                new PointRuns(run)
                        .document(selection(run).stream().map(Setting::parse).toList())
                        .root());
    }

    /** Returns true if the run is incomplete because an event comes after its end. No setting can change that. */
    boolean endsTooEarly(ScenarioRun run) {
        return failedChecks(record).anyMatch(Checks.COMPLETE::equals)
                && new Events(keys(run)).lastNanos()
                        >= run.loaded().variants().get(index).scenario().durationNanos();
    }

    /** Returns the settings that make a scenario this variant alone; none if it has no sweep. */
    List<String> selection(ScenarioRun run) {
        Variant variant = run.loaded().variants().get(index);
        if (variant.settings().isEmpty()) {
            return List.of();
        }
        List<String> set = new ArrayList<>();
        Scenario whole = run.loaded().scenario();
        if (!whole.sweep().isEmpty()) {
            set.add("sweep={}");
        }
        SweptSettings.of(new PointRuns(run).document(List.of())).get(index).forEach(each -> set.add(each.text()));
        // Without the sweep, an expectation about some of its variants would match none.
        if (variant.scenario().expect().stream().anyMatch(Expect.With.class::isInstance)) {
            set.add("expect="
                    + YamlPrinter.flow(
                            variant.expectations().stream().map(Expect::text).toList()));
        }
        if (variant.scenario().measure().start() == TrialStart.COLD
                && whole.measure().start() != TrialStart.COLD) {
            set.add("measure.start=cold");
        }
        return set;
    }
}
