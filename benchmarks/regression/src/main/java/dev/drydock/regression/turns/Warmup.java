package dev.drydock.regression.turns;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Length of the warm-up of each benchmark. Code that is not fully compiled allocates more. If the allocated bytes still
 * decrease at the end of the warm-up, the following processes get a longer one.
 */
final class Warmup {
    static final int USUAL = 10;
    private static final int MOST = 40;

    /** One percent, which is more than the allocation of compiled code varies. */
    private static final double FALL = 1.01;

    private final boolean fixed;
    private final Map<Benchmark, Integer> lengths = new LinkedHashMap<>();

    /**
     * @param fixed whether the user set the length
     */
    Warmup(boolean fixed) {
        this.fixed = fixed;
    }

    /** Number of warm-up iterations for the next process. */
    synchronized int iterations(Benchmark benchmark) {
        return lengths.getOrDefault(benchmark, USUAL);
    }

    /** Evaluates the turns of the last processes. */
    synchronized void update(Benchmark benchmark, List<ProcessTurn> turns) {
        int now = iterations(benchmark);
        if (!fixed
                && now < MOST
                && turns.stream()
                        .mapToInt(ProcessTurn::side)
                        .distinct()
                        .anyMatch(side -> stillDecreased(turns, side))) {
            lengths.put(benchmark, Math.min(MOST, 2 * now));
        }
    }

    /**
     * Returns true if the last warm-up iteration allocated less than the two before it, and the measured ones allocated
     * no more.
     */
    private static boolean stillDecreased(List<ProcessTurn> turns, int side) {
        double[] warmup = bytes(turns, side, true);
        double[] measured = bytes(turns, side, false);
        if (warmup.length < USUAL || measured.length == 0) {
            return false; // A single shot has no warm-up that we decide on.
        }
        Arrays.sort(measured);
        // A single turn that allocates more shows a rare cost.
        double before = Math.min(warmup[warmup.length - 3], warmup[warmup.length - 2]);
        double later = Math.max(warmup[warmup.length - 1], measured[measured.length / 2]);
        return before > FALL * later && before - later >= 1;
    }

    private static double[] bytes(List<ProcessTurn> turns, int side, boolean warmup) {
        return turns.stream()
                .filter(turn -> turn.side() == side && turn.warmup() == warmup)
                .mapToDouble(ProcessTurn::bytes)
                .toArray();
    }

    /** Notes for the user about longer warm-ups. */
    synchronized List<String> notes() {
        List<String> notes = new ArrayList<>();
        lengths.forEach((benchmark, iterations) -> notes.add(CommonBenchmarks.label(benchmark)
                + " was still being compiled after its warm-up, which now has " + iterations
                + " iterations (-wi sets them)"));
        return notes;
    }
}
