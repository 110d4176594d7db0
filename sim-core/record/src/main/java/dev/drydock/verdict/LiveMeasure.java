package dev.drydock.verdict;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of the few measures by which a live run judges its simulation.
 *
 * @param variants its comparison in each variant that has it in both runs, in their order
 * @param everywhere true if all variants do
 */
public record LiveMeasure(Measure measure, List<Compared> variants, boolean everywhere) {
    /** What every user of a service or a group notices: whether it answers, and how fast. */
    private static final List<String> USUAL = List.of(
            Measures.OUTAGE_REQUESTS,
            Measures.LEADERLESS_MEAN,
            "sojourn.p50",
            "sojourn.p99",
            Measures.GOODPUT,
            "all.p50",
            "all.p99",
            Measures.THROUGHPUT);

    private static final List<String> DISCOVERY = List.of(
            "discovery.deadListed",
            "discovery.newWait",
            "discovery.livingRemoved",
            "discovery.lost.dead",
            "discovery.lost.new",
            "discovery.lost.removed");

    /** Of further services and of workloads, whose names come before these. */
    private static final List<String> OWNED =
            List.of("sojourn.p50", "sojourn.p99", Measures.GOODPUT, Measures.LOST, Measures.CPU, Measures.THROTTLED);

    /**
     * Returns the measures that the run asks about, those of discovery, the usual ones, losses, then those of
     * further services and of containers.
     */
    public static List<LiveMeasure> of(RunRecord live, LiveComparison comparison) {
        return Stream.of(
                        MeasureOrder.asked(live).stream(),
                        occurring(DISCOVERY.stream(), comparison),
                        USUAL.stream().flatMap(name -> Measures.named(name).stream()),
                        occurring(Stream.of(Measures.LOST, Measures.LOST_OPERATIONS), comparison),
                        occurring(owned(comparison), comparison))
                .flatMap(measures -> measures)
                .distinct()
                .flatMap(measure -> of(measure, comparison).stream())
                .toList();
    }

    /** Returns the one that answers a live run; empty if no measure that matters has an interval in both runs. */
    public static Optional<Finding.Explanation.Live> answering(RunRecord live, LiveComparison comparison) {
        return Stream.concat(
                        of(live, comparison).stream(),
                        MeasureOrder.answers(live).stream().flatMap(measure -> of(measure, comparison).stream()))
                .filter(key -> key.everywhere() && key.hasIntervals())
                .findFirst()
                .map(first -> new Finding.Explanation.Live(comparison, first));
    }

    /** Returns false if a variant has no ratio, because only its simulated value is 0. */
    public boolean hasIntervals() {
        return variants.stream().allMatch(each -> each.apart() != null);
    }

    private static Stream<String> owned(LiveComparison comparison) {
        return OWNED.stream()
                .flatMap(last -> comparison.variants().stream()
                        .flatMap(variant -> variant.measures().stream())
                        .map(Compared::name)
                        .filter(name -> name.endsWith("." + last)));
    }

    /** Returns those of these measures that are above 0 in either run. */
    private static Stream<Measure> occurring(Stream<String> names, LiveComparison comparison) {
        return names.filter(name -> comparison.variants().stream()
                        .flatMap(variant -> variant.named(name).stream())
                        .anyMatch(each ->
                                each.simulated().value() > 0 || each.measured().value() > 0))
                .flatMap(name -> Measures.named(name).stream());
    }

    /** Returns a measure; empty if no variant has it in both runs. */
    private static Optional<LiveMeasure> of(Measure measure, LiveComparison comparison) {
        List<Compared> all = new ArrayList<>();
        comparison.variants().forEach(variant -> variant.named(measure.name()).ifPresent(all::add));
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new LiveMeasure(
                        measure, all, all.size() == comparison.variants().size()));
    }

    /** Returns true if a value is 0 in both runs, which leaves nothing to judge, however many trials there are. */
    public static boolean isZero(Compared compared) {
        return compared.simulated().value() == 0 && compared.measured().value() == 0;
    }

    /** Returns the comparisons that are not 0 in both runs. */
    public List<Compared> judged() {
        return variants.stream().filter(each -> !isZero(each)).toList();
    }

    /** Returns the worst status of the judged variants; undecided if there are none. */
    public Status status() {
        return Stream.of(Status.OUTSIDE, Status.UNDECIDED, Status.INSIDE)
                .filter(status -> judged().stream().anyMatch(each -> each.status() == status))
                .findFirst()
                .orElse(Status.UNDECIDED);
    }
}
