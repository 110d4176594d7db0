package dev.drydock.regression.turns;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds benchmarks that are measured while their heap is used for the first time, and lets their following forks touch
 * it before they start. The first use of a page can take ten microseconds and more in a virtual machine, and filling a
 * large heap takes longer than the warm-up. Until then, the time of a benchmark shows little but its allocated bytes.
 */
final class FreshMemory {
    private static final String PRE_TOUCH = "-XX:+AlwaysPreTouch";
    private static final int PAGE_BYTES = 4_096;

    /** More than compilers and stacks take. */
    private static final double MANY_BYTES = 32e6;

    /** The share of the allocated bytes from which on their first use distorts the time. */
    private static final double SHARE = 0.05;

    private final Set<Benchmark> affected = new LinkedHashSet<>();

    /** JVM options for the next forks. */
    synchronized List<String> jvmArguments(Benchmark benchmark) {
        return affected.contains(benchmark) ? List.of(PRE_TOUCH) : List.of();
    }

    /** Evaluates the turns of the last forks. */
    synchronized void update(Benchmark benchmark, List<ProcessTurn> turns) {
        if (turns.stream().mapToInt(ProcessTurn::side).distinct().anyMatch(side -> isAffected(turns, side))) {
            affected.add(benchmark);
        }
    }

    private static boolean isAffected(List<ProcessTurn> turns, int side) {
        double fresh = 0;
        double allocated = 0;
        for (ProcessTurn turn : turns) {
            if (turn.side() == side && !turn.warmup()) {
                fresh += (double) turn.pageFaults() * PAGE_BYTES;
                allocated += turn.bytes() * turn.operations();
            }
        }
        return Math.min(fresh, allocated) >= MANY_BYTES && fresh >= SHARE * allocated;
    }

    /** Notes for the user about the changed options. */
    synchronized List<String> notes() {
        return affected.stream()
                .map(benchmark -> CommonBenchmarks.label(benchmark)
                        + " was still filling its heap for the first time after its warm-up, so later forks get "
                        + PRE_TOUCH)
                .toList();
    }
}
