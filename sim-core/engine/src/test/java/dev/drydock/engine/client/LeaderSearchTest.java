package dev.drydock.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderSearchTest {
    private static final long GRUDGE = 1_000;

    /** One row for each place of clients, one column for each node. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Table(double[]... latencies) implements LeaderSearch.Group {
        @Override
        public int places() {
            return latencies.length;
        }

        @Override
        public double latency(int place, int node) {
            return latencies[place][node];
        }

        @Override
        public int[] members() {
            return IntStream.range(0, latencies[0].length).toArray();
        }
    }

    private static LeaderSearch search(double[]... latencies) {
        return new LeaderSearch(new Table(latencies), latencies[0].length, GRUDGE);
    }

    private static SortedMap<Integer, Integer> firstAsked(LeaderSearch search, int clients) {
        SortedMap<Integer, Integer> counts = new TreeMap<>();
        for (int client = 0; client < clients; client++) {
            counts.merge(search.first(client, true, 0), 1, Integer::sum);
        }
        return counts;
    }

    @Test
    void asksTheNearest() {
        LeaderSearch search = search(new double[] {9, 1, 5}, new double[] {2, 4, 3});
        assertThat(search.first(0, true, 0)).isEqualTo(1);
        assertThat(search.first(1, true, 0)).isZero();
        assertThat(search.first(2, true, 0)).isEqualTo(1);
    }

    /** The usual case: clients next to each node, and equal latencies between all nodes. */
    @Test
    void clientsOfEqualPlacesAreSpreadOverAllNodes() {
        LeaderSearch search = search(new double[3], new double[3], new double[3]);
        assertThat(firstAsked(search, 3)).containsOnlyKeys(0, 1, 2);
        assertThat(firstAsked(search, 300)).isEqualTo(new TreeMap<>(Map.of(0, 100, 1, 100, 2, 100)));
    }

    @Test
    void clientsOfOnePlaceAreSpreadOverTheNodesNearIt() {
        LeaderSearch search = search(new double[] {1, 7, 1, 1});
        assertThat(search.round()).isEqualTo(3);
        assertThat(firstAsked(search, 9)).isEqualTo(new TreeMap<>(Map.of(0, 3, 2, 3, 3, 3)));
    }

    /** Two zones with alternating nodes and clients, like the places in a scenario. */
    @Test
    void eachZoneSpreadsItsClientsOverItsOwnNodes() {
        double[] even = {1, 5, 1, 5};
        double[] odd = {5, 1, 5, 1};
        assertThat(firstAsked(search(even, odd, even, odd), 4)).containsOnlyKeys(0, 1, 2, 3);
        assertThat(firstAsked(search(even, odd), 4)).containsOnlyKeys(0, 1, 2, 3);
    }

    @Test
    void clientsOfASilentNodeAreSpreadOverTheOthersUntilItIsTriedAgain() {
        LeaderSearch search = search(new double[4], new double[4]);
        search.silent(2, 0);
        assertThat(firstAsked(search, 12)).isEqualTo(new TreeMap<>(Map.of(0, 4, 1, 4, 3, 4)));
        assertThat(search.first(2, true, GRUDGE)).isEqualTo(2);
    }

    @Test
    void whileNoLeaderIsKnownClientsBeginAtDifferentNodes() {
        LeaderSearch search = search(new double[3], new double[3], new double[3]);
        assertThat(IntStream.range(0, 3).map(client -> search.first(client, false, 0)))
                .containsExactly(0, 1, 2);
        search.answered(1, false);
        assertThat(IntStream.range(0, 3).map(client -> search.first(client, false, 0)))
                .containsOnly(1);
    }

    @Test
    void arrivalsTakeTurnsHoweverFewOperationsAreUnderWay() {
        List<Integer> numbers = new ArrayList<>();
        IdleClients<Integer> idle = new IdleClients<>(3, () -> {
            numbers.add(numbers.size());
            return numbers.getLast();
        });
        List<Integer> served = new ArrayList<>();
        for (int arrival = 0; arrival < 7; arrival++) {
            int client = idle.next();
            served.add(client);
            idle.add(client, client);
        }
        assertThat(served).containsExactly(0, 1, 2, 0, 1, 2, 0);
    }

    @Test
    void aBusyClientIsReplacedByOneOfTheSameTurn() {
        List<Integer> numbers = new ArrayList<>();
        IdleClients<Integer> idle = new IdleClients<>(2, () -> {
            numbers.add(numbers.size());
            return numbers.getLast();
        });
        assertThat(IntStream.range(0, 5).map(arrival -> idle.next())).containsExactly(0, 1, 2, 3, 4);
        idle.add(3, 3);
        assertThat(idle.next()).isEqualTo(3);
    }
}
