package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Cures;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.verdict.RunVerdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Searches for a cure of a failed run, as far as the options say. */
public final class CureOptions {
    @Option(names = "--cure", description = "If the run fails, spend more time searching for a fix.")
    private boolean thorough;

    @Option(
            names = "--no-cure",
            description = "Do not search for a fix if the run fails. By default, Drydock performs a quick search.")
    private boolean never;

    /** Refuses {@code --cure} beside an option that rules out a search. */
    public void check(CommandSpec spec) {
        for (String name : thorough ? new GivenOptions(spec).names() : List.<String>of()) {
            if (List.of("--no-cure", "--trial", "--shard", "--find", "--live", "--drain")
                    .contains(name)) {
                throw new InputException("--cure cannot be combined with " + name + ": remove one of them");
            }
        }
    }

    /** Adds the cure that a sweep has already shown, so that the answer need not keep room for a search. */
    RunRecord withSweptCure(ScenarioRun run, RunRecord record) {
        if (!isDefault()
                || record.variants().size() == 1
                || RunVerdict.isAsExpected(record)
                || !CureSearch.applies(run, record)) {
            return record;
        }
        Cures known = new CureSearch(run, record, CureBudget.SMALL).result();
        return known.curedBySweep() ? record.withCures(known) : record;
    }

    /** Returns the search that a run gets, if any. */
    Optional<Supplier<RunRecord>> searchFor(ScenarioRun run, RunRecord record, RunResults results, Interruption stop) {
        if (!allows(record) || record.cures() != null || RunVerdict.isAsExpected(record)) {
            return Optional.empty();
        } else if (CureSearch.applies(run, record)) {
            return Optional.of(() -> search(record, budget -> new CureSearch(run, record, budget), results, stop));
        } else if (thorough) {
            results.note(
                    "--cure has no effect here: it is for a simulated system that is correct but not good enough, and not for rankings or events after the end.");
        }
        return Optional.empty();
    }

    /** Returns true if neither option is given. */
    public boolean isDefault() {
        return !thorough && !never;
    }

    /** Returns false if the user wants no search, or has stopped the run. */
    public boolean allows(RunRecord record) {
        return !never && !record.interrupted();
    }

    /** Returns the record with the result of a search, or unchanged if that meets a bug. */
    public RunRecord search(
            RunRecord record, Function<CureBudget, CureSearch> within, RunResults results, Interruption stop) {
        stop.keepExitStatus();
        try {
            CureSearch search = within.apply(thorough ? CureBudget.LARGE : CureBudget.SMALL);
            stop.stopping("Stopping the search for a cure ...", search::stop);
            finish(search, results, stop.hearsSignals() ? "Ctrl-C" : "A save");
            return record.withCures(search.result());
        } catch (RuntimeException | Error bug) {
            if (System.getenv("DRYDOCK_DEBUG") != null) {
                bug.printStackTrace(results.spec().commandLine().getErr());
            }
            results.warnAlways("the search for a cure failed, but the results are valid: " + bug
                    + ". Add --no-cure to skip it, or put DRYDOCK_DEBUG=1 in front for the stack trace");
            return record;
        } finally {
            stop.stopping(Interruption.WRITING, () -> {});
        }
    }

    /** A terminal gets one line of progress that disappears again; a log gets a line every ten seconds of {@code --cure}. */
    private void finish(CureSearch search, RunResults results, String stopper) {
        boolean redraws = Console.showsProgress() && !results.quiet();
        for (boolean goesOn = true; goesOn; ) {
            String line = "Trying cures: " + CountText.grouped(search.reruns(), "rerun") + ", "
                    + Math.round(100 * search.share()) + " % of budget. " + stopper + " stops it.";
            if (redraws) {
                System.err.print("\r" + line + "\u001b[K");
            } else if (thorough) {
                results.note(line);
            }
            long end = System.nanoTime() + (redraws ? 200_000_000 : 10_000_000_000L);
            try {
                goesOn = search.advance(() -> System.nanoTime() - end > 0);
            } finally {
                System.err.print(redraws ? "\r\u001b[K" : "");
            }
        }
    }
}
