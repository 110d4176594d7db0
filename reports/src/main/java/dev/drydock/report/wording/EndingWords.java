package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Ending;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.Endings.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says how the trials of a run leave the system. */
public final class EndingWords {
    /** Further endings are only counted. */
    private static final int MOST_STATED = 2;

    private EndingWords() {}

    /** Returns a sentence such as {@code The group ends with only 2 of 3 members available in 1 of 3 trials.}; empty if all is whole. */
    public static Optional<String> sentence(RunRecord run) {
        List<Found> left = new ArrayList<>(Endings.of(run));
        List<String> clauses = new ArrayList<>();
        while (!left.isEmpty()) {
            Found first = left.getFirst();
            List<Found> alike = left.stream()
                    .filter(each -> each.ending().isLike(first.ending()))
                    .toList();
            left.removeIf(each -> each.ending().isLike(first.ending()));
            clauses.add(clause(run, alike));
        }

        int more = clauses.size() - MOST_STATED;
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of(capital(
                                String.join(
                                        "; ",
                                        clauses.stream().limit(MOST_STATED).toList()),
                                run) + (more > 0 ? ". Add --json to see " + CountText.of(more, "more problem") : "")
                        + ".");
    }

    private static String clause(RunRecord run, List<Found> alike) {
        Found first = alike.getFirst();
        // The variants that are named must all have the numbers that are stated.
        List<Found> same = alike.stream()
                .filter(each -> each.ending().text().equals(first.ending().text()))
                .toList();
        List<VariantRecord> variants = same.stream().map(Found::variant).toList();
        int trials = same.stream().mapToInt(each -> each.ending().trials()).sum();
        int all = variants.stream().mapToInt(VariantRecord::trialsDone).sum();
        int others = alike.size() - same.size();
        return new SettingWords(run).with(variants)
                + first.ending().text()
                + (trials < all ? extent(trials, all) : "")
                + (others > 0 ? " (and similarly in " + CountText.of(others, "other variant") + ")" : "");
    }

    /** Returns the ending with the trials that have it, such as {@code web keeps crashing in 2 of 5 trials}. */
    public static String counted(Ending ending, VariantRecord variant) {
        return ending.text() + extent(ending.trials(), variant.trialsDone());
    }

    private static String extent(int some, int all) {
        return all == 1 ? "" : " in " + CountText.grouped(some) + " of " + CountText.grouped(all) + " trials";
    }

    /** Capitalises a clause, unless it begins with the name of a workload or service. */
    public static String capital(String clause, RunRecord run) {
        boolean isName = Endings.of(run).stream()
                .anyMatch(found -> clause.startsWith(found.ending().subject() + " "));
        return isName ? clause : RunOutcome.capital(clause);
    }
}
