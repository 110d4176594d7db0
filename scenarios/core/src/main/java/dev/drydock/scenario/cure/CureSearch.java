package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reruns a failed scenario to find which events are to blame, and which changes make it pass. It runs on the calling thread and
 * stores no trial. Its result depends only on the scenario, its record and the budget.
 */
public final class CureSearch {
    /** Events get this share of the budget first, and later what the cures have left. */
    private static final double FOR_BLAME = 0.15;

    /** A search needs about this many trials before it has something to confirm. */
    private static final int LEAST_SCREENED = 4;

    private final Failure failure;
    private final CureBudget budget;
    private final Reruns reruns;
    private Findings findings = new Findings();
    private volatile boolean stopped;

    /** Both are null until the search begins. */
    private Candidates candidates;

    private List<Move.Planned> plan;

    /** Null until the search is over. */
    private Cures.End end;

    /** @throws IllegalArgumentException unless the search {@linkplain #applies applies} */
    public CureSearch(ScenarioRun run, RunRecord record, CureBudget budget) {
        this(
                run,
                budget,
                Failure.of(record)
                        .filter(any -> applies(run, record))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the run must have a failure that a change can cure: ask applies first")));
        if (!budget.thorough()) {
            PassingVariant.find(run, record, failure, reruns, findings);
            end = findings.cures.isEmpty() ? end : Cures.End.DONE;
        }
    }

    /** Prepares a search for the changes that meet a command's own goal. */
    public CureSearch(ScenarioRun run, RunRecord record, CureBudget budget, CureGoal goal) {
        this(run, budget, Failure.of(record, goal));
    }

    private CureSearch(ScenarioRun run, CureBudget budget, Failure failure) {
        this.failure = failure;
        this.budget = budget;
        this.reruns = new Reruns(run, failure, failure.selection(run), budget);
        boolean guests = run.loaded()
                .variants()
                .get(failure.index())
                .scenario()
                .trial(run.protocols())
                .guests()
                .isPresent();
        if ((guests && !budget.thorough())
                || !reruns.affords(LEAST_SCREENED
                        + Confirmation.trials(failure, 1)
                        + reruns.worlds().size())) {
            end = Cures.End.TOO_LARGE;
        }
    }

    /**
     * Returns true if a whole, repeatable run was not good enough for a bound, made no progress or did not recover. A run that
     * breaks a law has found a bug, and gets no cure.
     */
    public static boolean applies(ScenarioRun run, RunRecord record) {
        return !record.interrupted()
                && record.search() == null
                && record.comparing() == null
                && Failure.of(record)
                        .filter(failure -> !failure.endsTooEarly(run))
                        .isPresent()
                && RunPrograms.areRepeatable(run.loaded().variants(), run.protocols());
    }

    /** Searches to the end. */
    public Cures run() {
        advance(() -> false);
        return result();
    }

    /**
     * Searches until the slice or the search is over.
     *
     * @param sliceIsOver asked about every millisecond
     * @return false if the search is over
     */
    public boolean advance(BooleanSupplier sliceIsOver) {
        if (end == null && !stopped) {
            try {
                reruns.resume(() -> stopped || sliceIsOver.getAsBoolean());
                end = search() ? Cures.End.DONE : Cures.End.BUDGET;
            } catch (Reruns.Halt halt) {
                end = reruns.isUsedUp() ? Cures.End.BUDGET : null;
            }
        }
        if (end == null && !stopped) {
            return true;
        }
        reruns.close();
        return false;
    }

    private boolean search() {
        if (candidates == null) {
            candidates = reruns.candidates();
            plan = Move.plan(failure.goal().map(CureGoal::changes).orElseGet(candidates::changes));
        }
        findings = new Findings();
        Optional<Screen> screen = Screen.of(failure, reruns);
        if (screen.isEmpty()) {
            return true;
        }
        blame(screen.get(), FOR_BLAME);
        boolean done = new ChangeSearch(screen.get(), findings, budget.cures()).run(plan);
        blame(screen.get(), 1);
        return done;
    }

    private void blame(Screen screen, double share) {
        if (failure.goal().isEmpty()) {
            new EventBlame(screen, candidates, findings, share).run();
        }
    }

    /** Ends the search within a millisecond or so; any thread may call it. */
    public void stop() {
        stopped = true;
    }

    /** Returns the part of the budget that is spent, from 0 to 1. Most searches end early. */
    public double share() {
        return reruns.share();
    }

    /** Returns the number of changed scenarios that were simulated so far. */
    public int reruns() {
        return reruns.count();
    }

    /** Returns what has been found; before the end, as if the search was stopped. Call it between slices. */
    public Cures result() {
        List<Cures.Cure> best = findings.best(budget.cures());
        return new Cures(
                failure.index(),
                failure.expectation(),
                reruns.selected(List.of()),
                List.copyOf(findings.blamed.values()),
                List.copyOf(findings.harmless.values()),
                best,
                findings.closest(),
                findings.tried.stream().distinct().toList(),
                reruns.count(),
                reruns.spent(),
                end == null ? Cures.End.STOPPED : end,
                budget.thorough(),
                failure.goal().map(findings::spelledBy).orElseGet(() -> reruns.asLines(findings.closest())),
                findings.shownSettings(best)
                        .filter(any -> candidates != null)
                        .flatMap(setting -> candidates.edit(setting).stream())
                        .toList());
    }
}
