package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.Expectation;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.Staleness;
import dev.drydock.verdict.Finding.Explanation;
import dev.drydock.verdict.Finding.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what a reader must know beside a result. A rule looks at one variant, and applies to every kind of run; the {@link
 * Selection} merges the variants.
 */
record CaveatRules(Question question, VariantRecord variant) {
    private static final List<Function<CaveatRules, Stream<Finding>>> RULES = List.of(
            CaveatRules::backlogs,
            CaveatRules::losses,
            CaveatRules::waitInBalancer,
            CaveatRules::checks,
            CaveatRules::staleReads,
            CaveatRules::warmup,
            CaveatRules::percentiles,
            CaveatRules::slowOperations,
            CaveatRules::sideEffects,
            rules -> Reordering.findings(rules.question, rules.variant),
            rules -> ForgetfulDisks.findings(rules.variant));

    /** A latency is named beside an outage if it exceeds this multiple of it by a noticeable time. */
    private static final int LONGER = 3;

    private static final double NOTICEABLE_NANOS = 1e8;

    /** A time has to pass its bound clearly, and may begin later in other trials. */
    private static final double DURATION_MARGIN = 1.25;

    private static final List<String> SIDE_EFFECTS = List.of(
            "probes.restarts",
            "discovery.deadListed",
            QueueMeasures.HANDLED_LATER,
            QueueMeasures.REORDERED,
            QueueMeasures.REFUSED);

    static Stream<Finding> apply(Question question) {
        RunRecord run = question.run();
        return Stream.of(
                        question.variants().stream()
                                .flatMap(variant ->
                                        RULES.stream().flatMap(rule -> rule.apply(new CaveatRules(question, variant)))),
                        run.variants().stream().flatMap(variant -> new CaveatRules(question, variant).undecided()),
                        Harmless.finding(question).stream(),
                        run.measured().stream()
                                .filter(check -> !check.agrees())
                                .max(Comparator.comparingDouble(
                                        check -> check.worst().error()))
                                .map(check -> Finding.of(Kind.UNLIKE_MEASURED, check.service(), run.variants()))
                                .stream(),
                        run.warnings().stream().map(warning -> Finding.of(Kind.WARNING, warning, run.variants())),
                        run.limits().stream()
                                .map(limit -> Finding.of(
                                        limit.concernsExample() ? Kind.EXAMPLE : Kind.MODEL_LIMIT,
                                        limit.name(),
                                        run.variants())))
                .flatMap(each -> each);
    }

    private Finding found(Kind kind, String subject) {
        return Finding.of(kind, subject, variant, 1);
    }

    private Finding found(Kind kind, MeasureSummary summary) {
        return Finding.of(
                kind, summary.measure().name(), variant, summary.mean().value());
    }

    private Stream<Finding> backlogs() {
        if (Overload.of(variant)
                || question.measures().stream()
                        .anyMatch(measure -> Overload.share(measure, name -> Variants.summary(variant, name))
                                .filter(Overload::isMost)
                                .isPresent())) {
            // That a service did not recover says the same.
            boolean known = stated().limit(1)
                    .anyMatch(each -> each.measure().name().equals(Measures.RECOVERED) && each.min() == 0);
            return known ? Stream.empty() : Stream.of(found(Kind.NO_STEADY_STATE, ""));
        }
        return variant.summary().stream()
                .filter(each -> Overload.isMeasure(each.measure()) && Overload.isMost(each))
                .map(each -> found(Kind.OTHER_BACKLOG, each.measure().owner()));
    }

    /** Finds what the measures leave out, and many losses anywhere else, unless the results count them. */
    private Stream<Finding> losses() {
        Optional<LeftOut> ofClients = LeftOut.lost(variant);
        List<LeftOut> own = Stream.concat(
                        question.measures().stream().flatMap(measure -> LeftOut.of(measure, variant).stream()),
                        ofClients
                                .filter(lost -> lost.share() > LeftOut.MANY
                                        && question.measures().stream()
                                                .limit(1)
                                                .noneMatch(measure ->
                                                        Losses.lower(measure) || Losses.areCountedBy(measure, "")))
                                .stream())
                .toList();
        Stream<LeftOut> others = variant.summary().stream()
                .map(MeasureSummary::measure)
                .filter(lost -> List.of(Measures.LOST, Measures.LOST_OPERATIONS).contains(lost.plainName())
                        && !Variants.isCountedElsewhere(question.run(), lost))
                // Calls that were given up are either among the users' losses, or were made good by retries.
                .filter(lost -> !lost.name().equals(Measures.LOST_OPERATIONS) || !Variants.waitsForGroup(variant))
                .flatMap(lost ->
                        LeftOut.named(lost.plainName(), name -> Variants.summary(variant, lost.sibling(name))).stream())
                .filter(lost ->
                        lost.share() > LeftOut.MANY && !own.contains(lost) && !ofClients.equals(Optional.of(lost)));
        // A ranking goes by the losses first, and so states them.
        boolean ranked = question.asks(Kind.RANKING)
                && stated().anyMatch(each -> each.samples().size() == variant.trialsDone());
        return Stream.concat(
                        own.stream().filter(lost -> !ranked).map(lost -> found(Kind.LEFT_OUT, lost.summary())),
                        others.map(lost -> found(Kind.OTHER_LOSSES, lost.summary())))
                .filter(lost -> stated().limit(question.variants().size() > 1 ? 1 : 2)
                        .noneMatch(each -> Losses.areCountedBy(
                                        each.measure(), lost.summary().measure().owner())
                                && each.samples().equals(lost.summary().samples())));
    }

    private Stream<Finding> waitInBalancer() {
        return stated().filter(wait -> wait.measure().plainName().startsWith(Measures.WAIT + "."))
                .flatMap(wait -> variant.times().stream()
                        .filter(time -> time.measure().equals(wait.measure().sibling(Measures.SOJOURN)))
                        .map(time -> time.parts().stream()
                                .filter(part -> part.cause().is(CauseTrait.IN_BALANCER)
                                        && part.cause().keyOwner().isEmpty())
                                .map(part -> part.meanNanos().orElse(0))
                                .reduce(0.0, Double::sum))
                        .filter(nanos -> nanos > Margin.SHARE * wait.mean().value()))
                .map(nanos ->
                        Finding.of(Kind.WAIT_IN_BALANCER, "", variant, nanos).with(new Explanation.Time(nanos)));
    }

    private Stream<MeasureSummary> stated() {
        return question.measures().stream().flatMap(measure -> Variants.summary(variant, measure.name()).stream());
    }

    private Stream<Finding> checks() {
        return variant.verdicts().stream()
                .flatMap(verdict -> verdict.name().equals(Checks.REPEATABLE)
                        ? Stream.of(found(
                                verdict.status() == Verdict.Status.HELD ? Kind.REPEATABLE : Kind.NOT_REPEATABLE,
                                verdict.name()))
                        : verdict.caveat().map(any -> found(Kind.WEAK_PASS, verdict.name())).stream());
    }

    private Stream<Finding> staleReads() {
        return Variants.summary(variant, Staleness.STALE_READS)
                .filter(any ->
                        Variants.verdict(variant, Checks.LINEARIZABLE_WRITES).isPresent())
                .map(any -> Finding.of(
                        Kind.STALE_READS, Staleness.STALE_READS, variant, Variants.hadStaleReads(variant) ? 1 : 0))
                .stream();
    }

    /** Finds expectations that were neither met nor broken, and the duration that would decide them. */
    private Stream<Finding> undecided() {
        SearchRecord search = question.run().search();
        List<Expectation> open = variant.expectations().stream()
                .filter(each -> search == null && each.status() == Verdict.Status.UNDECIDED)
                .toList();
        Stream<Finding> longer = Stream.concat(
                        Bound.ofSearch(question.run()).stream(),
                        open.stream().flatMap(each -> Bound.of(each, variant).stream()))
                .flatMap(bound -> Variants.summary(variant, bound.measure().name())
                        .filter(summary -> summary.hasLowerBounds()
                                && summary.mean().value() <= bound.value()
                                && !Bottlenecks.isEndless(bound.measure(), variant))
                        .map(summary ->
                                DURATION_MARGIN * (question.run().durationOf(variant) + bound.value() - summary.min()))
                        .stream())
                .map(nanos -> Math.ceil(nanos / 1e10) * 1e10)
                .map(nanos -> Finding.of(Kind.SHORT_TRIALS, "", variant, nanos).with(new Explanation.Time(nanos)));
        return open.isEmpty() ? longer : Stream.concat(Stream.of(found(Kind.NOT_CHECKED, "")), longer);
    }

    private Stream<Finding> warmup() {
        long warmup = question.run().warmupNanos();
        List<FaultBand> faults = variant.trials().stream()
                .flatMap(trial -> trial.faults().stream())
                .toList();
        if (!faults.isEmpty()
                && faults.stream().allMatch(fault -> fault.untilNanos() <= warmup && fault.fromNanos() < warmup)) {
            return Stream.of(found(Kind.FAULTS_OVER_IN_WARMUP, ""));
        }
        return faults.stream()
                .filter(fault -> isOfOutages() && fault.fromNanos() > 0 && fault.fromNanos() < warmup)
                .map(fault -> found(Kind.FAULT_BEGAN_IN_WARMUP, ""));
    }

    private boolean isOfOutages() {
        return question.measures().stream().anyMatch(Delay::isOutage);
    }

    private Stream<Finding> percentiles() {
        List<Measure> overturned = variant.expectations().stream()
                .flatMap(expectation -> Bound.of(expectation, variant).stream())
                .filter(bound -> PooledPercentile.of(bound.measure(), variant)
                        .filter(pooled -> bound.isMetBy(pooled.nanos())
                                != bound.isMetBy(pooled.summary().mean().value()))
                        .isPresent())
                .map(Bound::measure)
                .toList();
        // The bias changes no other failure, and a live run shares it with its simulation.
        boolean ofValues = !question.asks(Kind.FAILURE) && !question.asks(Kind.LIVE);
        return Stream.concat(overturned.stream(), question.measures().stream().filter(any -> ofValues))
                .filter(measure -> !Overload.affects(measure, variant))
                .flatMap(measure -> PooledPercentile.of(measure, variant)
                        .filter(PooledPercentile::matters)
                        .map(pooled -> Finding.of(
                                        overturned.contains(measure) ? Kind.BIASED_BOUND : Kind.BIASED_PERCENTILE,
                                        measure.name(),
                                        variant,
                                        pooled.ratio())
                                .with(pooled))
                        .stream());
    }

    private Stream<Finding> slowOperations() {
        boolean ofUsers = stated().anyMatch(each -> each.measure().name().equals(Measures.OUTAGE_REQUESTS));
        List<String> tails = ofUsers ? List.of(Measures.SOJOURN + ".p99") : List.of("write.p99", "read.p99");
        return Variants.summary(variant, ofUsers ? Measures.OUTAGE_REQUESTS : Measures.OUTAGE)
                .filter(outage -> isOfOutages() && !outage.hasLowerBounds())
                .stream()
                .flatMap(outage -> unstated()
                        .filter(each -> tails.contains(each.measure().name())
                                && each.mean().value() > LONGER * outage.mean().value() + NOTICEABLE_NANOS))
                .map(each -> found(Kind.SLOW_OPERATIONS, each));
    }

    private Stream<Finding> sideEffects() {
        return Stream.concat(
                unstated()
                        .filter(each -> each.measure().name().equals(Measures.LEADER_ELSEWHERE)
                                && !isMovedOnRequest()
                                && (!Variants.waitsForGroup(variant)
                                        || stated().anyMatch(
                                                        asked -> asked.measure().is(Traits.Kind.LATENCY))))
                        .map(each -> found(Kind.LEADER_ELSEWHERE, each)),
                unstated()
                        .filter(each -> SIDE_EFFECTS.contains(each.measure().plainName())
                                && Measures.catalogue().declares(each.measure())
                                && Variants.summary(variant, each.measure().sibling(QueueMeasures.FORWARDED))
                                        .isEmpty())
                        .map(each -> found(Kind.SIDE_EFFECT, each)));
    }

    /** Returns true if there were handovers, and nothing but the operator disturbed the group. */
    private boolean isMovedOnRequest() {
        List<FaultBand> bands = variant.trials().stream()
                .flatMap(trial -> trial.faults().stream())
                .toList();
        return !bands.isEmpty()
                && bands.stream().allMatch(FaultBand::isOfOperator)
                && variant.causes().stream()
                        .anyMatch(each -> each.cause().name().equals(OperationCause.HANDOVER.id()));
    }

    /** Returns the measures that are not always 0, and that the results are not about. */
    private Stream<MeasureSummary> unstated() {
        return variant.summary().stream()
                .filter(each -> each.max() > 0 && !question.measures().contains(each.measure()));
    }
}
