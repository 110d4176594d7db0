package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.List;

/**
 * Checks that everything planned in a scenario happened in a trial: workloads started, requests arrived, faults hit
 * something, changes took effect and were completed before the end of the load.
 */
public final class Completeness {
    /** The name of the verdict. */
    public static final String NAME = Checks.COMPLETE;

    /** Maximum number of items listed in the verdict; others are only counted. */
    private static final int MOST_LISTED = 3;

    private Completeness() {}

    /**
     * Returns the verdict.
     *
     * @param missing planned events that did not happen, each as a short phrase with the reason
     */
    public static Verdict verdict(List<String> missing) {
        if (missing.isEmpty()) {
            return Verdict.held(NAME, new Evidence(1, "trial"), "everything that was planned happened");
        }
        String listed = String.join("; ", missing.subList(0, Math.min(MOST_LISTED, missing.size())));
        int more = missing.size() - MOST_LISTED;
        return Verdict.broken(NAME, more > 0 ? listed + "; and " + more + " more" : listed);
    }

    /** Describes an event that is planned for a time after the end of the trial. */
    public static String tooLate(String what, long atNanos, long endNanos) {
        return what + " is planned for " + TimeText.seconds(atNanos) + ", but the trial ends at "
                + TimeText.seconds(endNanos);
    }
}
