package dev.drydock.report.wording;

import dev.drydock.record.Checks;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.verdict.Harmless;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Chooses the measures that a report puts first: those that the scenario asks about, and those that say something. */
public final class ShownMeasures {
    private static final int MAX_MATRICES = 4;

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

    private ShownMeasures() {}

    /**
     * Measures that the scenario names, then the key figures in order of rank without those that say nothing, then the
     * shares of requests that any of them leaves out.
     */
    public static List<Measure> headlines(RunRecord run) {
        List<Measure> measures = Variants.measures(run);
        Stream<Measure> usual = ranked(measures, Traits::rank)
                .filter(measure -> isInformative(run, measure) && !isOfWarmup(run, measure));
        return withLeftOut(
                run,
                Stream.of(
                                named(run).stream(),
                                expected(run, measures),
                                usual,
                                ofOneOperation(run),
                                ofLaterQueues(run, OF_QUEUES))
                        .flatMap(each -> each)
                        .toList());
    }

    /** Returns true if a measure only describes a first election that was over before any operation was measured. */
    private static boolean isOfWarmup(RunRecord run, Measure measure) {
        return (OF_ELECTIONS.contains(measure.name()) || measure.name().equals(Measures.FIRST_TIMEOUT))
                && Harmless.isCalm(run)
                && run.variants().stream()
                        .allMatch(variant -> Variants.summary(variant, Measures.FIRST_LEADER).stream()
                                        .allMatch(first -> first.max() < run.warmupNanos())
                                && Variants.summary(variant, Measures.ELECTIONS).stream()
                                        .allMatch(count -> count.max() <= 1
                                                || !measure.name().equals(Measures.ELECTIONS)));
    }

    /** Returns the median and the tail of the latency, if a workload has neither reads nor writes. */
    private static Stream<Measure> ofOneOperation(RunRecord run) {
        List<String> checks = Variants.keylessChecks(run);
        return Variants.measures(run).stream()
                .filter(any -> checks.contains(Checks.ECHOED) || checks.contains(Checks.UNIQUE))
                .filter(measure ->
                        measure.name().equals("all.p50") || measure.name().equals("all.p99"));
    }

    /** Returns these measures of the queues that do not come first, unless they are always 0. */
    private static Stream<Measure> ofLaterQueues(RunRecord run, List<String> plainNames) {
        return Variants.measures(run).stream()
                .filter(measure -> !measure.owner().isEmpty() && plainNames.contains(measure.plainName()))
                .filter(measure -> isOfQueue(run, measure) && everPositive(run, measure))
                .filter(measure -> !Variants.isCountedElsewhere(run, measure));
    }

    /** A service that publishes answers before the work is done, so the times of its queue say more than its own. */
    private static Stream<Measure> ofBusiestQueue(RunRecord run) {
        List<Measure> measures = Variants.measures(run);
        if (beginsWithQueue(run)) {
            return Stream.empty();
        }
        return ofLaterQueues(run, List.of(TAIL))
                .max(Comparator.comparingDouble(
                        tail -> Variants.summary(run.variants().getFirst(), tail.sibling(Measures.ARRIVALS))
                                .map(arrivals -> arrivals.mean().value())
                                .orElse(0.0)))
                .stream()
                .flatMap(tail -> Stream.concat(
                        Stream.of(tail),
                        measures.stream()
                                .filter(measure -> measure.name().equals(tail.sibling(Measures.SOJOURN + ".mean")))));
    }

    /** Returns true if the traffic goes straight to a broker. */
    public static boolean beginsWithQueue(RunRecord run) {
        return run.variants().stream()
                .anyMatch(variant ->
                        Variants.summary(variant, QueueMeasures.LENGTH_MAX).isPresent());
    }

    private static boolean isOfQueue(RunRecord run, Measure measure) {
        return run.variants().stream()
                .anyMatch(variant -> Variants.summary(variant, measure.sibling(QueueMeasures.LENGTH_MAX))
                        .isPresent());
    }

    /** Only an answer ends the group's outage, so it then measures the breaker. */
    private static boolean breakerKeptCallsFromGroup(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.causes().stream())
                .map(each -> each.cause().term())
                .anyMatch(term -> term != null
                        && term.argumentsOf(RequestKind.KEPT_FROM_GROUP).contains(RequestKind.BREAKER.of()));
    }

    private static boolean isInformative(RunRecord run, Measure measure) {
        return switch (measure.name()) {
            case Measures.LASTING_LEADER -> firstLeadersFell(run);
            case Measures.OUTAGE -> !breakerKeptCallsFromGroup(run);
            case Measures.LEADERLESS_MEAN -> run.variants().stream().allMatch(ShownMeasures::leaderlessTimesAgree);
            case Measures.UNAVAILABILITY ->
                run.variants().stream()
                        .allMatch(variant ->
                                Variants.summary(variant, Measures.OUTAGE).isEmpty());
            case Measures.MESSAGES_PER_OPERATION, Measures.BYTES_PER_OPERATION ->
                Variants.summary(run.variants().getFirst(), WorkloadMeasures.SERVER_MESSAGES)
                        .isEmpty();
            case Measures.SYNCS_PER_OPERATION, Measures.RECOVERY ->
                Variants.keylessChecks(run).isEmpty();
            case WorkloadMeasures.SERVER_MESSAGES,
                    WorkloadMeasures.LOST_VALUES,
                    ShardMeasures.LEADERLESS_MAX,
                    ShardMeasures.NO_MAJORITY_MAX,
                    ShardMeasures.TRANSFERS,
                    Measures.OPERATIONS_UNKNOWN,
                    Measures.OVERLOADED -> everPositive(run, measure);
            default -> !measure.is(Traits.Kind.LOSS) || everPositive(run, measure);
        };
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

    private static List<Measure> withLeftOut(RunRecord run, List<Measure> shown) {
        Stream<Measure> leftOut = shown.stream()
                .flatMap(measure -> run.variants().stream()
                        .flatMap(
                                variant -> Variants.summary(variant, measure.name())
                                        .flatMap(some -> LeftOut.of(measure, variant))
                                        .stream()))
                .map(out -> out.summary().measure());
        return Stream.concat(shown.stream(), leftOut).distinct().toList();
    }

    /** Measures that the scenario names in {@code answer} and that some trial has. */
    public static List<Measure> named(RunRecord run) {
        List<Measure> measures = Variants.measures(run);
        return run.answer().stream()
                .flatMap(name ->
                        measures.stream().filter(measure -> measure.name().equals(name)))
                .toList();
    }

    /**
     * Measures that answer the question of the scenario: those that it names come first. If nothing disturbed a group, its
     * latencies say more than its outages.
     */
    public static List<Measure> answers(RunRecord run) {
        List<Measure> measures = Variants.measures(run);
        boolean calm = Harmless.isCalm(run);
        Stream<Measure> usual = ranked(measures, Traits::answerRank)
                .filter(measure -> isInformative(run, measure))
                .filter(measure -> !measure.name().equals(WorkloadMeasures.SERVER_MESSAGES)
                        || Variants.keylessChecks(run).contains(Checks.CONVERGED))
                .filter(measure -> !calm || !measure.name().equals(Measures.OUTAGE))
                .filter(measure -> !measure.name().equals(Measures.OUTAGE_REQUESTS) || usersHadOutage(run))
                .filter(measure -> !measure.name().equals(Measures.LEADERLESS_LONGEST)
                        || lostALeader(run)
                        || (run.variants().size() == 1 && !everPositive(run, measure)));
        return Stream.of(
                        named(run).stream(),
                        expected(run, measures),
                        ofBusiestQueue(run),
                        ofOneOperation(run).skip(1),
                        usual)
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** Returns true if users of a service had an outage that is no ordinary wait, and that their tail latency does not dwarf. */
    public static boolean usersHadOutage(RunRecord run) {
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

    /** Returns false if the only time without a leader is that before the first. */
    private static boolean lostALeader(RunRecord run) {
        return run.variants().stream()
                .anyMatch(variant ->
                        Variants.summary(variant, Measures.LEADERLESS_MEAN).isPresent());
    }

    /** The measures that have such a rank and no owner, lowest rank first. */
    private static Stream<Measure> ranked(List<Measure> measures, ToIntFunction<Traits> rank) {
        return measures.stream()
                .filter(measure -> measure.owner().isEmpty() && rank.applyAsInt(measure.traits()) > 0)
                .sorted(Comparator.comparingInt(measure -> rank.applyAsInt(measure.traits())));
    }

    /** Returns true if in some trial the first leader did not last. */
    private static boolean firstLeadersFell(RunRecord run) {
        return run.variants().stream()
                .anyMatch(variant -> !Variants.summary(variant, Measures.LASTING_LEADER)
                        .map(MeasureSummary::samples)
                        .equals(Variants.summary(variant, Measures.FIRST_LEADER).map(MeasureSummary::samples)));
    }

    /** Measures shown in a matrix: the compared one, then the answers, without usual ones that are always 0. */
    public static List<Measure> matrixMeasures(RunRecord run) {
        Stream<Measure> compared = Variants.measures(run).stream()
                .filter(measure -> run.comparing() != null
                        && measure.name().equals(run.comparing().measure()));
        List<Measure> expected = expected(run);
        // An election before time 0 is no part of what the variants are compared by.
        boolean running = !lostALeader(run)
                && run.variants().stream()
                        .flatMap(variant -> variant.trials().stream())
                        .allMatch(trial -> trial.beginning() != null
                                && trial.beginning().notAtWork().isEmpty());
        Stream<Measure> answers = answers(run).stream()
                .filter(measure -> (everPositive(run, measure) && !(running && OF_ELECTIONS.contains(measure.name())))
                        || expected.contains(measure)
                        || run.answer().contains(measure.name()));
        return withLeftOut(
                run,
                Stream.concat(compared, answers).distinct().limit(MAX_MATRICES).toList());
    }

    /** Measures with expectations, in the order of these. */
    public static List<Measure> expected(RunRecord run) {
        return expected(run, Variants.measures(run)).distinct().toList();
    }

    private static Stream<Measure> expected(RunRecord run, List<Measure> measures) {
        return run.variants().stream()
                .flatMap(variant -> variant.expectations().stream())
                .flatMap(expectation -> Stream.ofNullable(expectation.grounds()))
                .map(grounds -> grounds.bound() == null
                        ? grounds.measure()
                        : grounds.bound().measure())
                .distinct()
                .flatMap(name ->
                        measures.stream().filter(measure -> measure.name().equals(name)));
    }

    private static boolean everPositive(RunRecord run, Measure measure) {
        return run.variants().stream()
                .map(variant -> Variants.summary(variant, measure.name()))
                .flatMap(Optional::stream)
                .anyMatch(summary -> summary.max() > 0);
    }
}
