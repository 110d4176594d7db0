package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tables of made-up turns. */
class BenchPeersTableTest {
    @Test
    void showsSpeedsAndRatiosWithTheirIntervals() {
        BenchPeersTable table = new BenchPeersTable(race("SSJ", "DSOL"));
        table.addColumn("1,000 pending", List.of(round(50, 200, 550), round(50, 205, 550), round(50, 195, 550)));
        table.addColumn("100,000 pending", List.of(round(50, 1_000, 40)));

        assertThat(table.render()).isEqualTo("""
                        | PHOLD, million events a second | 1,000 pending | 100,000 pending |
                        |---|---|---|
                        | Drydock | 20 | 20 |
                        | SSJ | 5.0 (4.0 times, 3.8 to 4.3) | 1.0 (20.0 times) |
                        | DSOL | 1.8 (11.0 times, 11.0 to 11.0) | 25 (0.80 times) |
                        """);
    }

    @Test
    void comparesOnlyTurnsOfTheSameMoment() {
        // The machine becomes ten times as slow; the ratio stays.
        List<ProcessTurn> round = new ArrayList<>(round(50, 200));
        round.addAll(round(500, 2_000));
        BenchPeersTable table = new BenchPeersTable(race("SSJ"));
        table.addColumn("", List.of(round));

        assertThat(table.render()).contains("(4.0 times)");
    }

    @Test
    void hasNoRatioWithoutMeasurements() {
        BenchPeersTable table = new BenchPeersTable(race("SSJ"));
        table.addColumn("", List.of(List.of()));

        assertThat(table.render()).endsWith("| Drydock | – |\n| SSJ | – |\n");
    }

    @Test
    void slowOperationsKeepTwoDigits() {
        BenchPeersTable table = new BenchPeersTable(race("SSJ"));
        table.addColumn("", List.of(round(5e6, 1e7)));

        assertThat(table.render()).endsWith("| Drydock | 0.00020 |\n| SSJ | 0.00010 (2.0 times) |\n");
    }

    @Test
    void headingsTellTheColumnsApart() {
        Benchmark one = new Benchmark("a", "avgt", new TreeMap<>(Map.of("pending", "1000", "a", "1", "b", "1")));
        Benchmark other = new Benchmark("a", "thrpt", new TreeMap<>(Map.of("pending", "1000", "a", "2", "b", "1")));

        assertThat(race().heading(one, List.of(one))).isEqualTo("1,000 pending");
        assertThat(race().heading(one, List.of(one, other))).isEqualTo("1,000 pending, a=1, avgt");
    }

    /** Each side has three turns, in a circle, with as many nanoseconds an event. */
    private static List<ProcessTurn> round(double... nanos) {
        List<ProcessTurn> turns = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            for (int side = 0; side < nanos.length; side++) {
                turns.add(new ProcessTurn(side, false, 1_000, nanos[side], nanos[side], 0, Map.of()));
            }
        }
        return turns;
    }

    private static BenchPeersRace race(String... peers) {
        Map<String, String> sides = new LinkedHashMap<>(Map.of("DRYDOCK", "Drydock"));
        for (String peer : peers) {
            sides.put(peer, peer);
        }
        return new BenchPeersRace(
                "PHOLD", "events", "dev.drydock.Phold.events", "kernel", sides, "pending", "{} pending", List.of(), 1);
    }
}
