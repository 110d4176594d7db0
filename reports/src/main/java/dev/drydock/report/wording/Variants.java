package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Queries on the variants of a run, for reports. */
public final class Variants {
    private static final int MAX_MATRICES = 4;
    private static final String TAIL = Measures.SOJOURN + ".p99";
    private static final List<String> OF_QUEUES = List.of(
            TAIL,
            QueueMeasures.LENGTH_MAX,
            QueueMeasures.LAG_MAX,
            QueueMeasures.BUSY,
            QueueMeasures.REFUSED,
            QueueMeasures.REDELIVERED,
            QueueMeasures.DUPLICATES,
            QueueMeasures.DEAD_LETTERS);

    /** Such as {@code p99(write) < 400ms}, which is about the measure {@code write.p99}. */
    private static final Pattern FIGURE_OF = Pattern.compile("^(\\w+)\\(([^()]+)\\)");

    private static final Pattern LOAD = Pattern.compile("(.*\\.)?(load|arrivals|publish)(\\..*)?");

    private Variants() {}

    /** Returns true if a key sets how much the clients ask for. */
    public static boolean isLoad(String key) {
        return LOAD.matcher(key).matches();
    }

    /** Returns false if the variants differ in their load or duration, unless the run was asked to compare just that. */
    public static boolean areRivals(RunRecord run) {
        return VariantNames.keys(run).stream()
                .filter(key -> isLoad(key) || key.equals("duration"))
                .filter(key ->
                        run.comparing() == null || !run.comparing().keys().contains(key))
                .allMatch(key -> run.variants().stream()
                                .map(variant -> variant.settings().getOrDefault(key, ""))
                                .distinct()
                                .count()
                        == 1);
    }

    /** Shortens a long name in the middle, because options differ at its beginning or end. */
    public static String shortened(String name, int longest) {
        if (name.length() <= longest) {
            return name;
        }
        int head = longest * 3 / 5;
        return name.substring(0, head) + "…" + name.substring(name.length() - (longest - head - 1));
    }

    public static Optional<MeasureSummary> summary(VariantRecord variant, String measure) {
        return variant.summary().stream()
                .filter(summary -> summary.measure().name().equals(measure))
                .findFirst();
    }

    /** Measures of all variants, in order of first appearance. */
    public static List<Measure> measures(RunRecord run) {
        Map<String, Measure> byName = new LinkedHashMap<>();
        for (VariantRecord variant : run.variants()) {
            for (MeasureSummary summary : variant.summary()) {
                byName.putIfAbsent(summary.measure().name(), summary.measure());
            }
        }
        return List.copyOf(byName.values());
    }

    /**
     * Measures that the scenario names, then the key figures in order of rank without those that say nothing, then the
     * shares of requests that any of them leaves out.
     */
    public static List<Measure> headlines(RunRecord run) {
        List<Measure> measures = Variants.measures(run);
        Stream<Measure> usual = ranked(measures, Traits::rank).filter(measure -> isInformative(run, measure));
        return withLeftOut(
                run,
                Stream.of(named(run).stream(), expected(run, measures), usual, ofLaterQueues(run, OF_QUEUES))
                        .flatMap(each -> each)
                        .toList());
    }

    /** Returns these measures of the queues that do not come first, unless they are always 0. */
    private static Stream<Measure> ofLaterQueues(RunRecord run, List<String> plainNames) {
        return measures(run).stream()
                .filter(measure -> !measure.owner().isEmpty() && plainNames.contains(measure.plainName()))
                .filter(measure -> isOfQueue(run, measure) && everPositive(run, measure));
    }

    /** A service that publishes answers before the work is done, so the times of its queue say more than its own. */
    private static Stream<Measure> ofBusiestQueue(RunRecord run) {
        List<Measure> measures = measures(run);
        if (beginsWithQueue(run)) {
            return Stream.empty();
        }
        return ofLaterQueues(run, List.of(TAIL))
                .max(Comparator.comparingDouble(
                        tail -> summary(run.variants().getFirst(), tail.sibling(Measures.ARRIVALS))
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
                .anyMatch(variant -> summary(variant, QueueMeasures.LENGTH_MAX).isPresent());
    }

    private static boolean isOfQueue(RunRecord run, Measure measure) {
        return run.variants().stream()
                .anyMatch(variant -> summary(variant, measure.sibling(QueueMeasures.LENGTH_MAX))
                        .isPresent());
    }

    private static boolean isInformative(RunRecord run, Measure measure) {
        return switch (measure.name()) {
            case Measures.LASTING_LEADER -> firstLeadersFell(run);
            case Measures.LEADERLESS_MEAN -> run.variants().stream().allMatch(Variants::leaderlessTimesAgree);
            case Measures.UNAVAILABILITY ->
                run.variants().stream()
                        .allMatch(variant -> summary(variant, Measures.OUTAGE).isEmpty());
            case Measures.OPERATIONS_UNKNOWN, Measures.OVERLOADED -> everPositive(run, measure);
            default -> !measure.is(Traits.Kind.LOSS) || everPositive(run, measure);
        };
    }

    /** The mean covers the warm-up too, and only trials that lost a leader; beside the longest it must not look wrong. */
    private static boolean leaderlessTimesAgree(VariantRecord variant) {
        return summary(variant, Measures.LEADERLESS_MEAN)
                .flatMap(mean -> summary(variant, Measures.LEADERLESS_LONGEST)
                        .map(longest ->
                                mean.samples().size() == longest.samples().size()
                                        && mean.mean().value() <= longest.mean().value()))
                .orElse(true);
    }

    private static List<Measure> withLeftOut(RunRecord run, List<Measure> shown) {
        Stream<Measure> leftOut = shown.stream()
                .flatMap(measure -> run.variants().stream()
                        .flatMap(variant ->
                                summary(variant, measure.name())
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
        boolean calm = run.variants().stream().allMatch(Variants::isCalm);
        Stream<Measure> usual = ranked(measures, Traits::answerRank)
                .filter(measure -> isInformative(run, measure))
                .filter(measure -> !calm || !measure.name().equals(Measures.OUTAGE))
                .filter(measure -> !measure.name().equals(Measures.LEADERLESS_LONGEST)
                        || lostALeader(run)
                        || (run.variants().size() == 1 && !everPositive(run, measure)));
        return Stream.of(named(run).stream(), expected(run, measures), ofBusiestQueue(run), usual)
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** Returns false if the only time without a leader is that before the first. */
    private static boolean lostALeader(RunRecord run) {
        return run.variants().stream()
                .anyMatch(variant -> summary(variant, Measures.LEADERLESS_MEAN).isPresent());
    }

    private static boolean isCalm(VariantRecord variant) {
        return variant.trials().stream().allMatch(trial -> trial.faults().isEmpty())
                && summary(variant, Measures.LEADERLESS_MEAN).isEmpty()
                && summary(variant, Measures.OPERATIONS_OK).isPresent()
                && LeftOut.lost(variant).isEmpty();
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
                .anyMatch(variant -> !summary(variant, Measures.LASTING_LEADER)
                        .map(MeasureSummary::samples)
                        .equals(summary(variant, Measures.FIRST_LEADER).map(MeasureSummary::samples)));
    }

    /** Measures shown in a matrix: the compared one, then the answers, without usual ones that are always 0. */
    public static List<Measure> matrixMeasures(RunRecord run) {
        Stream<Measure> compared = Variants.measures(run).stream()
                .filter(measure -> run.comparing() != null
                        && measure.name().equals(run.comparing().measure()));
        List<Measure> expected = expected(run);
        Stream<Measure> answers = answers(run).stream()
                .filter(measure -> everPositive(run, measure)
                        || expected.contains(measure)
                        || run.answer().contains(measure.name()));
        return withLeftOut(
                run,
                Stream.concat(compared, answers).distinct().limit(MAX_MATRICES).toList());
    }

    /** Measures with expectations, in the order of these. */
    public static List<Measure> expected(RunRecord run) {
        return expected(run, measures(run)).distinct().toList();
    }

    private static Stream<Measure> expected(RunRecord run, List<Measure> measures) {
        return run.variants().stream()
                .flatMap(variant -> variant.expectations().stream())
                .map(expectation -> FIGURE_OF.matcher(expectation.text()).replaceFirst("$2.$1 "))
                .distinct()
                .flatMap(text -> measures.stream().filter(measure -> text.startsWith(measure.name() + " ")));
    }

    private static boolean everPositive(RunRecord run, Measure measure) {
        return run.variants().stream()
                .map(variant -> summary(variant, measure.name()))
                .flatMap(Optional::stream)
                .anyMatch(summary -> summary.max() > 0);
    }

    /**
     * Finds the variant whose mean is significantly the best: its interval lies on the better side of every other
     * interval. Empty if intervals overlap, if a variant lacks the measure in some trial or has only one trial, if
     * neither direction is better, if the best value is not earned, or unless the variants {@link #areRivals}.
     */
    public static OptionalInt best(RunRecord run, Measure measure) {
        List<Estimate> means = new ArrayList<>();
        for (VariantRecord variant : run.variants()) {
            Optional<Estimate> mean = summary(variant, measure.name()).map(MeasureSummary::mean);
            if (mean.isEmpty() || mean.get().samples() < 2 || mean.get().samples() < variant.trialsDone()) {
                return OptionalInt.empty();
            }
            means.add(mean.get());
        }
        for (int i = 0; i < means.size() && means.size() > 1; i++) {
            if (beatsAll(i, means, measure.better())) {
                return areRivals(run) && isEarned(run, run.variants().get(i), measure)
                        ? OptionalInt.of(i)
                        : OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    /** A value is not earned by losing more requests, nor if it would have grown in a longer run. */
    private static boolean isEarned(RunRecord run, VariantRecord variant, Measure measure) {
        Losses losses = new Losses(measure);
        return !losses.isMore(variant, losses.least(run.variants()))
                && !Overload.affects(measure, variant)
                && !summary(variant, measure.name()).orElseThrow().hasLowerBounds();
    }

    private static boolean beatsAll(int candidate, List<Estimate> means, Measure.Better better) {
        Estimate mine = means.get(candidate);
        for (int i = 0; i < means.size(); i++) {
            Estimate other = means.get(i);
            boolean beats = switch (better) {
                case LOWER -> mine.high() < other.low();
                case HIGHER -> mine.low() > other.high();
                case NEITHER -> false;
            };
            if (i != candidate && !beats) {
                return false;
            }
        }
        return true;
    }

    /** Confidence level of the intervals; 0.95 if there are none. */
    public static double confidence(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.summary().stream())
                .map(summary -> summary.mean().confidence())
                .findFirst()
                .orElse(0.95);
    }

    /** Returns true if the run has requests to services, and not only operations on a group. */
    public static boolean isOfServices(RunRecord run) {
        return run.variants().stream()
                .anyMatch(variant -> summary(variant, Measures.ARRIVALS).isPresent());
    }

    /** Returns the simulated time of the trials, such as {@code 60 s} or {@code 20 s to 80 s}. */
    public static String durations(RunRecord run) {
        List<Long> all =
                run.variants().stream().map(run::durationOf).distinct().sorted().toList();
        return all.isEmpty()
                ? Quantities.plainTime(run.durationNanos())
                : Quantities.plainTime(all.getFirst())
                        + (all.size() == 1 ? "" : " to " + Quantities.plainTime(all.getLast()));
    }

    /** Number of planned trials over all variants. With a precision, each variant of a whole run took what it needed. */
    public static long trialsPlanned(RunRecord run) {
        boolean complete = !run.interrupted()
                && run.variants().stream().anyMatch(variant -> variant.trialsDone() == run.trialsPlanned());
        return complete
                ? trialsDone(run)
                : (long) run.trialsPlanned() * run.variants().size();
    }

    /** Returns the finished trials of each variant, such as {@code 10 trials} or {@code 10 to 40 trials}. */
    public static String trialsEach(RunRecord run) {
        int fewest = run.variants().stream()
                .mapToInt(VariantRecord::trialsDone)
                .min()
                .orElse(0);
        int most = run.variants().stream()
                .mapToInt(VariantRecord::trialsDone)
                .max()
                .orElse(0);
        return (fewest == most ? "" : Quantities.count((long) fewest) + " to ") + CountText.grouped(most, "trial");
    }

    /** The run with only those variants that have a trial; unchanged if none has. */
    public static RunRecord begun(RunRecord run) {
        List<VariantRecord> begun = run.variants().stream()
                .filter(variant -> variant.trialsDone() > 0)
                .toList();
        return begun.isEmpty() ? run : run.withVariants(begun);
    }

    /** Number of finished trials over all variants. */
    public static long trialsDone(RunRecord run) {
        return run.variants().stream().mapToLong(VariantRecord::trialsDone).sum();
    }
}
