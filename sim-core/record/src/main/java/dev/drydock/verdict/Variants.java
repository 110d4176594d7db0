package dev.drydock.verdict;

import dev.drydock.record.Cause;
import dev.drydock.record.Checks;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.NodeResource;
import dev.drydock.record.Population;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.Staleness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Queries on the variants of a run. */
public final class Variants {
    private static final Pattern LOAD = Pattern.compile("(.*\\.)?(load|arrivals|publish)(\\..*)?");

    private static final Pattern RATE =
            Pattern.compile("workload\\.arrivals\\.(poisson|constant|(closed\\.)?clients|(sine|batch)\\.rate)\\.?");

    /** A value such as {@code 5ms}, or a map that begins with one. */
    private static final Pattern NUMBER = Pattern.compile("(\\{[\\w-]+: )?\\d.*");

    private Variants() {}

    /** Returns the checks of a run's workloads other than lin-kv; empty if it has none. */
    public static List<String> keylessChecks(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.verdicts().stream())
                .map(Verdict::name)
                .filter(name -> Checks.OF_ANSWERS.contains(name) && !Checks.isOfLinearizability(name))
                .distinct()
                .toList();
    }

    /** Returns true if a key sets how much the clients ask for. */
    public static boolean isLoad(String key) {
        return LOAD.matcher(key).matches();
    }

    /** Returns true if a group's load is proportional to such a key, unlike a think time or the start of a spike. */
    public static boolean scalesLoad(String key) {
        return RATE.matcher(key).matches();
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

    /** Returns the values of a measure in the variants that have it. */
    public static Stream<MeasureSummary> summaries(RunRecord run, String measure) {
        return run.variants().stream().flatMap(variant -> summary(variant, measure).stream());
    }

    /** Returns true if some variant has a measure. */
    public static boolean have(RunRecord run, String measure) {
        return summaries(run, measure).findAny().isPresent();
    }

    /** Returns true if a measure is above 0 in some trial. */
    public static boolean everPositive(RunRecord run, String measure) {
        return summaries(run, measure).anyMatch(summary -> summary.max() > 0);
    }

    public static Optional<MeasureSummary> summary(VariantRecord variant, String measure) {
        return variant.summary().stream()
                .filter(summary -> summary.measure().name().equals(measure))
                .findFirst();
    }

    /** Returns the names of the nodes that have a measure of a resource, without the second name of n0. */
    public static List<String> nodes(VariantRecord variant, NodeResource resource) {
        int first = summary(variant, resource.measure(NodeNaming.N0)).isPresent() ? 0 : 1;
        List<String> names = new ArrayList<>();
        while (summary(variant, resource.measure("n" + (names.size() + 1))).isPresent()) {
            names.add("n" + (first + names.size()));
        }
        return names;
    }

    /** Returns the measures that only repeat those of n0 under its number. */
    public static List<String> aliases(VariantRecord variant) {
        return Stream.of(NodeResource.values())
                .filter(resource ->
                        summary(variant, resource.measure(NodeNaming.N0)).isPresent())
                .map(resource -> resource.measure("n" + nodes(variant, resource).size()))
                .toList();
    }

    public static Optional<Verdict> verdict(VariantRecord variant, String check) {
        return variant.verdicts().stream()
                .filter(verdict -> verdict.name().equals(check))
                .findFirst();
    }

    /** Returns the measure of this name; empty if no variant has it. */
    public static Optional<Measure> measure(RunRecord run, String name) {
        return summaries(run, name).map(MeasureSummary::measure).findFirst();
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

    /** Returns the names of the checks that a variant failed, with those that it was expected to fail. */
    public static List<String> failedChecks(VariantRecord variant) {
        return variant.verdicts().stream()
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN || verdict.failedAsExpected())
                .map(Verdict::name)
                .toList();
    }

    /** Confidence level of the intervals; 0.95 if there are none. */
    public static double confidence(RunRecord run) {
        return confidence(run.variants());
    }

    static double confidence(List<VariantRecord> variants) {
        return variants.stream()
                .flatMap(variant -> variant.summary().stream())
                .map(summary -> summary.mean().confidence())
                .findFirst()
                .orElse(0.95);
    }

    /** Returns true if the run has requests to services, and not only operations on a group. */
    public static boolean isOfServices(RunRecord run) {
        return have(run, Measures.ARRIVALS);
    }

    /** Returns true if the traffic goes straight to a broker. */
    public static boolean beginWithQueue(RunRecord run) {
        return have(run, QueueMeasures.LENGTH_MAX);
    }

    /** Returns true if the service that gets the traffic waits for the group, so that its users are the clients that count. */
    public static boolean waitsForGroup(VariantRecord variant) {
        return waitsForGroup(name -> summary(variant, name).isPresent());
    }

    /** Likewise, given which measures a variant has: only such a service watches its outages. */
    public static boolean waitsForGroup(Predicate<String> measured) {
        return measured.test(Measures.OUTAGE_REQUESTS);
    }

    /** Returns true for the operations of a group that is behind the service of the users, and so comes after it. */
    public static boolean isBehindService(RunRecord run, Population things) {
        return things.owner().isEmpty() && run.variants().stream().anyMatch(Variants::waitsForGroup);
    }

    /** Returns what the run's clients send: {@code request}, {@code message} or {@code operation}. */
    public static String noun(RunRecord run) {
        return summaries(run, Measures.ARRIVALS)
                .map(summary -> summary.measure().noun())
                .findFirst()
                .orElse("operation");
    }

    /** Number of planned trials over all variants. With a precision, each variant of a whole run took what it needed. */
    public static long trialsPlanned(RunRecord run) {
        boolean complete = !run.interrupted()
                && run.variants().stream().anyMatch(variant -> variant.trialsDone() == run.trialsPlanned());
        return complete
                ? trialsDone(run)
                : (long) run.trialsPlanned() * run.variants().size();
    }

    /** The run with only those variants that have a trial; unchanged if none has. */
    public static RunRecord begun(RunRecord run) {
        List<VariantRecord> begun = run.variants().stream()
                .filter(variant -> variant.trialsDone() > 0)
                .toList();
        return begun.isEmpty() ? run : run.withVariants(begun);
    }

    /** Returns true if the measures of other queues include what this one says; see {@link QueueMeasures#isCountedElsewhere}. */
    public static boolean isCountedElsewhere(RunRecord run, Measure measure) {
        return QueueMeasures.isCountedElsewhere(measure, name -> have(run, name));
    }

    /** Number of finished trials over all variants. */
    public static long trialsDone(RunRecord run) {
        return run.variants().stream().mapToLong(VariantRecord::trialsDone).sum();
    }

    /**
     * Orders variants by how well they show the cure of a cause in another: those under the same load first, then by the fewest
     * changed settings, the same faults, the same numbers (as along an axis), and a change in the key of the cause.
     */
    static Comparator<VariantRecord> byCure(VariantRecord from, Cause cause) {
        List<String> names = List.of(cause.key().split("\\.", -1));
        return Comparator.comparing(
                        (VariantRecord to) -> changed(from, to).stream().anyMatch(Variants::isLoad))
                .thenComparingInt(to -> changed(from, to).size())
                .thenComparing(to -> !faults(from).equals(faults(to)))
                .thenComparing(to -> changed(from, to).stream()
                        .anyMatch(key -> NUMBER.matcher(to.settings().get(key)).matches()))
                .thenComparing(to -> changedNames(from, to).stream().noneMatch(names::contains));
    }

    /** Returns the kinds of faults that a variant had in its first trial; none if no trial is stored. */
    static List<String> faults(VariantRecord variant) {
        return variant.trials().stream()
                .limit(1)
                .flatMap(trial -> trial.faults().stream())
                .map(FaultBand::disruption)
                .map(each -> each.target() + " " + each.kind() + " " + each.owner())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the keys to which the second variant gives another value than the first. */
    public static List<String> changed(VariantRecord from, VariantRecord to) {
        return to.settings().keySet().stream()
                .filter(key -> !to.settings().get(key).equals(from.settings().get(key)))
                .toList();
    }

    /** Returns the last name of each of those keys. */
    private static List<String> changedNames(VariantRecord from, VariantRecord to) {
        return changed(from, to).stream()
                .map(key -> key.substring(key.lastIndexOf('.') + 1))
                .toList();
    }

    /** Returns true if reads were allowed to be stale, and some were. */
    public static boolean hadStaleReads(VariantRecord variant) {
        return verdict(variant, Checks.LINEARIZABLE_WRITES).isPresent()
                && summary(variant, Staleness.STALE_READS)
                        .filter(share -> share.max() > 0)
                        .isPresent();
    }
}
