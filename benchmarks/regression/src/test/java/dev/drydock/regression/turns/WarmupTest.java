package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WarmupTest {
    private static final Benchmark BENCHMARK = new Benchmark("a.B.c", "thrpt", new TreeMap<>());

    private static ProcessTurn turn(boolean warmup, double bytes) {
        return new ProcessTurn(0, warmup, 1, 1, 1, bytes, Map.of());
    }

    /** Ten iterations of warm-up, the last two as given, then measured ones. */
    private static List<ProcessTurn> turns(double last, double latest, double measured) {
        List<ProcessTurn> turns = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            turns.add(turn(true, 500));
        }
        turns.add(turn(true, last));
        turns.add(turn(true, latest));
        for (int i = 0; i < 5; i++) {
            turns.add(turn(false, measured));
        }
        return turns;
    }

    @Test
    void growsWhileAllocatedBytesFall() {
        Warmup warmup = new Warmup(false);
        assertThat(warmup.iterations(BENCHMARK)).isEqualTo(10);
        warmup.update(BENCHMARK, turns(258, 216, 216));
        assertThat(warmup.iterations(BENCHMARK)).isEqualTo(20);
        assertThat(warmup.notes())
                .hasSize(1)
                .allSatisfy(note -> assertThat(note).startsWith("B.c ").contains("20"));
        for (int i = 0; i < 5; i++) {
            warmup.update(BENCHMARK, turns(258, 216, 216));
        }
        assertThat(warmup.iterations(BENCHMARK)).isEqualTo(40);
    }

    @Test
    void staysWhereBytesOnlyVary() {
        Warmup warmup = new Warmup(false);
        warmup.update(BENCHMARK, turns(217, 216, 216));
        warmup.update(BENCHMARK, turns(258, 216, 258));
        warmup.update(BENCHMARK, turns(216, 258, 216));
        warmup.update(BENCHMARK, turns(0.02, 0.01, 0.01));
        assertThat(warmup.iterations(BENCHMARK)).isEqualTo(10);
        assertThat(warmup.notes()).isEmpty();
    }

    @Test
    void staysIfOneTurnHadARareCost() {
        Warmup warmup = new Warmup(false);
        warmup.update(BENCHMARK, turns(90_000, 500, 500));
        assertThat(warmup.notes()).isEmpty();
    }

    @Test
    void staysAsTheUserWantsIt() {
        Warmup warmup = new Warmup(true);
        warmup.update(BENCHMARK, turns(258, 216, 216));
        assertThat(warmup.iterations(BENCHMARK)).isEqualTo(10);
        assertThat(warmup.notes()).isEmpty();
    }
}
