package dev.drydock.live.comparison;

import dev.drydock.record.Circumstance;
import dev.drydock.record.Comparing;
import dev.drydock.record.LatencyBlock;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.AgainstItself;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a simulated run with a live one. The result is a function of the records. */
public final class LiveComparer {
    /** Confidence level of all intervals and tests. */
    public static final double CONFIDENCE = 0.95;

    private static final List<String> RANKING = List.of(
            "discovery.deadListed",
            Measures.SOJOURN + ".mean",
            Measures.SOJOURN + ".p99",
            "all.p50",
            "all.p99",
            Measures.LEADERLESS_MEAN);

    private final Input input;
    private final Tolerances tolerances;
    private final List<Suggestion> suggestions;

    /** For variants without a real store; empty unless the run measured a real system. */
    private final List<Suggestion> proxySuggestions;

    private final List<String> incomplete = new ArrayList<>();

    private boolean comparable = true;

    /**
     * The records of both runs.
     *
     * @param simulated the simulated run
     * @param measured the live run
     * @param blocks latencies of parts of the live trials; empty if unknown
     * @param live measurements of the real conditions
     * @param assumed the model's assumptions about them
     */
    public record Input(
            RunRecord simulated,
            RunRecord measured,
            List<LatencyBlock> blocks,
            LiveRecord live,
            ModelAssumptions assumed) {
        public Input {
            blocks = List.copyOf(blocks);
        }
    }

    private LiveComparer(Input input, Tolerances tolerances) {
        this.input = input;
        this.tolerances = tolerances;
        this.suggestions =
                new Diagnosis(input.live(), input.assumed(), Circumstance.BUSY.of(input.measured())).suggestions();
        this.proxySuggestions = ofRealProxy(input.measured());
    }

    /**
     * Compares two runs.
     *
     * @throws IllegalArgumentException when they have no variant in common; the message is for the user
     */
    public static LiveComparison of(Input input, Tolerances tolerances) {
        return new LiveComparer(input, tolerances).comparison();
    }

    private LiveComparison comparison() {
        List<OfVariant> variants = new ArrayList<>();
        for (int i = 0; i < input.measured().variants().size(); i++) {
            VariantRecord measured = input.measured().variants().get(i);
            int number = i;
            VariantMatching.in(input.simulated(), measured)
                    .ifPresent(simulated -> variants.add(variant(simulated, measured, number)));
        }
        if (variants.isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot compare: the simulated run and the live run have no variant in common");
        }
        List<Ranking> rankings = rankings(variants.size());
        return new LiveComparison(
                CONFIDENCE,
                variants,
                rankings,
                suggestions.stream().map(Suggestion::sentence).toList(),
                notes(variants));
    }

    private OfVariant variant(VariantRecord simulated, VariantRecord measured, int number) {
        List<LatencyBlock> blocks = input.blocks().stream()
                .filter(block -> block.variant() == number)
                .toList();
        Optional<RealStore> store = RealStore.of(input.measured(), measured);
        ComparedMeasures compared = new ComparedMeasures(
                simulated,
                measured,
                blocks,
                tolerances,
                CONFIDENCE,
                store.isPresent(),
                Math.max(input.measured().warmupNanos(), input.simulated().warmupNanos()),
                Math.min(
                        input.measured().durationOf(measured), input.simulated().durationOf(simulated)));
        String label = VariantMatching.label(input.measured(), measured);
        incomplete.addAll(IncompleteMeasures.notes(label, simulated, measured, tolerances));
        List<Suggestion> reasons = new ArrayList<>(suggestions);
        reasons.addAll(store.map(RealStore::suggestions).orElse(proxySuggestions));
        WarmUp.of(simulated, measured, input.measured().warmupNanos()).ifPresent(reasons::add);
        boolean paired = VariantMatching.nameServicesAlike(input.simulated(), input.measured());
        boolean whole = !IncompleteMeasures.wasCutShort(input.measured(), measured);
        if (!whole) {
            incomplete.add((label.isEmpty() ? "The" : label + ": the")
                    + " live trial was stopped early, so its measures get no interval.");
        }
        Optional<String> unlike = UnlikeRuns.why(
                        simulated, measured, input.measured().durationOf(measured))
                .filter(any -> whole);
        comparable &= unlike.isEmpty();
        boolean judged = whole && unlike.isEmpty();
        // An alarm in any variant discredits the whole run, so they share the risk of a false one.
        double confidence = 1 - (1 - CONFIDENCE) / input.measured().variants().size();
        return new OfVariant(
                label,
                simulated.trialsDone(),
                measured.trialsDone(),
                paired ? Distributions.of(simulated, measured) : List.of(),
                paired ? explained(compared.measures(), judged, reasons) : List.of(),
                explained(compared.faults(), judged, reasons),
                unlike.map(why -> new AgainstItself(Verdict.Status.BROKEN, 0, why))
                        .orElseGet(() -> SplitTrials.of(measured, tolerances, confidence)));
    }

    private static List<Suggestion> ofRealProxy(RunRecord run) {
        return Circumstance.SYSTEM.of(run).stream()
                .map(proxy -> "The model is not " + proxy + " itself; the notes of the run list the known differences.")
                .flatMap(
                        sentence -> Stream.of(true, false).map(slower -> new Suggestion(Cause.PROXY, slower, sentence)))
                .toList();
    }

    private static List<Compared> explained(List<Compared> all, boolean judged, List<Suggestion> reasons) {
        return all.stream()
                .map(each -> judged ? each : undecided(each))
                .map(each -> each.status() == Status.INSIDE ? each : each.because(why(each, reasons)))
                .toList();
    }

    /** A part of a trial says nothing about whole ones. */
    private static Compared undecided(Compared compared) {
        return new Compared(
                compared.name(),
                compared.unit(),
                compared.simulated(),
                compared.measured(),
                compared.basis(),
                compared.apart() == null
                        ? null
                        : Differences.withoutInterval(compared.apart().value(), CONFIDENCE),
                compared.tolerance(),
                Status.UNDECIDED,
                List.of());
    }

    private static List<String> why(Compared compared, List<Suggestion> reasons) {
        String measure = Measures.serviceOf(compared.name())
                .map(service -> compared.name().substring(service.length() + 1))
                .orElse(compared.name());
        boolean slower = compared.measured().value() > compared.simulated().value();
        double difference =
                Math.abs(compared.measured().value() - compared.simulated().value());
        boolean rate = measure.equals(Measures.THROUGHPUT) || measure.equals(Measures.GOODPUT);
        return reasons.stream()
                .filter(reason -> reason.cause().explains(measure))
                .filter(reason -> reason.slower() == (slower != rate))
                .filter(reason -> compared.unit() != Unit.NANOSECONDS || difference <= reason.maxNanos())
                .map(Suggestion::sentence)
                .toList();
    }

    private List<Ranking> rankings(int variants) {
        if (variants < 2 || !comparable || !VariantMatching.nameServicesAlike(input.simulated(), input.measured())) {
            return List.of();
        }
        Optional<String> chosen =
                Optional.ofNullable(input.measured().comparing()).map(Comparing::measure);
        if (chosen.isPresent()) {
            return ranking(chosen.get()).stream().toList();
        }
        Stream<String> ofFurtherServices = input.measured().setup().services().keySet().stream()
                .flatMap(service -> Stream.concat(Stream.of(Measures.LOST), RANKING.stream())
                        .map(measure -> service + "." + measure));
        // In most scenarios no variant loses requests or changes every service, which is not worth a sentence.
        return Stream.of(Stream.of(Measures.LOST), RANKING.stream(), ofFurtherServices)
                .flatMap(measures -> measures)
                .flatMap(measure -> ranking(measure).stream())
                .filter(ranking ->
                        RANKING.contains(ranking.measure()) || !ranking.pairs().isEmpty())
                .toList();
    }

    private Optional<Ranking> ranking(String measure) {
        return Rankings.of(input.simulated(), input.measured(), measure, CONFIDENCE);
    }

    private List<String> notes(List<OfVariant> variants) {
        List<String> notes = new ArrayList<>();
        suggestions.stream()
                .filter(each -> each.cause() == Cause.BUSY)
                .map(Suggestion::sentence)
                .forEach(notes::add);
        boolean few = variants.stream().anyMatch(each -> each.measuredTrials() < ComparedMeasures.ENOUGH_TRIALS);
        notes.add(
                "Intervals come from the trials of both runs. The run with fewer trials is assumed to vary at least as much"
                        + " as the other. An interval needs at least 3 trials of each run, or 2 and 4, or 1 and 8.");
        if (few) {
            notes.add("The live run has fewer than " + ComparedMeasures.ENOUGH_TRIALS
                    + " trials, so its latencies are also resampled by twentieths of each trial.");
        }
        if (few
                && input.measured().variants().stream()
                        .anyMatch(each -> RealStore.of(input.measured(), each).isPresent())) {
            notes.add(RealStore.ASSUMPTION);
        }
        notes.add("A measure is inside its tolerance if its whole interval is, outside if none of the interval is, and"
                + " otherwise undecided, as it is without an interval.");
        notes.addAll(incomplete);
        variants.stream()
                .map(OfVariant::againstItself)
                .filter(each -> each.status() == Verdict.Status.BROKEN)
                .map(AgainstItself::sentence)
                .distinct()
                .forEach(notes::add);
        return notes;
    }
}
