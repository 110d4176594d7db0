package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.workload.WorkloadMeasures;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The measures that say something about a run although it does not ask for them. Only {@link MeasureOrder} uses them. */
record UsualMeasures(RunRecord run) {
    /** A time of this many median latencies is no ordinary wait. */
    private static final int UNUSUAL = 10;

    private static final String TAIL = Measures.SOJOURN + ".p99";

    private static final List<String> OF_ELECTIONS = List.of(Measures.FIRST_LEADER, Measures.ELECTIONS, Measures.SPLIT);
    private static final List<String> OF_QUEUES = List.of(
            TAIL,
            QueueMeasures.LENGTH_MAX,
            QueueMeasures.LAG_MAX,
            QueueMeasures.BUSY,
            QueueMeasures.REFUSED,
            QueueMeasures.REDELIVERED,
            QueueMeasures.DUPLICATES,
            QueueMeasures.DEAD_LETTERS);

    /** Returns the key figures in order of rank. */
    Stream<Measure> keyFigures() {
        return Stream.of(
                        ranked(Traits::rank).filter(measure -> !isOfWarmup(measure)),
                        ofOneOperation(),
                        ofLaterQueues(OF_QUEUES))
                .flatMap(each -> each);
    }

    /** Returns those that can answer the run. If nothing disturbed a group, its latencies say more than its outages. */
    Stream<Measure> answers() {
        Stream<Measure> ranked = ranked(Traits::answerRank).filter(measure -> switch (measure.name()) {
            case WorkloadMeasures.SERVER_MESSAGES -> Variants.keylessChecks(run).contains(Checks.CONVERGED);
            case Measures.OUTAGE -> !Harmless.isCalm(run);
            case Measures.OUTAGE_REQUESTS -> usersHadOutage();
            case Measures.LEADERLESS_LONGEST ->
                lostALeader() || (run.variants().size() == 1 && !Variants.everPositive(run, measure.name()));
            default -> true;
        });
        return Stream.of(ofBusiestQueue(), ofOneOperation().skip(1), ranked).flatMap(each -> each);
    }

    /** Returns false if a measure is always 0, or only describes an election before time 0. */
    boolean comparesVariants(Measure measure) {
        return Variants.everPositive(run, measure.name())
                && (!OF_ELECTIONS.contains(measure.name())
                        || lostALeader()
                        || run.variants().stream()
                                .flatMap(variant -> variant.trials().stream())
                                .map(TrialRecord::beginning)
                                .anyMatch(start ->
                                        start == null || !start.notAtWork().isEmpty()));
    }

    /** Returns the informative measures that have such a rank and no owner, lowest rank first. */
    private Stream<Measure> ranked(ToIntFunction<Traits> rank) {
        return Variants.measures(run).stream()
                .filter(measure -> measure.owner().isEmpty() && rank.applyAsInt(measure.traits()) > 0)
                .filter(measure -> Variants.everPositive(run, measure.name())
                        || !(measure.is(Traits.Kind.LOSS) || measure.is(Traits.Kind.OCCASIONAL)))
                .filter(this::addsToOthers)
                .sorted(Comparator.comparingInt(measure -> rank.applyAsInt(measure.traits())));
    }

    /** Returns false if other measures of this run say the same, or say it better. */
    private boolean addsToOthers(Measure measure) {
        return switch (measure.name()) {
            case Measures.LASTING_LEADER -> firstLeadersFell();
            case Measures.OUTAGE -> !breakerKeptCallsFromGroup();
            case Measures.LEADERLESS_MEAN -> run.variants().stream().allMatch(UsualMeasures::leaderlessTimesAgree);
            case Measures.UNAVAILABILITY -> !Variants.have(run, Measures.OUTAGE);
            case Measures.MESSAGES_PER_OPERATION, Measures.BYTES_PER_OPERATION ->
                Variants.summary(run.variants().getFirst(), WorkloadMeasures.SERVER_MESSAGES)
                        .isEmpty();
            case Measures.SYNCS_PER_OPERATION, Measures.RECOVERY ->
                Variants.keylessChecks(run).isEmpty();
            case Measures.OVERLOADED -> Variants.everPositive(run, measure.name());
            default -> true;
        };
    }

    /** Returns true if a measure only describes a first election that was over before any operation was measured. */
    private boolean isOfWarmup(Measure measure) {
        return (OF_ELECTIONS.contains(measure.name()) || measure.name().equals(Measures.FIRST_TIMEOUT))
                && Harmless.isCalm(run)
                && Variants.summaries(run, Measures.FIRST_LEADER).allMatch(first -> first.max() < run.warmupNanos())
                && (!measure.name().equals(Measures.ELECTIONS)
                        || Variants.summaries(run, Measures.ELECTIONS).allMatch(count -> count.max() <= 1));
    }

    /** Returns the median and the tail of the latency, if a workload has neither reads nor writes. */
    private Stream<Measure> ofOneOperation() {
        List<String> checks = Variants.keylessChecks(run);
        return Stream.of("all.p50", "all.p99")
                .filter(any -> checks.contains(Checks.ECHOED) || checks.contains(Checks.UNIQUE))
                .flatMap(name -> Variants.measure(run, name).stream());
    }

    /** Returns these measures of the queues that do not come first, unless they are always 0. */
    private Stream<Measure> ofLaterQueues(List<String> plainNames) {
        return Variants.measures(run).stream()
                .filter(measure -> !measure.owner().isEmpty() && plainNames.contains(measure.plainName()))
                .filter(measure -> Variants.have(run, measure.sibling(QueueMeasures.LENGTH_MAX))
                        && Variants.everPositive(run, measure.name()))
                .filter(measure -> !Variants.isCountedElsewhere(run, measure));
    }

    /** A service that publishes answers before the work is done, so the times of its queue say more than its own. */
    private Stream<Measure> ofBusiestQueue() {
        return ofLaterQueues(List.of(TAIL))
                .filter(any -> !Variants.beginWithQueue(run))
                .max(Comparator.comparingDouble(
                        tail -> Variants.summary(run.variants().getFirst(), tail.sibling(Measures.ARRIVALS))
                                .map(arrivals -> arrivals.mean().value())
                                .orElse(0.0)))
                .stream()
                .flatMap(tail -> Stream.concat(
                        Stream.of(tail), Variants.measure(run, tail.sibling(Measures.SOJOURN + ".mean")).stream()));
    }

    /** Only an answer ends the group's outage, so it then measures the breaker. */
    private boolean breakerKeptCallsFromGroup() {
        return run.variants().stream()
                .flatMap(variant -> variant.causes().stream())
                .map(each -> each.cause().term())
                .anyMatch(term -> term != null
                        && term.argumentsOf(RequestKind.KEPT_FROM_GROUP).contains(RequestKind.BREAKER.of()));
    }

    /** The mean covers the warm-up too, and only trials that lost a leader; beside the longest it must not look wrong. */
    private static boolean leaderlessTimesAgree(VariantRecord variant) {
        return Variants.summary(variant, Measures.LEADERLESS_MEAN)
                .flatMap(mean -> Variants.summary(variant, Measures.LEADERLESS_LONGEST)
                        .map(longest ->
                                mean.samples().size() == longest.samples().size()
                                        && mean.mean().value() <= longest.mean().value()))
                .orElse(true);
    }

    /** Returns true if users of a service had an outage that is no ordinary wait, and that their tail latency does not dwarf. */
    boolean usersHadOutage() {
        return run.variants().stream()
                        .anyMatch(variant -> Variants.summary(variant, Measures.OUTAGE_REQUESTS)
                                .filter(outage -> exceeds(outage, 0.5, variant, TAIL)
                                        && exceeds(outage, UNUSUAL, variant, Measures.SOJOURN + ".p50"))
                                .isPresent())
                && !Harmless.isCalm(run);
    }

    private static boolean exceeds(MeasureSummary time, double factor, VariantRecord variant, String latency) {
        return Variants.summary(variant, latency).stream()
                .allMatch(other -> time.mean().value() > factor * other.mean().value());
    }

    /** Returns true if in some trial the first leader did not last. */
    private boolean firstLeadersFell() {
        return run.variants().stream()
                .anyMatch(variant -> !Variants.summary(variant, Measures.LASTING_LEADER)
                        .map(MeasureSummary::samples)
                        .equals(Variants.summary(variant, Measures.FIRST_LEADER).map(MeasureSummary::samples)));
    }

    /** Returns false if the only time without a leader is that before the first. */
    private boolean lostALeader() {
        return Variants.have(run, Measures.LEADERLESS_MEAN);
    }
}
