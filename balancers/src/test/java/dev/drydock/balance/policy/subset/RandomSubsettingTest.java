package dev.drydock.balance.policy.subset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.balance.Draws;
import dev.drydock.balance.PickHarness;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RandomSubsettingTest {

    private static Policy policy(int seed) {
        return new RandomSubsetting.Provider()
                .create(new SubsetOptions(4, Choice.RANDOM), new Setup(0, 1, 0, new Draws(seed)));
    }

    private static Set<Integer> subset(Policy policy, int servers) {
        policy.servers(Servers.alike(servers), 0);
        PickHarness harness = new PickHarness(1);
        Set<Integer> used = new TreeSet<>();
        for (int request = 0; request < 100; request++) {
            used.add(harness.pick(policy));
        }
        return used;
    }

    @Test
    void aNewServerReplacesAtMostOneMember() {
        Policy policy = policy(1);
        Set<Integer> before = subset(policy, 4);
        for (int servers = 5; servers < 40; servers++) {
            Set<Integer> after = subset(policy, servers);
            before.add(servers - 1);
            assertThat(after).hasSize(4).isSubsetOf(before);
            before = after;
        }
    }

    /** Each of ten balancers leaves out a given one of twenty servers with probability 0.8. */
    @Test
    void balancersChooseIndependentlySoThatSomeServersGetNone() {
        int unused = 0;
        for (int round = 0; round < 200; round++) {
            Set<Integer> used = new TreeSet<>();
            for (int balancer = 0; balancer < 10; balancer++) {
                used.addAll(subset(policy(10 * round + balancer), 20));
            }
            unused += 20 - used.size();
        }
        assertThat(unused / 200.0).isCloseTo(20 * Math.pow(0.8, 10), within(0.3));
    }
}
