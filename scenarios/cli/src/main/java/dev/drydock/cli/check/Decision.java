package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.RecordedChecker;
import dev.drydock.check.model.JointOrder;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The verdict on a history, with everything that a reader must know beside it.
 *
 * @param vacuous true if no operation succeeded, so that the history proves nothing
 * @param acrossKeys the violation, if no key or element has one alone
 */
record Decision(
        HistoryFile file, HistoryVerdict verdict, boolean vacuous, List<String> notes, Optional<Explained> acrossKeys) {
    static final String NOTHING_SUCCEEDED = "no operation succeeded";

    static Decision of(HistoryFile file, Deadline deadline) {
        Checked history = file.history();
        HistoryVerdict verdict = history.verdict(deadline);
        List<String> notes = new ArrayList<>();
        if (verdict instanceof HistoryVerdict.NotLinearizable
                && history.source().hasBrokenTies()) {
            ties(history.verdictWithTies(deadline.toExplain())).ifPresent(notes::add);
        }
        JointOrder joint =
                verdict instanceof HistoryVerdict.Linearizable ? history.together(deadline) : JointOrder.FITS;
        Optional<Explained> acrossKeys = Optional.empty();
        if (!joint.conflict().isEmpty()) {
            acrossKeys = Optional.of(Explained.of(joint, new FilePlaces(history.source())));
            verdict = new HistoryVerdict.NotLinearizable(acrossKeys.get().key());
        } else if (!joint.finished()) {
            notes.add("At equal times, the order of each process was checked only within each key or element, because"
                    + " the search across them reached its limit; a finer clock avoids this.");
        }
        long succeeded = history.operations().stream()
                .filter(operation -> operation.outcome() == Outcome.OK)
                .count();
        boolean passed = verdict instanceof HistoryVerdict.Linearizable;
        if (passed
                && history.hasSuccess()
                && 2 * succeeded < history.operations().size()) {
            notes.add(String.format(
                    Locale.ROOT, "Only %,d of the operations succeeded; the others prove little.", succeeded));
        }
        if (!passed && history.source().hasTransactions()) {
            notes.add("To check a weaker level of isolation, use an option such as --consistency serializable, without"
                    + " --model.");
        }
        Stream.of(file.notes(), history.notes(), history.source().notes()).forEach(notes::addAll);
        boolean vacuous = passed && !history.hasSuccess();
        return new Decision(
                file,
                vacuous ? new HistoryVerdict.Undecided("", NOTHING_SUCCEEDED) : verdict,
                vacuous,
                List.copyOf(notes),
                acrossKeys);
    }

    private static Optional<String> ties(HistoryVerdict ifConcurrent) {
        String lines = "some events have equal times, and were taken in the order of their lines.";
        return switch (ifConcurrent) {
            case HistoryVerdict.NotLinearizable no -> Optional.empty();
            case HistoryVerdict.Undecided open -> Optional.of("A tie may have decided: " + lines);
            case HistoryVerdict.Linearizable yes ->
                Optional.of("A tie decided: " + lines + " If they count as concurrent, the history is linearizable.");
        };
    }

    Optional<Explained> explain(Deadline deadline) {
        return acrossKeys.or(() -> history().explain(verdict, deadline));
    }

    Checked history() {
        return file.history();
    }

    /** Says why there is no verdict. */
    String why(HistoryVerdict.Undecided open, String onKey) {
        if (open.reason().equals(RecordedChecker.UNCLEAR_ANSWER)) {
            return open.reason();
        }
        return vacuous
                ? NOTHING_SUCCEEDED + ", so there is nothing to check"
                : "no valid order was found or ruled out" + (open.key().isEmpty() ? "" : onKey) + " before "
                        + open.reason();
    }
}
