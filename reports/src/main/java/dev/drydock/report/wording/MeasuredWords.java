package dev.drydock.report.wording;

import dev.drydock.record.LatencyCheck;

/** Words for a simulation that does not give the measured latency. */
public final class MeasuredWords {
    private MeasuredWords() {}

    /** Returns a sentence about the largest difference. */
    public static String mismatch(LatencyCheck check) {
        LatencyCheck.Figure worst = check.worst();
        return "The model fits poorly: at the measured load, " + check.service()
                + (check.losesMany()
                        ? " loses " + Quantities.percent(check.lost()) + " of its requests."
                        : " has a " + worst.name() + " of " + Quantities.time(worst.simulatedNanos()) + ", not "
                                + Quantities.time(worst.measuredNanos()) + ".");
    }
}
