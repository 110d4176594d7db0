package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FreshMemoryTest {
    private static final Benchmark BENCHMARK = new Benchmark("a.B.c", "thrpt", new TreeMap<>());

    private final FreshMemory memory = new FreshMemory();

    /** A turn of a million operations. */
    private static ProcessTurn turn(int side, boolean warmup, double bytes, long pageFaults) {
        return new ProcessTurn(
                side, warmup, 1_000_000, 1, 1, 0, bytes, Map.of(), false, Map.of(), pageFaults, 1, bytes);
    }

    @Test
    void touchesTheHeapFirstOnceOneSideWasMeasuredInFreshMemory() {
        memory.update(BENCHMARK, List.of(turn(0, false, 400, 0), turn(1, false, 400, 100_000)));
        memory.update(BENCHMARK, List.of(turn(0, false, 400, 0), turn(1, false, 400, 0)));
        assertThat(memory.jvmArguments(BENCHMARK)).containsExactly("-XX:+AlwaysPreTouch");
        assertThat(memory.notes()).singleElement().asString().startsWith("B.c ").contains("AlwaysPreTouch");
    }

    @Test
    void ignoresTheWarmupFewFaultsAndMemoryOutsideTheHeap() {
        memory.update(BENCHMARK, List.of(turn(0, true, 400, 100_000), turn(0, false, 400, 1_000)));
        memory.update(BENCHMARK, List.of(turn(0, false, 4_000, 10_000)));
        memory.update(BENCHMARK, List.of(turn(0, false, 0, 100_000)));
        memory.update(BENCHMARK, List.of(turn(0, false, Double.NaN, 100_000)));
        assertThat(memory.jvmArguments(BENCHMARK)).isEmpty();
        assertThat(memory.notes()).isEmpty();
    }
}
