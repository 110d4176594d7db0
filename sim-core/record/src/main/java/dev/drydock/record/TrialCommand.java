package dev.drydock.record;

import java.util.regex.Pattern;

/** The command that repeats one trial of a run: the command of the run with the number of the trial added. */
public final class TrialCommand {
    private static final Pattern SIMULATES = Pattern.compile("\\S*drydock (run|compare) ");
    private static final Pattern LIVE = Pattern.compile("\\S*drydock live ");

    /** An option of a search with its value, which may be quoted. */
    private static final Pattern SEARCHES = Pattern.compile(" --(?:find|over) (?:'[^']*'|\\S)+");

    private TrialCommand() {}

    /**
     * Returns the command for a trial of a recorded run; empty if it cannot be repeated, as in a live run.
     *
     * @param variant from 0
     * @param trial from 1
     */
    public static String of(RunRecord run, int variant, int trial) {
        if (run.search() != null) {
            // A search has no numbered variants before it has run, so the command names the point's values.
            return of(
                    SEARCHES.matcher(run.command()).replaceAll("")
                            + run.search().options(variant),
                    1,
                    0,
                    trial);
        }
        return of(run.command(), run.variants().size(), variant, trial);
    }

    /** Formats a trial for messages, such as {@code trial 17 (drydock run my.yaml --trial 17)}. */
    public static String named(String command, int variants, int variant, int trial) {
        String again = of(command, variants, variant, trial);
        return "trial " + trial + (again.isEmpty() ? "" : " (" + again + ")");
    }

    /** Returns true if this is the command of a live run. */
    public static boolean isLive(String command) {
        return LIVE.matcher(command).lookingAt();
    }

    /** True if this command of a run can repeat one of its trials. */
    public static boolean repeatsTrials(String command) {
        return SIMULATES.matcher(command).lookingAt()
                && !SEARCHES.matcher(command).find();
    }

    /** Like the other method, from the command of a run that has this many variants. */
    public static String of(String command, int variants, int variant, int trial) {
        if (!repeatsTrials(command)) {
            return "";
        }
        return command + (variants > 1 ? " --variant " + (variant + 1) : "") + " --trial " + trial;
    }
}
