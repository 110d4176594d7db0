package dev.drydock.regression;

import java.util.List;

/**
 * Bytes in the files of releases before 0.6.0. They include what JMH allocated in a turn, divided among its operations, and a turn
 * counted as 0 if that could be all. The number of operations was not saved, so it is estimated from today's. Those of a
 * group are {@link ProcessTurn#bytesOfAllCalls}.
 */
public final class OldBytes {
    /** The most that JMH allocated in each thread of a turn, and the same if it sampled times. */
    private static final double OF_JMH = 600;

    private static final double OF_SAMPLES = 100_000;

    /** The most that each thread of a benchmark allocated in a turn that counted as 0. */
    private static final double HIDDEN = 200;

    /** An operation may have taken this many times as long. */
    private static final double SLOWER = 5;

    /** Earlier results have only the lowest turn, which only their date shows. */
    private static final String MEANS_SINCE = "2026-12-29";

    private OldBytes() {}

    /**
     * Returns, of the bytes for which a saved value may stand, the nearest to today's.
     *
     * @param mean whether both are means, in which some turns may have counted as 0
     * @param turns those of today
     */
    public static double nearest(double saved, double now, boolean mean, List<ProcessTurn> turns) {
        List<ProcessTurn> measured =
                turns.stream().filter(turn -> !turn.warmup()).toList();
        double each = SLOWER * ProcessTurn.mean(measured, turn -> turn.threads() / turn.operations());
        double share = each < 1 ? each : 1;
        boolean sampled = measured.stream()
                .flatMap(turn -> turn.parts().keySet().stream())
                .anyMatch(part -> part.endsWith("p99"));
        double most = saved + (saved == 0 || mean ? HIDDEN * share : 0);
        return Math.clamp(now, saved - (sampled ? OF_SAMPLES : OF_JMH) * share, most);
    }

    /** Returns true if a result of this date leaves out bursts. */
    public static boolean lacksBursts(String at) {
        return !at.isEmpty() && at.compareTo(MEANS_SINCE) < 0;
    }
}
