package dev.drydock.check;

import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.Locale;
import java.util.stream.Collectors;

/** Checks of the clients' history that are part of every run. */
public final class HistoryChecks {
    /** The name of the verdict, and the keyword in a scenario's {@code expect}. */
    public static final String LINEARIZABLE = Checks.LINEARIZABLE;

    private HistoryChecks() {}

    /**
     * Checks whether the history of a run is that of a linearizable map from keys to registers with compare-and-set.
     */
    public static Verdict linearizable(History history) {
        return verdict(new LinearizabilityChecker(CheckOptions.of(Model.KV)).check(history), history);
    }

    /** Like {@link #verdict(Linearizability)}, but a history in which nothing succeeded is not checked: any order fits it. */
    public static Verdict verdict(Linearizability found, History history) {
        return history.operations().stream().anyMatch(operation -> operation.outcome() == Outcome.OK)
                        || found instanceof Linearizability.NotLinearizable
                ? verdict(found)
                : Verdict.notChecked(LINEARIZABLE, "no operation succeeded");
    }

    /** Converts a result to a verdict named {@link #LINEARIZABLE}. */
    public static Verdict verdict(Linearizability found) {
        return switch (found) {
            case Linearizability.Linearizable(int operations, int keys) ->
                Verdict.held(
                        LINEARIZABLE,
                        new Evidence(operations, "operation"),
                        String.format(Locale.ROOT, "%%s on %,d keys are linearizable", keys));
            case Linearizability.NotLinearizable wrong -> Verdict.broken(LINEARIZABLE, sentence(wrong));
            case Linearizability.Undecided(String key, String reason) ->
                Verdict.notChecked(
                        LINEARIZABLE, "no order was found or ruled out for key " + key + " before " + reason);
        };
    }

    private static String sentence(Linearizability.NotLinearizable wrong) {
        String core = wrong.core().stream().limit(8).map(HistoryChecks::brief).collect(Collectors.joining("; "));
        return String.format(
                Locale.ROOT,
                "key %s: no order explains %s; these %d operations conflict: %s%s",
                wrong.key(),
                brief(wrong.culprit()),
                wrong.core().size(),
                core,
                wrong.core().size() > 8 ? "; ..." : "");
    }

    private static String brief(Operation operation) {
        return OperationText.of(operation) + " by process " + operation.process();
    }
}
