package dev.drydock.report.wording;

import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialCommand;
import java.util.Optional;

/** Says how to get the trials that should decide a comparison. */
public final class MoreTrialsWords {
    private MoreTrialsWords() {}

    /** Rounds up to two digits, because the number is an estimate. */
    public static long roughly(long trials) {
        long unit = 1;
        while (trials / unit >= 100) {
            unit *= 10;
        }
        return trials % unit == 0 ? trials : Math.max(trials, (trials / unit + 1) * unit);
    }

    /** Returns an option such as {@code --trials 20}. */
    public static String option(long trials) {
        return "--trials " + roughly(trials);
    }

    /** Returns the command of a run with this number of trials; empty if it has none that simulates. */
    public static Optional<String> command(RunRecord run, long trials) {
        return Optional.of(run.command())
                .filter(TrialCommand::repeatsTrials)
                .map(command -> command.replaceAll(" --trials[ =]\\d+", "") + " " + option(trials));
    }
}
