package dev.drydock.report.answer;

import dev.drydock.record.Checks;
import dev.drydock.record.Grounds;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.matrix.LivenessAnswer;
import dev.drydock.report.sweep.SweepMeasures;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.OrdinaryWaits;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.ShownMeasures;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Blame;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Delay;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answer of a run in a sentence or two, which every output begins with. It is about the measures and checks that the
 * scenario names in {@code answer}, or else in its expectations, or else about the most informative ones.
 */
public final class Answer {
    /** Measures of an answer about a single variant, unless the scenario names them. */
    private static final int MOST_FINDINGS = 2;

    private static final List<String> OF_OUTAGES = List.of(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.RECOVERY);

    private Answer() {}

    /** Returns the answer of a simulated run; empty if no trial has finished. */
    public static Optional<String> of(RunRecord whole) {
        return of(whole, Optional.empty());
    }

    /**
     * Returns the answer; empty if no trial has finished.
     *
     * @param beside comparison of a live run with its simulation, which is what a live run is for
     */
    public static Optional<String> of(RunRecord whole, Optional<LiveComparison> beside) {
        RunRecord run = Variants.begun(whole);
        if (Variants.trialsDone(run) == 0) {
            return Optional.empty();
        }
        Optional<String> results = ofResults(run, beside);
        return RepeatAnswer.of(run)
                .map(repeated -> followed(results.orElse(""), Stream.of(repeated)))
                .or(() -> results);
    }

    private static Optional<String> ofResults(RunRecord run, Optional<LiveComparison> beside) {
        if (run.search() != null) {
            return Optional.of(followed(SearchAnswer.of(run), BottleneckAnswer.sentences(run)));
        }
        List<Failure> failures = Failure.of(run);
        if (!failures.isEmpty()) {
            Failure first = failures.getFirst();
            String what = followed(
                    FailureAnswer.of(run, failures),
                    Stream.concat(DiskLossAnswer.of(first).stream(), overload(run, first)));
            String failed = withLosses(run, run.variants(), followed(what, why(run, first, what)));
            return Optional.of(followed(
                    failed,
                    Stream.concat(
                            Caveats.otherLosses(run, failed),
                            Caveats.percentile(run, run.variants(), List.of()).stream())));
        }
        String answer = beside.flatMap(comparison -> LiveAnswer.of(run, comparison))
                .map(text -> withCauses(run, run.variants(), List.of(), text))
                .map(text -> followed(withLosses(run, run.variants(), text), Caveats.overload(run).stream()))
                .or(() -> ranking(run))
                .or(() -> LivenessAnswer.of(run)
                        .map(text -> followed(text, Caveats.clientTimeout(run).stream()))
                        .map(text -> withCauses(run, run.variants(), List.of(), text)))
                .orElseGet(() -> findings(run));
        boolean ofOutages = run.comparing() == null
                ? isOfOutages(measures(run))
                : OF_OUTAGES.contains(run.comparing().measure());
        Stream<String> caveats = Stream.of(
                        DiskLossAnswer.ofExpected(run).stream(),
                        DiskLossAnswer.stillBehind(run).stream(),
                        DiskLossAnswer.harmlessLies(run).stream(),
                        FaultAnswer.harmless(run).filter(any -> beside.isEmpty()).stream(),
                        Caveats.otherLosses(run, answer),
                        Caveats.causes(run, answer),
                        Caveats.leaderElsewhere(run, answer).stream(),
                        Caveats.otherOverload(run),
                        BottleneckAnswer.group(run).stream(),
                        Caveats.percentile(run, run.variants(), beside.isPresent() ? List.of() : stated(run)).stream(),
                        Caveats.warmup(run, ofOutages).stream(),
                        Caveats.notChecked(run).stream())
                .flatMap(each -> each);
        return Optional.of(followed(answer, caveats))
                .filter(text -> !text.isEmpty())
                .or(() -> EndingWords.sentence(run));
    }

    private static String withCauses(RunRecord run, List<VariantRecord> variants, List<Measure> measures, String text) {
        return followed(text, new CauseAnswer(run, text).sentences(variants, measures, Optional.empty()).stream());
    }

    /** Explains a bound that failed, or a lack of progress. Losses do not explain a broken rule or a wrong result. */
    private static Stream<String> why(RunRecord run, Failure failure, String said) {
        if (failure.isOfAnswers() || failure.isOfInvariant()) {
            return Stream.empty();
        }
        VariantRecord variant = run.variants().get(failure.variant());
        List<Measure> bounded =
                Bound.of(failure.what(), variant).map(Bound::measure).stream().toList();
        return new CauseAnswer(run, said).sentences(List.of(variant), bounded, Optional.empty()).stream();
    }

    /** Names the overloaded tier, or else says that there is no steady state, unless that is why the bound failed. */
    private static Stream<String> overload(RunRecord run, Failure first) {
        List<String> tiers = BottleneckAnswer.sentences(run).toList();
        boolean said = run.variants().get(first.variant()).expectations().stream()
                .anyMatch(each -> each.text().equals(first.what())
                        && each.grounds() != null
                        && each.grounds().cause() == Grounds.Cause.BACKLOG);
        return tiers.isEmpty() && !said ? Caveats.overload(run).stream() : tiers.stream();
    }

    private static Optional<String> ranking(RunRecord run) {
        List<Contest> contests = Contest.of(run);
        return RankingAnswer.of(run, contests)
                .or(() -> RankingAnswer.none(run))
                .map(text -> withCauses(run, RankingAnswer.contenders(contests), stated(run), text))
                .map(text -> followed(
                        withLosses(run, RankingAnswer.unranked(contests), text), BottleneckAnswer.sentences(run)));
    }

    /** Returns the measures that the answer states, of a run whose variants have all begun. */
    public static List<Measure> stated(RunRecord run) {
        return run.comparing() == null
                ? measures(run)
                : Variants.measures(run).stream()
                        .filter(measure -> measure.name().equals(run.comparing().measure()))
                        .toList();
    }

    private static String withLosses(RunRecord run, List<VariantRecord> variants, String text) {
        return followed(text, Caveats.losses(run, variants, text).stream());
    }

    private static String findings(RunRecord run) {
        List<Measure> measures = measures(run);
        List<String> sentences = new ArrayList<>();
        if (run.variants().size() == 1) {
            BottleneckAnswer.sentences(run).forEach(sentences::add);
            sentences.addAll(SingleAnswer.of(run.variants().getFirst(), measures));
        } else {
            for (Measure measure : measures) {
                boolean first = sentences.isEmpty();
                sentences.add(CurveAnswer.of(run, measure, first)
                        .orElseGet(() -> new SweepAnswer(run, measure).sentence(first)));
            }
        }
        if (isOfOutages(measures) && !sentences.isEmpty()) {
            Caveats.clientTimeout(run).ifPresent(cause -> sentences.add(sentences.removeLast() + "; " + cause));
        }
        if (measures.stream().anyMatch(measure -> measure.name().equals(Measures.OUTAGE))
                && run.variants().stream().allMatch(OrdinaryWaits::hasFaults)
                && OrdinaryWaits.areAll(run)) {
            String harmless = "the faults caused no outage: operations took about as long before them";
            sentences.add(sentences.size() < 2 ? harmless : sentences.removeLast() + "; " + harmless);
        }
        List<String> checks = run.answer().isEmpty()
                ? leadingChecks(run)
                : run.answer().stream().filter(Checks.EXPECTABLE::contains).toList();
        if (!checks.isEmpty()) {
            sentences.add(
                    run.answer().isEmpty()
                                    || checks.getFirst().equals(run.answer().getFirst())
                            ? 0
                            : sentences.size(),
                    CheckAnswer.of(run, checks));
        }
        List<String> missing = run.answer().stream()
                .filter(name -> !checks.contains(name)
                        && measures.stream().noneMatch(measure -> measure.name().equals(name)))
                .toList();
        if (!missing.isEmpty()) {
            sentences.add("no trial has a value for " + Words.listed(missing, "or"));
        }
        explain(run, measures, sentences);
        if (run.variants().size() > 1 && measures.stream().noneMatch(Answer::countsLosses)) {
            Caveats.losses(run, run.variants(), String.join(" ", sentences)).ifPresent(sentences::add);
        }
        List<String> tiers =
                run.variants().size() > 1 ? BottleneckAnswer.sentences(run).toList() : List.of();
        sentences.addAll(Caveats.overload(run, tiers));
        if (isOfOutages(measures)) {
            Caveats.slowKind(run, measures).ifPresent(sentences::add);
        }
        return followed("", sentences.stream());
    }

    /** Returns the checks that an answer begins with unless it is asked for something else. Guests are run for their verdict. */
    private static List<String> leadingChecks(RunRecord run) {
        List<String> keyless = Variants.keylessChecks(run);
        boolean ofGuests = RepeatAnswer.of(run).isPresent() || includesOwnDelay(run);
        boolean hasHistory = run.variants().stream()
                .allMatch(variant ->
                        variant.verdicts().stream().anyMatch(each -> each.name().equals(Checks.LINEARIZABLE)));
        return keyless.isEmpty() && ofGuests && hasHistory ? List.of(Checks.LINEARIZABLE) : keyless;
    }

    private static boolean includesOwnDelay(RunRecord run) {
        return run.variants().stream().anyMatch(Delay::includesOwn);
    }

    /** Returns true for a latency that the scenario does not ask about, and that may be mostly Drydock's own delay. */
    private static boolean isOfApparatus(RunRecord run, Measure measure) {
        return measure.is(Traits.Kind.LATENCY)
                && includesOwnDelay(run)
                && run.variants().stream()
                        .flatMap(variant -> variant.expectations().stream())
                        .noneMatch(each -> each.text().contains(measure.name()));
    }

    /** Adds the causes to the findings. Many losses come first in a sweep, unless the scenario asks about something else. */
    private static void explain(RunRecord run, List<Measure> measures, List<String> sentences) {
        boolean single = run.variants().size() == 1;
        boolean leads = !single
                && run.answer().isEmpty()
                && Blame.ofLosses(run.variants())
                        .filter(blame -> blame.whole() > LeftOut.MANY)
                        .isPresent();
        Optional<Blame> told = single ? SingleAnswer.blame(run.variants().getFirst(), measures) : Optional.empty();
        sentences.addAll(
                leads ? 0 : sentences.size(),
                new CauseAnswer(run, leads ? "" : String.join(" ", sentences))
                        .sentences(run.variants(), measures, told));
    }

    private static boolean isOfOutages(List<Measure> measures) {
        return measures.stream().anyMatch(measure -> OF_OUTAGES.contains(measure.name()));
    }

    private static boolean countsLosses(Measure measure) {
        return SingleAnswer.isOfLosses(measure) || measure.name().equals(Measures.RECOVERED);
    }

    private static List<Measure> measures(RunRecord run) {
        if (!run.answer().isEmpty()) {
            return ShownMeasures.named(run);
        }
        return SweepMeasures.answers(run).stream()
                .limit(run.variants().size() == 1 ? MOST_FINDINGS : 1)
                .filter(measure -> !isOfApparatus(run, measure))
                .toList();
    }

    /** Appends clauses as sentences. */
    private static String followed(String text, Stream<String> clauses) {
        return clauses.map(clause -> RunOutcome.capital(clause) + ".")
                .reduce(text, (all, more) -> all.isEmpty() ? more : all + " " + more);
    }
}
