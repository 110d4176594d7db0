package dev.drydock.report.live;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.LiveMeasure;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.MeasureOrder.Reason;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the simulation was close enough in the measures that a scenario is about, and what decides the rest.
 *
 * @param text whole sentences; it ends with a colon if there is a command
 * @param command the run that should decide what is undecided
 */
record ModelVerdict(Verdict.Status status, String text, Optional<String> command) {

    static ModelVerdict of(RunRecord live, LiveComparison comparison) {
        List<LiveMeasure> keys = LiveMeasure.of(live, comparison).stream()
                .filter(key -> !key.judged().isEmpty())
                .toList();
        Optional<String> flaw = comparison.variants().stream()
                .filter(each -> each.againstItself().status() == Verdict.Status.BROKEN
                        && each.againstItself().pairs() == 0)
                .map(each -> (each.settings().isEmpty() ? "" : each.settings() + ": ")
                        + each.againstItself().sentence())
                .findFirst();
        if (flaw.isPresent()) {
            return undecided("This run does not judge the simulation. " + flaw.get());
        } else if (Circumstance.BUSY.of(live).isPresent()) {
            return undecided("This run does not judge the simulation, because the machine was too busy.");
        } else if (comparison.variants().stream()
                .anyMatch(variant -> variant.againstItself().status() == Verdict.Status.BROKEN)) {
            return undecided("This run does not judge the simulation, because its own trials disagree."
                    + " The machine's speed changed.");
        } else if (keys.isEmpty()) {
            return undecided("This run does not judge the simulation, because the two runs share no nonzero"
                    + " latency, rate or expected measure.");
        }
        Verdict.Status ranking = ranking(comparison);
        List<String> sentences = new ArrayList<>();
        phrases(keys, Status.OUTSIDE).ifPresent(list -> sentences.add("The simulation is off for " + list + "."));
        if (ranking == Verdict.Status.BROKEN) {
            sentences.add("It ranks the variants differently.");
        }
        boolean off = !sentences.isEmpty();
        phrases(keys, Status.INSIDE)
                .ifPresent(list ->
                        sentences.add((off ? "It" : "The simulation") + " is within tolerance for " + list + "."));
        if (ranking == Verdict.Status.HELD && comparison.variants().size() > 1) {
            sentences.add("The ranking is confirmed.");
        }
        List<String> open = new ArrayList<>(named(keys, Status.UNDECIDED));
        if (isRankingOpen(comparison)) {
            open.add("the ranking");
        } else if (ranking == Verdict.Status.UNDECIDED) {
            sentences.add("There is no ranking to confirm, because no simulated variants differ significantly.");
        }
        Stream<String> unsimulated = Variants.measures(live).stream()
                .filter(measure -> measure.plainName().equals(Measures.GOODPUT))
                .filter(measure -> lacking(measure, comparison).size()
                        == comparison.variants().size())
                .map(Measure::name);
        Map<Boolean, List<Measure>> skipped = Stream.concat(
                        MeasureOrder.names(live, Reason.COMPARED, Reason.NAMED, Reason.EXPECTED), unsimulated)
                .distinct()
                .flatMap(name -> Variants.measure(live, name).or(() -> Measures.named(name)).stream())
                .filter(measure -> !lacking(measure, comparison).isEmpty())
                .collect(Collectors.groupingBy(
                        measure -> measure.traits().tolerance() > 0, TreeMap::new, Collectors.toList()));
        skipped.forEach((hasTolerance, some) -> sentences.add("The "
                + ListText.of(
                        some.stream()
                                .map(each -> whereLacking(each, comparison))
                                .toList(),
                        "and")
                + (some.size() == 1 ? " was" : " were") + " not compared, because "
                + (hasTolerance ? "at least one run has no value." : "no tolerance is set.")));
        Optional<String> command = Optional.empty();
        if (!open.isEmpty()) {
            MoreTrials more = MoreTrials.toDecide(keys, comparison);
            int trials = comparison.variants().getFirst().measuredTrials();
            sentences.add((trials == 1 ? "One trial is" : trials + " trials are") + " too few to judge "
                    + ListText.of(open, "and")
                    + "; " + more.live()
                    + (more.enough() ? " should be enough" : " would help, but may not be enough")
                    + " (about " + more.minutes(live) + " min):");
            command = Optional.of(more.command(live));
        }
        Verdict.Status status = off
                ? Verdict.Status.BROKEN
                : open.isEmpty() && !skipped.containsKey(true) ? Verdict.Status.HELD : Verdict.Status.UNDECIDED;
        return new ModelVerdict(status, String.join(" ", sentences), command);
    }

    /** Returns the quoted names of the variants in which a measure was not compared. */
    private static List<String> lacking(Measure measure, LiveComparison comparison) {
        return comparison.variants().stream()
                .filter(variant -> variant.named(measure.name()).isEmpty())
                .map(variant -> "'" + variant.settings() + "'")
                .toList();
    }

    private static String whereLacking(Measure measure, LiveComparison comparison) {
        List<String> names = lacking(measure, comparison);
        return measure.phrase() + (names.size() < comparison.variants().size() ? " of " + Words.few(names) : "");
    }

    private static ModelVerdict undecided(String why) {
        return new ModelVerdict(Verdict.Status.UNDECIDED, why, Optional.empty());
    }

    /** Returns true if the simulation orders any two variants. */
    static boolean ordersAny(LiveComparison comparison) {
        return comparison.rankings().stream()
                .anyMatch(ranking -> !ranking.pairs().isEmpty());
    }

    /** Returns true if the live run has neither confirmed nor contradicted an order. Variants that tie live never do. */
    static boolean isRankingOpen(LiveComparison comparison) {
        return ranking(comparison) == Verdict.Status.UNDECIDED && ordersAny(comparison);
    }

    /** Held also if there is only one variant. */
    static Verdict.Status ranking(LiveComparison comparison) {
        if (comparison.variants().size() > 1 && comparison.rankings().isEmpty()) {
            return Verdict.Status.UNDECIDED;
        }
        return RunVerdict.worst(comparison.rankings().stream()
                .filter(each -> !each.pairs().isEmpty() || !ordersAny(comparison))
                .map(Ranking::status)
                .toList());
    }

    private static Optional<String> phrases(List<LiveMeasure> keys, Status status) {
        return Optional.of(named(keys, status)).filter(some -> !some.isEmpty()).map(some -> ListText.of(some, "and"));
    }

    private static List<String> named(List<LiveMeasure> keys, Status status) {
        return keys.stream()
                .filter(key -> key.status() == status)
                .map(key -> "the " + LiveWords.phrase(key))
                .toList();
    }
}
