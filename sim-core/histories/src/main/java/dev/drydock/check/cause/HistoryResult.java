package dev.drydock.check.cause;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.HistoryChecks;
import dev.drydock.check.Linearizability;
import dev.drydock.check.LinearizabilityChecker;
import dev.drydock.check.Model;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Action;
import dev.drydock.record.Conflict;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.WrittenValue;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of checking the history of a trial.
 *
 * @param verdict the same as that of {@link HistoryChecks#linearizable}, but a violation is explained by its cause
 * @param conflict the operations that show the violation; empty if none was found
 */
public record HistoryResult(Verdict verdict, Optional<Conflict> conflict) {
    /** Number of operations that fit into a picture. */
    private static final int MOST_SHOWN = 30;

    private static final int LONGEST_VALUE = 40;

    /** Limits each search for the cause, so that a trial ends soon and its result never depends on the machine. */
    private static final long STEPS_TO_EXPLAIN = 500_000;

    /** Checks whether a history is linearizable, and explains why not. */
    public static HistoryResult of(History history) {
        Linearizability found = check(history);
        return found instanceof Linearizability.NotLinearizable wrong
                ? explained(wrong, history)
                : new HistoryResult(HistoryChecks.verdict(found, history), Optional.empty());
    }

    /** Checks a history as {@link #of} does, and returns the cause if it is not linearizable. */
    public static Optional<Cause> violation(History history) {
        return check(history) instanceof Linearizability.NotLinearizable wrong
                ? Optional.of(cause(brief(wrong), history))
                : Optional.empty();
    }

    private static Linearizability check(History history) {
        return new LinearizabilityChecker(CheckOptions.of(Model.KV)).check(history);
    }

    private static Linearizability.NotLinearizable brief(Linearizability.NotLinearizable wrong) {
        return new Linearizability.NotLinearizable(
                wrong.key(),
                wrong.core().stream().map(HistoryResult::brief).toList(),
                brief(wrong.culprit()),
                wrong.order().stream().map(HistoryResult::brief).toList());
    }

    private static Cause cause(Linearizability.NotLinearizable small, History history) {
        List<Operation> onKey = history.operations().stream()
                .filter(operation -> operation.action().key().equals(small.key()))
                .map(HistoryResult::brief)
                .toList();
        CheckOptions options = CheckOptions.of(Model.KV).withLimits(STEPS_TO_EXPLAIN, () -> false);
        List<Operation> failed = onKey.stream()
                .filter(operation -> operation.outcome() == Outcome.FAIL && operation.action() instanceof Action.Write)
                .toList();
        return new CauseFinder(options).find(small, onKey, failed);
    }

    private static HistoryResult explained(Linearizability.NotLinearizable wrong, History history) {
        Linearizability.NotLinearizable small = brief(wrong);
        Cause cause = cause(small, history);
        CauseText words = new CauseText(Places.TIMES);
        String symptom = words.title(cause).toLowerCase(Locale.ROOT);
        Verdict verdict = Verdict.broken(
                HistoryChecks.LINEARIZABLE,
                symptom + " on key " + ShortText.of(wrong.key(), LONGEST_VALUE) + ": "
                        + words.sentence(cause).replaceFirst("\\.$", ""),
                Violation.of(symptom, wrong.culprit().completedNanos()));
        return new HistoryResult(verdict, Optional.of(conflict(small, cause)));
    }

    private static Conflict conflict(Linearizability.NotLinearizable wrong, Cause cause) {
        List<Operation> named = cause.operations();
        List<Operation> shown = Stream.concat(
                        Stream.concat(Stream.of(wrong.culprit()), named.stream()), wrong.core().reversed().stream())
                .distinct()
                .limit(MOST_SHOWN)
                .sorted(Comparator.comparingLong(Operation::invokedNanos))
                .toList();
        List<Integer> order =
                wrong.order().stream().map(shown::indexOf).filter(at -> at >= 0).toList();
        return new Conflict(
                ShortText.of(wrong.key(), LONGEST_VALUE),
                shown,
                shown.indexOf(wrong.culprit()),
                order.size() == wrong.order().size() ? order : List.of());
    }

    private static Operation brief(Operation operation) {
        Action action = switch (operation.action()) {
            case Action.Read(String key, Optional<String> value) ->
                new Action.Read(key, value.map(HistoryResult::brief));
            case Action.Write(String key, String value) -> new Action.Write(key, brief(value));
            case Action.Cas(String key, String expected, String value) ->
                new Action.Cas(key, brief(expected), brief(value));
        };
        return new Operation(
                operation.process(),
                action,
                operation.intendedNanos(),
                operation.invokedNanos(),
                operation.completedNanos(),
                operation.outcome());
    }

    private static String brief(String value) {
        return ShortText.of(WrittenValue.brief(value), LONGEST_VALUE);
    }
}
