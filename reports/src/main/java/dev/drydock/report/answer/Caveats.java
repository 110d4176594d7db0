package dev.drydock.report.answer;

import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.ClientTimeout;
import dev.drydock.report.wording.LeftOut;
import dev.drydock.report.wording.Overload;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a reader must know to understand an answer, whichever measures it is about. All are clauses. */
final class Caveats {
    /** From this share on, lost requests are named even beside measures that they do not affect. */
    static final double MANY_LOST = 0.01;

    private static final int MOST_NAMED = 3;

    private Caveats() {}

    /** Names the variant that loses the most requests, unless that is few or the answer says so already. */
    static Optional<String> losses(RunRecord run, String answer) {
        return run.variants().stream()
                .filter(variant -> LeftOut.lost(variant)
                        .filter(lost -> lost.share() > MANY_LOST)
                        .isPresent())
                .max(Comparator.comparingDouble(
                        variant -> LeftOut.lost(variant).orElseThrow().share()))
                .flatMap(variant -> LeftOut.lost(variant)
                        .filter(lost ->
                                !(" " + answer).contains(" " + Quantities.format(lost.share(), Measure.Unit.SHARE)))
                        .map(lost -> with(run, List.of(variant)) + lost.clause()));
    }

    /** Names the variants without a steady state. */
    static Optional<String> overload(RunRecord run) {
        List<VariantRecord> overloaded =
                run.variants().stream().filter(Overload::of).toList();
        return overloaded.isEmpty()
                ? Optional.empty()
                : Optional.of(with(run, overloaded)
                        + "the backlog kept growing: there is no steady state, and latencies measure the"
                        + " length of the run");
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
        Function<String, Double> mean = name -> Variants.summary(variant, name)
                .map(summary -> summary.mean().value())
                .orElse(0.0);
        return mean.apply(Measures.OUTAGE) > 1.5 * mean.apply(Measures.LEADERLESS_LONGEST);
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
                        + (open.size() > MOST_NAMED ? " and " + (open.size() - MOST_NAMED) + " more" : ""));
    }

    private static String with(RunRecord run, List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "" : "with " + new SettingWords(run).of(some) + ", ";
    }
}
