package dev.drydock.report.answer;

import dev.drydock.record.Checks;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.matrix.LivenessAnswer;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Delay;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.Finding.Kind;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Peak;
import dev.drydock.verdict.Question;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what a run is to answer: what failed, what its command asks for, what the scenario names in {@code answer} or in
 * its expectations, or else the most informative measures.
 */
final class Questions {

    private Questions() {}

    static Question of(RunRecord run, Optional<LiveComparison> beside) {
        if (Variants.trialsDone(run) == 0) {
            return new Question(run, List.of(), List.of(), false, List.of(), List.of());
        }
        List<VariantRecord> all = run.variants();
        Optional<Failure> failure = Failure.of(run).stream().findFirst();
        List<Finding> results = new ArrayList<>();
        failure.ifPresent(
                first -> results.add(Finding.of(Kind.FAILURE, first.what(), List.of(all.get(first.variant())))));
        boolean live =
                beside.flatMap(comparison -> LiveAnswer.of(run, comparison)).isPresent();
        if (run.search() != null) {
            results.add(Finding.of(Kind.BOUNDARY, run.search().key(), all));
            SearchAnswer search = new SearchAnswer(run);
            return new Question(
                    run, results, new SearchWords(run).measures(), true, search.lastMet(), search.firstBroken());
        } else if (run.comparing() != null && !live) {
            List<VariantRecord> contenders = all.stream()
                    .filter(variant -> !Ranking.isReference(run.comparing(), variant))
                    .toList();
            results.addFirst(Finding.of(Kind.RANKING, run.comparing().measure(), contenders));
            return new Question(
                    run,
                    results,
                    MeasureOrder.stated(run),
                    true,
                    contenders,
                    RankingAnswer.bestOfSeveral(run).map(List::of).orElse(contenders));
        } else if (failure.isPresent()) {
            List<VariantRecord> failed = results.getFirst().variants();
            List<Measure> bounded = Bound.of(failure.get().what(), failed.getFirst()).map(Bound::measure).stream()
                    .toList();
            // Losses do not explain a broken rule or a wrong result.
            boolean unsafe = failure.get().isOfAnswers() || failure.get().isOfInvariant();
            return new Question(run, results, bounded, true, all, unsafe ? List.of() : failed);
        } else if (live || LivenessAnswer.of(run).isPresent()) {
            results.add(Finding.of(live ? Kind.LIVE : Kind.LIVENESS, "", all));
            return new Question(
                    run,
                    results,
                    live
                            ? MeasureOrder.stated(run)
                            : Variants.measure(run, Measures.OUTAGE).stream().toList(),
                    false,
                    all,
                    all);
        }
        Optional<LoadCurves> load = LoadCurves.inQuestion(run);
        if (load.isPresent()) {
            List<VariantRecord> best =
                    Peak.highest(load.get().peaks()).stream().map(Peak::variant).toList();
            results.add(Finding.of(Kind.PEAK, Measures.THROUGHPUT, best));
            values(run, MeasureOrder.stated(run)).stream()
                    .filter(each -> each.kind() != Kind.VALUE)
                    .forEach(results::add);
            // A peak comes with its bottleneck, and so needs no other cause.
            return new Question(
                    run, results, List.of(results.getFirst().summary().measure()), true, all, List.of());
        }
        List<Measure> measures = isChosen(run) ? MeasureOrder.stated(run) : MeasureOrder.mostTelling(run);
        return new Question(run, values(run, measures), measures, isChosen(run), all, all);
    }

    private static boolean isChosen(RunRecord run) {
        return !run.answer().isEmpty() || !MeasureOrder.asked(run).isEmpty();
    }

    private static List<Finding> values(RunRecord run, List<Measure> measures) {
        List<String> measured = measures.stream().map(Measure::name).toList();
        List<String> checks = checks(run);
        return (run.answer().isEmpty() ? Stream.concat(checks.stream(), measured.stream()) : run.answer().stream())
                .map(name -> checks.contains(name)
                        ? Finding.of(Kind.CHECKS, "", run.variants())
                        : measured.contains(name)
                                ? Finding.of(Kind.VALUE, name, run.variants())
                                : Finding.of(Kind.NO_VALUE, "", run.variants()))
                .toList();
    }

    /** Returns the checks that the answer states. Guests are run for their verdict. */
    static List<String> checks(RunRecord run) {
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
