package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Finding.Explanation;
import dev.drydock.verdict.Finding.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a run is to answer: what failed, what its command asks for, what the scenario names in {@code answer} or in
 * its expectations, or else the most informative measures.
 */
public final class Questions {
    private Questions() {}

    /** Returns the question of a run whose variants have all begun, beside its simulation if it was live. */
    public static Question of(RunRecord run, Optional<LiveComparison> beside) {
        if (Variants.trialsDone(run) == 0) {
            return new Question(run, List.of(), List.of(), false, List.of(), List.of());
        }
        List<VariantRecord> all = run.variants();
        List<BrokenCondition> broken = BrokenCondition.of(run);
        Optional<BrokenCondition> failure = broken.stream().findFirst();
        List<Finding> results = new ArrayList<>();
        failure.ifPresent(first -> results.add(Finding.of(Kind.FAILURE, first.what(), List.of(all.get(first.variant())))
                .with(new Explanation.Failures(broken))));
        Optional<Explanation.Live> live = beside.flatMap(both -> LiveMeasure.answering(run, both));
        if (run.search() != null) {
            results.add(Finding.of(Kind.BOUNDARY, run.search().key(), all));
            return new Question(
                    run, results, MeasureOrder.searched(run), true, points(run, Side.MEETS), points(run, Side.BREAKS));
        } else if (run.comparing() != null && live.isEmpty()) {
            List<VariantRecord> contenders = all.stream()
                    .filter(variant -> !Ranking.isReference(run.comparing(), variant))
                    .toList();
            results.addFirst(Finding.of(Kind.RANKING, run.comparing().measure(), contenders));
            List<VariantRecord> best = Ranking.bestOfSeveral(run).map(List::of).orElse(contenders);
            return new Question(run, results, MeasureOrder.stated(run), true, contenders, best);
        } else if (failure.isPresent()) {
            List<VariantRecord> failed = results.getFirst().variants();
            List<Measure> bounded = Bound.of(failure.get().what(), failed.getFirst()).map(Bound::measure).stream()
                    .toList();
            return new Question(run, results, bounded, true, all, failure.get().isOfSafety() ? List.of() : failed);
        } else if (live.isPresent()) {
            results.add(Finding.of(Kind.LIVE, "", all).with(live.get()));
            return new Question(run, results, MeasureOrder.stated(run), false, all, all);
        } else if ((run.answer().isEmpty() || run.answer().equals(List.of(Checks.PROGRESS)))
                && SweepMatrix.of(run).isPresent()
                && Recovery.appliesTo(run)) {
            results.add(Finding.of(Kind.LIVENESS, "", all));
            Optional<Measure> outage = Variants.measure(run, Measures.OUTAGE);
            return new Question(run, results, outage.stream().toList(), false, all, all);
        }
        Optional<LoadCurves> load = LoadCurves.inQuestion(run);
        if (load.isPresent()) {
            List<VariantRecord> best =
                    Peak.highest(load.get().peaks()).stream().map(Peak::variant).toList();
            results.add(Finding.of(Kind.PEAK, Measures.THROUGHPUT, best).with(load.get()));
            values(run, MeasureOrder.stated(run)).stream()
                    .filter(each -> each.kind() != Kind.VALUE)
                    .forEach(results::add);
            // A peak comes with its bottleneck, and so needs no other cause.
            return new Question(
                    run, results, List.of(results.getFirst().summary().measure()), true, all, List.of());
        }
        boolean chosen = !run.answer().isEmpty() || !MeasureOrder.asked(run).isEmpty();
        List<Measure> measures = chosen ? MeasureOrder.stated(run) : MeasureOrder.mostTelling(run);
        return new Question(run, values(run, measures), measures, chosen, all, all);
    }

    private static List<Finding> values(RunRecord run, List<Measure> measures) {
        List<String> checks = checks(run);
        List<Finding> found =
                new ArrayList<>(measures.stream().map(each -> value(run, each)).toList());
        if (!checks.isEmpty()) {
            int place = (int) measures.stream()
                    .filter(each ->
                            run.answer().indexOf(each.name()) < run.answer().indexOf(checks.getFirst()))
                    .count();
            found.add(place, Finding.of(Kind.CHECKS, "", run.variants()).with(new Explanation.StatedChecks(checks)));
        }
        List<String> missing = MeasureOrder.names(run, MeasureOrder.Reason.NAMED)
                .filter(name -> !checks.contains(name) && !Variants.have(run, name))
                .toList();
        if (!missing.isEmpty()) {
            found.add(noValue(run, missing));
        }
        return found;
    }

    private static Finding value(RunRecord run, Measure measure) {
        boolean partial = measure.is(Traits.Kind.LATENCY)
                && run.variants().stream()
                        .anyMatch(variant -> LeftOut.of(measure, variant).isPresent());
        return Finding.of(Kind.VALUE, measure.name(), run.variants()).with(new Explanation.Value(measure, partial));
    }

    private static Finding noValue(RunRecord run, List<String> missing) {
        boolean ofGroup = run.variants().stream().allMatch(Overload::isOfGroup);
        List<String> alike = Variants.measures(run).stream()
                .filter(measure -> ofGroup && measure.is(Traits.Kind.LATENCY))
                .map(Measure::name)
                .filter(name -> missing.contains(Measures.SOJOURN + name.substring(Math.max(0, name.indexOf('.')))))
                .toList();
        return Finding.of(Kind.NO_VALUE, "", run.variants()).with(new Explanation.Unmeasured(missing, alike));
    }

    /** Returns the points next to the boundaries of a search on one side; without a boundary, all on that side. */
    private static List<VariantRecord> points(RunRecord run, Side side) {
        return run.search().series().stream()
                .flatMap(series -> series.boundaries().isEmpty()
                        ? series.points().stream().filter(point -> point.side() == side)
                        : series.boundaries().stream()
                                .map(each -> series.point(side == Side.MEETS ? each.meets() : each.breaks())))
                .map(point -> run.variants().get(point.variant() - 1))
                .toList();
    }

    /** Returns the checks that the answer states. Guests are run for their verdict. */
    private static List<String> checks(RunRecord run) {
        if (!run.answer().isEmpty()) {
            return run.answer().stream().filter(Checks.EXPECTABLE::contains).toList();
        }
        List<String> keyless = Variants.keylessChecks(run);
        boolean ofGuests = run.variants().stream()
                .anyMatch(variant ->
                        Variants.verdict(variant, Checks.REPEATABLE).isPresent() || Delay.includesOwn(variant));
        boolean hasHistory = run.variants().stream()
                .allMatch(variant ->
                        Variants.verdict(variant, Checks.LINEARIZABLE).isPresent());
        return keyless.isEmpty() && ofGuests && hasHistory ? List.of(Checks.LINEARIZABLE) : keyless;
    }
}
