package dev.drydock.cli.stored;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.junit.TestCase;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Json;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.JsonReport;
import dev.drydock.report.pair.MatchWords;
import dev.drydock.report.pair.PairAnswer;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.pair.TrialsCsv;
import dev.drydock.scenario.run.StoredInputs;
import dev.drydock.verdict.Variants;
import dev.drydock.verdict.pair.RunTrials;
import dev.drydock.verdict.pair.TrialMatch;
import dev.drydock.verdict.pair.VariantTrials;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** Whether a run that was simulated again came out as recorded. */
@Json(name = "repetition", value = "Whether every trial came out as recorded, in its events, measures and verdicts.")
public record Repetition(
        @Json("Folder of the run that was repeated.") String original,
        Outcome outcome,
        @Json("The outcome in words.") String sentence,
        @Json("Trials of the original, of all variants.") long trials,
        @Json("Those that were compared.") long compared,
        @Json("Those that are known to differ.") long differing,

        @Json("False if more may differ: earlier versions kept only the first trials one by one.")
        boolean exact,

        @Json("The first that differs.") Optional<First> first,

        @Json(value = "Likely causes of a difference.", omitEmpty = true)
        List<String> causes,

        @Json("Whether it sets the exit status to 1. A difference does not if another version made the original.")
        boolean fails) {

    /** The three outcomes of a check. */
    public enum Outcome {
        SAME,
        DIFFERENT,
        NOT_CHECKED
    }

    /** The first difference. */
    public record First(
            @Json("Its number for --variant.") int variant,

            @Json("Absent if the original does not show which trial it is.")
            OptionalInt trial,

            @Json("What differs in it.") List<String> what) {}

    /** What {@code drydock run FOLDER --json} prints. */
    @Json(name = "repeated", value = "Results of a stored run that was simulated again.")
    public record Output(
            Repetition repetition, @Json(inline = true) JsonReport results) {}

    /**
     * Compares a new run with the one that it repeats.
     *
     * @param files where the table of the new run's trials is, and the copies of its inputs
     */
    public static Repetition of(GivenRun original, RunRecord again, RunFolder files) {
        RunTrials was = TrialsCsv.read(original.record(), original.folder());
        RunTrials is = TrialsCsv.read(again, files);
        // The same scenario has the same variants in the same order, although their labels may be spelt differently.
        SortedMap<Integer, TrialMatch> byVariant = new TreeMap<>();
        for (int i = 0; i < was.variants().size(); i++) {
            VariantTrials variant = was.variants().get(i);
            Optional<VariantTrials> other =
                    was.variants().size() == is.variants().size()
                            ? Optional.of(is.variants().get(i))
                            : is.variants().stream()
                                    .filter(each -> each.record()
                                            .settings()
                                            .equals(variant.record().settings()))
                                    .findFirst();
            if (other.isPresent()) {
                byVariant.put(i + 1, new TrialMatch(variant, other.get()));
            }
        }
        Collection<TrialMatch> matches = byVariant.values();
        long trials = Variants.trialsDone(original.record());
        long compared = matches.stream().mapToLong(TrialMatch::compared).sum();
        long differing = matches.stream().mapToLong(TrialMatch::differing).sum();
        boolean exact = matches.stream().allMatch(TrialMatch::isExact);
        Optional<First> first = byVariant.entrySet().stream()
                .filter(each -> each.getValue().differing() > 0)
                .map(each -> new First(each.getKey(), each.getValue().first(), MatchWords.of(each.getValue())))
                .findFirst();
        String folder = original.folder().path().toString();
        Outcome outcome = first.isPresent()
                ? Outcome.DIFFERENT
                : compared > 0 && compared == trials && exact ? Outcome.SAME : Outcome.NOT_CHECKED;
        Causes causes = outcome == Outcome.SAME ? Causes.NONE : Causes.of(original, again, StoredInputs.of(files));
        String sentence = switch (outcome) {
            case SAME ->
                "The same: " + (trials == 1 ? "the one trial" : "all " + Quantities.count(trials) + " trials")
                        + " came out as recorded in " + folder + ", in events, measures and verdicts.";
            case DIFFERENT ->
                "Not the same: " + (exact ? "" : "at least ") + Quantities.count(differing) + " of "
                        + CountText.grouped(compared, "trial") + " " + CountText.form(differing, "differs", "differ")
                        + " from "
                        + folder + ". "
                        + words(first.orElseThrow(), was) + " "
                        + (matches.stream().allMatch(TrialMatch::hasSameResults)
                                ? "All measures and verdicts are as recorded. "
                                : "")
                        + causes.sentence();
            case NOT_CHECKED ->
                "Not checked whether it is the same as " + folder + ": "
                        + (compared == 0 || !exact ? "none" : "only " + Quantities.count(compared)) + " of its "
                        + CountText.grouped(trials, "trial") + " could be compared"
                        + (compared > 0 && exact ? ", without a difference." : ".");
        };
        return new Repetition(
                folder,
                outcome,
                sentence,
                trials,
                compared,
                differing,
                exact,
                first,
                outcome == Outcome.DIFFERENT ? causes.all() : List.of(),
                outcome != Outcome.SAME && !causes.otherVersion());
    }

    private static String words(First first, RunTrials was) {
        String variant = was.variants().size() == 1
                ? ""
                : "variant " + first.variant() + " ("
                        + VariantNames.labels(was.record()).get(first.variant() - 1) + ")";
        String where = first.trial().isPresent()
                ? "The first is trial " + first.trial().getAsInt() + (variant.isEmpty() ? "" : " of " + variant)
                        + ", in "
                : "The record does not show which; " + (variant.isEmpty() ? "the run" : variant) + " differs in ";
        return where + PairAnswer.some(first.what()) + ".";
    }

    /** Returns it as a test. */
    public TestCase test() {
        String name = "the same as the stored run";
        if (outcome == Outcome.SAME) {
            return TestCase.passed(name);
        }
        return fails ? TestCase.failed(name, sentence, sentence) : TestCase.skipped(name, sentence);
    }
}
