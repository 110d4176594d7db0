package dev.drydock.scenario.pair;

import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.pair.PairJson;
import dev.drydock.verdict.pair.PairOutcome;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.RunTrials;
import dev.drydock.verdict.pair.SettingsMatch;
import java.util.List;

/** Judges a run against an earlier one, as {@code drydock compare RUN_A RUN_B} does. It simulates nothing and reads no file. */
public final class RunComparison {
    private final PairJson result;

    private RunComparison(PairJson result) {
        this.result = result;
    }

    /** Compares all checks and measures. Differences within 5 % do not matter. */
    public static RunComparison of(RunRecord a, RunRecord b) {
        return of(a, b, List.of(), RunPair.USUAL_MARGIN);
    }

    /**
     * Compares all checks, the shares of lost requests, and some measures.
     *
     * @param measures their names; empty for all
     * @param margin share of the first run's mean within which a difference does not matter, from 0 to 1
     * @throws InputException if neither run has one of the measures, or they list different services first
     */
    public static RunComparison of(RunRecord a, RunRecord b, List<String> measures, double margin) {
        if (!(margin >= 0 && margin <= 1)) {
            throw new InputException("the margin must be a share from 0 to 1, such as 0.05, not " + margin);
        }
        ScenarioPair scenarios = new ScenarioPair(a, b);
        List<String> recorded = scenarios.check(measures, "A", "B");
        RunPair pair = RunPair.of(new RunTrials("", a), new RunTrials("", b), SettingsMatch::same, recorded, margin);
        return new RunComparison(PairJson.of(pair, scenarios.changes()));
    }

    /** Returns what can be said about the second run. */
    public PairOutcome outcome() {
        return result.outcome();
    }

    /** Returns the outcome in sentences, the most important first. They call the runs A and B. */
    public String answer() {
        return String.join(" ", result.answer());
    }

    /** Returns every compared value, in the format of {@code drydock compare --json}. Its changes are only those of keys. */
    public String json() {
        return JsonTree.text(result);
    }
}
