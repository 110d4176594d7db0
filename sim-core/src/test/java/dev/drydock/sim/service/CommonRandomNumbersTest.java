package dev.drydock.sim.service;

import static dev.drydock.sim.service.Worlds.MILLI;
import static dev.drydock.sim.service.Worlds.SECOND;
import static dev.drydock.sim.service.Worlds.balancer;
import static dev.drydock.sim.service.Worlds.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.KeySource;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.KeySpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Policies are compared over the same requests, with equal arrival times, keys and work. */
class CommonRandomNumbersTest {
    private record Came(long at, long key, int priority, long work) {}

    /** Wraps a choice rule and records its arguments. */
    private static PolicySpec<?> telling(boolean clever, List<Came> came) {
        return Worlds.policy(
                setup -> new Seen() {
                    @Override
                    protected int choose(Request request, Context context) {
                        came.add(new Came(context.now(), request.key(), request.priority(), request.work()));
                        int any =
                                servers().at(context.random().nextInt(servers().count()));
                        int other =
                                servers().at(context.random().nextInt(servers().count()));
                        return clever && context.requestsAt(other) < context.requestsAt(any) ? other : any;
                    }
                },
                Policy.Hears.REQUESTS);
    }

    private static final TrafficSpec TRAFFIC = new TrafficSpec(
            new ArrivalSpec.Poisson(500),
            Optional.of(0.8),
            Optional.of(new KeySpec.Zipf(50, 1)),
            List.of(0.2, 0.3, 0.5));

    private static List<Came> api(boolean clever) {
        List<Came> came = new ArrayList<>();
        run(
                11,
                0,
                20 * SECOND,
                ServiceSpec.of(
                        "api",
                        Optional.of(TRAFFIC),
                        Distribution.exponential(10.0 * MILLI),
                        Worlds.servers(5),
                        balancer(telling(clever, came), 3)));
        return came;
    }

    @Test
    void theSameRequestsComeWhateverThePolicy() {
        List<Came> plain = api(false);

        assertThat(plain).hasSizeGreaterThan(7_000);
        assertThat(api(true)).isEqualTo(plain);
    }

    @Test
    void keysAndPrioritiesHaveTheirShares() {
        List<Came> came = api(false);
        Map<Long, Integer> byKey = new LinkedHashMap<>();
        int[] byPriority = new int[3];
        for (Came each : came) {
            byKey.merge(each.key(), 1, Integer::sum);
            byPriority[each.priority()]++;
        }
        double n = came.size();
        double harmonic = 0;
        for (int rank = 1; rank <= 50; rank++) {
            harmonic += 1.0 / rank;
        }
        double top = 1 / harmonic;

        assertThat(byKey).hasSize(50);
        assertThat(byKey.get(KeySource.hash(0)) / n).isCloseTo(top, within(4 * Math.sqrt(top * (1 - top) / n)));
        assertThat(byPriority[1] / n).isCloseTo(0.3, within(4 * Math.sqrt(0.21 / n)));
        assertThat(byPriority[2] / n).isCloseTo(0.5, within(4 * Math.sqrt(0.25 / n)));
    }

    /** The parts of a request draw from their own seed: the work of all parts is the same in any order. */
    @Test
    void partsOfRequestsAreTheSameInEveryTier() {
        assertThat(parts(true)).isEqualTo(parts(false)).hasSizeGreaterThan(500);
    }

    private static List<Long> parts(boolean clever) {
        List<Came> inner = new ArrayList<>();
        ServiceSpec db = ServiceSpec.of(
                "db",
                Optional.empty(),
                Distribution.exponential(10.0 * MILLI),
                Worlds.servers(5),
                balancer(telling(clever, inner), 1));
        ServiceSpec api = ServiceSpec.of(
                        "api",
                        Optional.of(new TrafficSpec(new ArrivalSpec.Constant(50), Optional.empty())),
                        Distribution.exponential(10.0 * MILLI),
                        Worlds.servers(3),
                        balancer(telling(clever, new ArrayList<>()), 1))
                .withFanOut(Optional.of(
                        new FanOutSpec(2, Optional.of(1), FanOutSpec.Spread.DISTINCT, false, Optional.empty())))
                .withCalls(new CallsSpec(
                        List.of(new CallSpec(
                                "db", 2, Optional.of(1), Optional.empty(), Optional.empty(), Optional.empty())),
                        CallsSpec.Order.TOGETHER,
                        false));
        run(4, 0, 5 * SECOND, api, db);
        return inner.stream().map(Came::work).sorted().toList();
    }
}
