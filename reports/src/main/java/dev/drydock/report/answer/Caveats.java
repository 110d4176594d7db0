package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Expectation;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.report.wording.ClientTimeout;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.verdict.Blame;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a reader must know to understand an answer, whichever measures it is about. All are clauses. */
final class Caveats {
    private static final int MOST_NAMED = 3;

    /** A latency is named beside an outage if it exceeds this multiple of it by a noticeable time. */
    private static final int LONGER = 3;

    private static final double NOTICEABLE_NANOS = 1e8;

    private static final String NO_STEADY_STATE =
            "there is no steady state, and latencies measure the length of the run";

    private static final String DEAD_LISTED = "discovery.deadListed";
    private static final List<String> CAUSES = List.of(
            "probes.restarts",
            DEAD_LISTED,
            QueueMeasures.DUPLICATES,
            QueueMeasures.DEAD_LETTERS,
            QueueMeasures.HANDLED_LATER,
            QueueMeasures.REORDERED,
            QueueMeasures.REFUSED);

    private Caveats() {}

    /** Names those of some variants that lose the most requests, unless that is few or the answer says so already. */
    static Optional<String> losses(RunRecord run, List<VariantRecord> variants, String answer) {
        return worst(
                run, variants, variant -> LeftOut.lost(variant).filter(lost -> lost.share() > LeftOut.MANY), answer);
    }

    /** Names losses of other services than the first, or of a group beside it. */
    static Stream<String> otherLosses(RunRecord run, String answer) {
        return Variants.measures(run).stream()
                .filter(measure -> measure.name().equals(Measures.LOST_OPERATIONS)
                        || (!measure.owner().isEmpty() && measure.plainName().equals(Measures.LOST)))
                .filter(measure -> !Variants.isCountedElsewhere(run, measure))
                .flatMap(measure ->
                        worst(run, run.variants(), variant -> beyondTheFirst(variant, measure), answer).stream())
                .limit(MOST_NAMED);
    }

    private static Optional<LeftOut> beyondTheFirst(VariantRecord variant, Measure lost) {
        return Variants.summary(variant, lost.name())
                .map(LeftOut::new)
                .filter(own ->
                        own.share() > LeftOut.MANY && !LeftOut.lost(variant).equals(Optional.of(own)));
    }

    private static Optional<String> worst(
            RunRecord run,
            List<VariantRecord> variants,
            Function<VariantRecord, Optional<LeftOut>> losses,
            String answer) {
        List<VariantRecord> losing = variants.stream()
                .filter(variant -> losses.apply(variant).isPresent())
                .toList();
        return losing.stream()
                .flatMap(variant -> losses.apply(variant).stream())
                .max(Comparator.comparingDouble(LeftOut::share))
                .filter(most -> !LeftOutWords.isStatedIn(most, answer))
                .map(most -> {
                    List<VariantRecord> alike = losing.stream()
                            .filter(variant -> LeftOutWords.clause(
                                            losses.apply(variant).orElseThrow())
                                    .equals(LeftOutWords.clause(most)))
                            .toList();
                    return (alike.size() < losing.size() ? "at worst, " : "")
                            + with(run, alike)
                            + LeftOutWords.clause(most);
                });
    }

    /**
     * Names the workloads in which probes restarted containers, other services than the first that listed dead
     * servers, and queues with duplicates, dead letters or refusals, in the variant with the most, unless the answer names
     * them or their cause.
     */
    static Stream<String> causes(RunRecord run, String answer) {
        return Variants.measures(run).stream()
                .filter(measure -> CAUSES.contains(measure.plainName()) && !answer.contains(measure.phrase()))
                .filter(Measures.catalogue()::declares)
                .filter(measure -> Blame.of(measure, run.variants())
                        .filter(blame -> answer.contains(blame.cause().cause().reason()))
                        .isEmpty())
                .filter(measure ->
                        !measure.name().equals(DEAD_LISTED) && !measure.name().equals(QueueMeasures.REFUSED))
                .filter(measure -> !isRoutine(run, measure))
                .flatMap(measure -> run.variants().stream()
                        .filter(variant -> mean(variant, measure.name()) > 0)
                        .max(Comparator.comparingDouble(variant -> mean(variant, measure.name())))
                        .map(variant -> with(run, List.of(variant))
                                + Findings.clause(
                                        variant,
                                        Variants.summary(variant, measure.name())
                                                .orElseThrow(),
                                        false))
                        .stream())
                .limit(MOST_NAMED);
    }

    /** The dead letters of a delay queue are its purpose, and those of a retry topic were counted in their first queue. */
    private static boolean isRoutine(RunRecord run, Measure measure) {
        List<String> measured =
                Variants.measures(run).stream().map(Measure::name).toList();
        return List.of(QueueMeasures.DEAD_LETTERS, QueueMeasures.HANDLED_LATER, QueueMeasures.REORDERED)
                        .contains(measure.plainName())
                && (!measured.contains(measure.sibling(Measures.UTILISATION))
                        || measured.contains(measure.sibling(QueueMeasures.FORWARDED)));
    }

    /** Says that the leader was not always where the scenario placed it, in the variant with the most such time. */
    static Optional<String> leaderElsewhere(RunRecord run, String answer) {
        return run.variants().stream()
                .filter(variant -> mean(variant, Measures.LEADER_ELSEWHERE) > 0)
                .filter(variant -> !answer.contains("where it was placed") && !answer.contains("leader elsewhere"))
                .max(Comparator.comparingDouble(variant -> mean(variant, Measures.LEADER_ELSEWHERE)))
                .map(variant -> with(run, List.of(variant))
                        + Findings.clause(
                                variant,
                                Variants.summary(variant, Measures.LEADER_ELSEWHERE)
                                        .orElseThrow(),
                                false));
    }

    /** Names the variants without a steady state. */
    static Optional<String> overload(RunRecord run) {
        return overloaded(run).map(which -> which + "the backlog kept growing: " + NO_STEADY_STATE);
    }

    /** Returns the sentences on overloaded tiers and that on the backlog, as one if they are about the same variants. */
    static List<String> overload(RunRecord run, List<String> tiers) {
        boolean same = tiers.size() == 1
                && overloaded(run)
                        .filter(which ->
                                tiers.getFirst().startsWith(which.isEmpty() ? BottleneckAnswer.EVERYWHERE : which))
                        .isPresent();
        return same
                ? List.of(tiers.getFirst() + ": " + NO_STEADY_STATE)
                : Stream.concat(tiers.stream(), overload(run).stream()).toList();
    }

    private static Optional<String> overloaded(RunRecord run) {
        return Optional.of(run.variants().stream().filter(Overload::of).toList())
                .filter(some -> !some.isEmpty())
                .map(some -> CurveAnswer.overloadedEnds(run).orElseGet(() -> with(run, some)));
    }

    /** Names other services than the first that have no steady state where the first has one. */
    static Stream<String> otherOverload(RunRecord run) {
        return Variants.measures(run).stream()
                .filter(measure ->
                        !measure.owner().isEmpty() && measure.plainName().equals(Measures.SOJOURN + ".mean"))
                .flatMap(latency -> Optional.of(run.variants().stream()
                                .filter(variant -> Overload.affects(latency, variant) && !Overload.of(variant))
                                .toList())
                        .filter(some -> !some.isEmpty())
                        .map(some -> with(run, some) + "the backlog of " + latency.owner() + " kept growing")
                        .stream())
                .limit(MOST_NAMED);
    }

    /**
     * Says that faults fell into the warm-up.
     *
     * @param ofOutages true if the answer is about the moments after a fault, so that its beginning must be measured
     */
    static Optional<String> warmup(RunRecord run, boolean ofOutages) {
        long warmup = run.warmupNanos();
        List<FaultBand> faults = run.variants().stream()
                .flatMap(variant -> variant.trials().stream())
                .flatMap(trial -> trial.faults().stream())
                .toList();
        String unmeasured = " the warm-up of " + Quantities.plainTime(warmup) + ", which is not measured";
        if (!faults.isEmpty()
                && faults.stream().allMatch(fault -> fault.untilNanos() <= warmup && fault.fromNanos() < warmup)) {
            return Optional.of("all faults were over within" + unmeasured);
        }
        return ofOutages && faults.stream().anyMatch(fault -> fault.fromNanos() > 0 && fault.fromNanos() < warmup)
                ? Optional.of("a fault began in" + unmeasured)
                : Optional.empty();
    }

    /** Says that some operations waited much longer than an outage lasted, which any answer ends. */
    static Optional<String> slowKind(RunRecord run, List<Measure> stated) {
        return Stream.of("write.p99", "read.p99")
                .filter(name ->
                        stated.stream().noneMatch(measure -> measure.name().equals(name)))
                .flatMap(name -> run.variants().stream()
                        .filter(variant ->
                                mean(variant, name) > LONGER * mean(variant, Measures.OUTAGE) + NOTICEABLE_NANOS)
                        .max(Comparator.comparingDouble(variant -> mean(variant, name)))
                        .map(variant -> "an answer to any operation ends an outage, but " + with(run, List.of(variant))
                                + Findings.clause(
                                        variant, Variants.summary(variant, name).orElseThrow(), false))
                        .stream())
                .findFirst();
    }

    private static double mean(VariantRecord variant, String measure) {
        return Variants.summary(variant, measure)
                .map(summary -> summary.mean().value())
                .orElse(0.0);
    }

    /** Says that an outage was as long as it was because of the clients. */
    static Optional<String> clientTimeout(RunRecord run) {
        List<VariantRecord> waiting = run.variants().stream()
                .filter(variant -> ClientTimeout.of(variant).isPresent() && isMostlyTimeout(variant))
                .toList();
        return waiting.stream()
                .findFirst()
                .flatMap(ClientTimeout::of)
                .map(timeout -> with(run, waiting) + "clients waited for their own timeout of " + timeout
                        + ", well after there was a leader");
    }

    private static boolean isMostlyTimeout(VariantRecord variant) {
        return mean(variant, Measures.OUTAGE) > 1.5 * mean(variant, Measures.LEADERLESS_LONGEST);
    }

    /**
     * Names the percentile that misleads most, of those that the answer states or whose bound would come out differently
     * over all trials together.
     */
    static Optional<String> percentile(RunRecord run, List<VariantRecord> variants, List<Measure> stated) {
        return variants.stream()
                .flatMap(variant -> Stream.concat(stated.stream(), overturned(variant))
                        .filter(measure -> !Overload.affects(measure, variant))
                        .flatMap(measure -> PooledPercentile.of(measure, variant).stream())
                        .filter(PooledPercentile::matters)
                        .map(pooled -> Map.entry(variant, pooled)))
                .max(Comparator.comparingDouble(each -> each.getValue().ratio()))
                .map(most -> with(run, List.of(most.getKey())) + percentile(most.getKey(), most.getValue()));
    }

    private static Stream<Measure> overturned(VariantRecord variant) {
        return variant.expectations().stream()
                .flatMap(expectation -> Bound.of(expectation.text(), variant).stream())
                .filter(bound -> PooledPercentile.of(bound.measure(), variant)
                        .filter(pooled -> bound.isMetBy(pooled.nanos())
                                != bound.isMetBy(pooled.summary().mean().value()))
                        .isPresent())
                .map(Bound::measure);
    }

    /** Longer trials are no remedy beside faults or changes of containers, because they would dilute what those do. */
    private static String percentile(VariantRecord variant, PooledPercentile pooled) {
        Measure measure = pooled.summary().measure();
        int trials = pooled.summary().samples().size();
        boolean disturbed = variant.trials().stream()
                .anyMatch(
                        trial -> !trial.faults().isEmpty() || !trial.replicas().isEmpty());
        String cause = disturbed ? "the trials differ in " : "the trials are too short for ";
        if (pooled.hasTooFew()) {
            long each = Math.round((double) pooled.requests() / trials);
            cause = "a trial measures about " + CountText.grouped(each, measure.noun()) + ", too few for ";
        }
        return cause
                + measure.name()
                + (trials == 1 ? "" : ", which is " + Means.pooled(pooled))
                + (disturbed ? "" : ": run longer trials, not more");
    }

    /** Names the expectations that were neither met nor broken. */
    static Optional<String> notChecked(RunRecord run) {
        List<String> open = run.variants().stream()
                .flatMap(variant -> variant.expectations().stream())
                .filter(expectation -> expectation.status() == Verdict.Status.UNDECIDED)
                .map(Expectation::text)
                .distinct()
                .toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of("not checked: " + open.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                        + (open.size() > MOST_NAMED ? " and " + (open.size() - MOST_NAMED) + " more" : "")
                        + new ShortTrials(run)
                                .adviceForExpectations()
                                .map(advice -> "; " + advice)
                                .orElse(""));
    }

    /** Returns words such as {@code with count = 3, }; nothing for all variants. */
    static String with(RunRecord run, List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "" : "with " + new SettingWords(run).of(some) + ", ";
    }
}
