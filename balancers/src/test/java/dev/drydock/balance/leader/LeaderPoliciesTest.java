package dev.drydock.balance.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LeaderPoliciesTest {
    static List<LeaderPolicyProvider<?>> providers() {
        return List.of(new EqualCounts(), new ByLoad(), new NearClients());
    }

    private static <O extends Record> LeaderPolicy usual(LeaderPolicyProvider<O> provider) {
        return provider.create(provider.defaults());
    }

    private static Store withLocalClients(int shards, int machines, long seed) {
        Store store = new Store(shards, machines, seed);
        store.rate = (shard, place) -> shard % 3 == place ? 8 : 1;
        return store;
    }

    @ParameterizedTest
    @MethodSource("providers")
    void convergesAndStaysQuiet(LeaderPolicyProvider<?> provider) {
        for (int seed = 1; seed <= 5; seed++) {
            Store store = withLocalClients(180, 9, seed);
            LeaderPolicy policy = usual(provider);

            // Two thirds of the leaders have to move.
            assertThat(store.run(policy, 30)).isBetween(110, 150);
            assertThat(store.run(policy, 100)).isLessThanOrEqualTo(2);
        }
    }

    @ParameterizedTest
    @MethodSource("providers")
    void leavesASilentMachineAlone(LeaderPolicyProvider<?> provider) {
        for (int silent : new int[] {0, 1}) {
            Store store = withLocalClients(90, 6, 1);
            store.silent = silent;
            int before = store.led(silent);

            assertThat(store.run(usual(provider), 10)).isPositive();
            assertThat(store.led(silent)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @MethodSource("providers")
    void looksAtEachOfTenThousandShardsOnlyAFewTimes(LeaderPolicyProvider<?> provider) {
        Store store = new Store(10_000, 300, 1);
        store.rate = (shard, place) -> place == 1 ? 5 : 0;

        assertThat(store.run(usual(provider), 1)).isGreaterThan(4_000);
        assertThat(store.lookups).isLessThan(100_000);
    }

    @Test
    void equalCountsEndsWithinItsTolerance() {
        Store store = new Store(900, 9, 1);
        store.run(usual(new EqualCounts()), 3);
        assertThat(IntStream.range(0, 9).map(store::led)).allMatch(count -> count >= 95 && count <= 105);

        store.run(new EqualCounts().create(new EqualCounts.Options(0)), 3);
        assertThat(IntStream.range(0, 9).map(store::led)).allMatch(count -> count >= 99 && count <= 101);
    }

    @Test
    void byLoadLeavesAHotShardAMachineOfItsOwn() {
        Store store = new Store(30, 3, 1);
        store.rate = (shard, place) -> shard == 0 ? 200 : 3;
        LeaderPolicy policy = usual(new ByLoad());
        store.run(policy, 20);

        assertThat(store.led(store.leader(0))).isOne();
        assertThat(store.run(policy, 50)).isZero();
    }

    @Test
    void byLoadGivesALargerMachineMore() {
        Store store = new Store(200, 3, 1);
        store.capacities[2] = 2;
        store.run(usual(new ByLoad()), 20);

        assertThat(store.led(2)).isBetween(90, 110);
    }

    @Test
    void nearClientsFollowsClientsThatMoveAndTakesUnusedShardsAlong() {
        Store store = new Store(30, 3, 1);
        LeaderPolicy policy = usual(new NearClients());
        assertThat(store.run(policy, 50)).as("clients everywhere").isZero();

        for (int busy : new int[] {1, 2}) {
            store.rate = (shard, place) -> place == busy && shard > 0 ? 5 : 0;
            store.run(policy, 40);
            assertThat(store.led(busy)).isEqualTo(30);
        }
    }
}
