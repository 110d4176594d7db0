package dev.drydock.sim.service;

import static dev.drydock.sim.service.Worlds.MILLI;
import static dev.drydock.sim.service.Worlds.SECOND;
import static dev.drydock.sim.service.Worlds.balancer;
import static dev.drydock.sim.service.Worlds.run;
import static dev.drydock.sim.service.Worlds.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Request;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Requests that ask several servers, and services that call others. */
class FanOutTest {
    private static final BalancerSpec ANY = balancer(Worlds.random(), 1);

    private static ServiceSpec fanned(ArrivalSpec arrivals, Distribution work, int servers, FanOutSpec fanOut) {
        return service(arrivals, work, servers, ANY).withFanOut(Optional.of(fanOut));
    }

    private static ServiceSpec inner(String name, Distribution work, int servers) {
        return ServiceSpec.of(name, Optional.empty(), work, Worlds.servers(servers), ANY);
    }

    /** queueing.yaml, fan_out: 1 - 0.99^100 = 0.634 of the requests meet a slow leaf. */
    @Test
    void onePercentOfSlowLeavesMakeMostRequestsSlow() {
        Distribution leaf = Distribution.bimodal(MILLI, 100 * MILLI, 0.01);
        TrialRecord record = run(
                1,
                0,
                2_000 * SECOND,
                fanned(
                        new ArrivalSpec.Constant(2),
                        leaf,
                        100,
                        new FanOutSpec(100, Optional.of(100), FanOutSpec.Spread.DISTINCT, false, Optional.empty())));
        double mean = record.measures().get("sojourn.mean") / MILLI;
        double slow = (mean - 1) / 99;

        assertThat(slow).isCloseTo(0.634, within(4 * Math.sqrt(0.634 * 0.366 / 4_000)));
    }

    /** With servers that are idle: the k-th of n exponential times has the mean 1/n + 1/(n-1) + ... + 1/(n-k+1). */
    @Test
    void theAnswerIsTheLastOfThoseNeeded() {
        for (int need : new int[] {1, 3, 5}) {
            TrialRecord record = run(
                    2,
                    0,
                    4_000 * SECOND,
                    fanned(
                            new ArrivalSpec.Constant(1),
                            Distribution.exponential(10.0 * MILLI),
                            5,
                            new FanOutSpec(5, Optional.of(need), FanOutSpec.Spread.DISTINCT, false, Optional.empty())));
            double expected = 0;
            double variance = 0;
            for (int left = 5; left > 5 - need; left--) {
                expected += 10.0 / left;
                variance += 100.0 / left / left;
            }

            assertThat(record.measures().get("sojourn.mean") / MILLI)
                    .isCloseTo(expected, within(4 * Math.sqrt(variance / 4_000)));
        }
    }

    @Test
    void distinctServersAreAskedWhateverThePolicyPicks() {
        PolicySpec<?> first = Worlds.policy(setup -> new Seen() {
            @Override
            protected int choose(Request request, Context context) {
                return servers().at(0);
            }
        });
        ServiceSpec service =
                service(new ArrivalSpec.Constant(10), Distribution.constant(MILLI), 4, balancer(first, 1));
        Map<String, Long> distinct = taken(service.withFanOut(
                Optional.of(new FanOutSpec(3, Optional.of(3), FanOutSpec.Spread.DISTINCT, false, Optional.empty()))));
        Map<String, Long> same = taken(service.withFanOut(
                Optional.of(new FanOutSpec(3, Optional.of(3), FanOutSpec.Spread.BY_POLICY, false, Optional.empty()))));

        assertThat(distinct.get("s1")).isEqualTo(199);
        assertThat(distinct.values()).allSatisfy(count -> assertThat(count).isBetween(90L, 199L));
        assertThat(same).containsEntry("s1", 3 * 199L).containsEntry("s2", 0L);
    }

    private static Map<String, Long> taken(ServiceSpec service) {
        Map<String, Long> taken = new TreeMap<>();
        run(1, 0, 20 * SECOND, service).loads().forEach(load -> taken.put(load.server(), load.requests()));
        return taken;
    }

    @Test
    void aRequestFailsWhenTooManyLegsDo() {
        ServersSpec noRoom = new ServersSpec(List.of(ServerSpec.DEFAULTS), Optional.of(0), Discipline.FIFO);
        ServiceSpec crowded = ServiceSpec.of(
                "api",
                Optional.of(new TrafficSpec(new ArrivalSpec.Constant(10), Optional.empty())),
                Distribution.constant(MILLI),
                noRoom,
                ANY);

        // One of the two legs finds the only server busy with the other.
        assertThat(run(
                                1,
                                0,
                                10 * SECOND,
                                crowded.withFanOut(Optional.of(new FanOutSpec(
                                        2, Optional.of(2), FanOutSpec.Spread.BY_POLICY, false, Optional.empty()))))
                        .measures())
                .containsEntry("errors", 1.0);
        assertThat(run(
                                1,
                                0,
                                10 * SECOND,
                                crowded.withFanOut(Optional.of(new FanOutSpec(
                                        2, Optional.of(1), FanOutSpec.Spread.BY_POLICY, false, Optional.empty()))))
                        .measures())
                .containsEntry("errors", 0.0);
    }

    @Test
    void callsAreMadeAfterTheOwnWorkAndTogether() {
        CallsSpec calls =
                new CallsSpec(List.of(calling("db", 3, 3), calling("cache", 1, 1)), CallsSpec.Order.TOGETHER, false);
        TrialRecord record = tiers(calls);

        // 5 ms of its own work, then 20 ms at the slower of the two.
        assertThat(record.measures())
                .containsEntry("sojourn.mean", 25.0 * MILLI)
                .containsEntry("cache.sojourn.mean", 2.0 * MILLI)
                .containsEntry("db.sojourn.mean", 20.0 * MILLI);
        assertThat(record.measures().get("db.arrivals"))
                .isEqualTo(3 * record.measures().get("arrivals"));
        assertThat(record.measures().get("utilisation")).isCloseTo(0.05, within(1e-3));
    }

    @Test
    void callsInTurnAddUp() {
        CallsSpec calls =
                new CallsSpec(List.of(calling("db", 3, 3), calling("cache", 1, 1)), CallsSpec.Order.IN_TURN, false);

        assertThat(tiers(calls).measures()).containsEntry("sojourn.mean", 27.0 * MILLI);
    }

    @Test
    void aCoreThatWaitsForCallsIsBusy() {
        CallsSpec calls = new CallsSpec(List.of(calling("db", 3, 3)), CallsSpec.Order.TOGETHER, true);
        TrialRecord record = tiers(calls);

        assertThat(record.measures()).containsEntry("sojourn.mean", 25.0 * MILLI);
        assertThat(record.measures().get("utilisation")).isCloseTo(0.25, within(1e-3));
    }

    private static TrialRecord tiers(CallsSpec calls) {
        // The rule is deterministic and sends the three requests of a call to db to different servers.
        PolicySpec<?> inTurn = Worlds.policy(setup -> new Seen() {
            private int turn;

            @Override
            protected int choose(Request request, Context context) {
                turn = (turn + 1) % 3;
                return turn;
            }
        });
        ServiceSpec db = ServiceSpec.of(
                "db", Optional.empty(), Distribution.constant(20 * MILLI), Worlds.servers(3), balancer(inTurn, 1));
        return run(
                1,
                0,
                30 * SECOND,
                service(new ArrivalSpec.Constant(10), Distribution.constant(5 * MILLI), 1, ANY)
                        .withCalls(calls),
                db,
                inner("cache", Distribution.constant(2 * MILLI), 1));
    }

    @Test
    void theLawsHoldUnderLoadInThreeTiers() {
        ServiceSpec front = service(new ArrivalSpec.Poisson(200), Distribution.exponential(3.0 * MILLI), 2, ANY)
                .withCalls(new CallsSpec(
                        List.of(calling("mid", 2, 1), calling("db", 1, 1)), CallsSpec.Order.IN_TURN, true));
        ServiceSpec mid = inner("mid", Distribution.exponential(2.0 * MILLI), 3)
                .withCalls(new CallsSpec(List.of(calling("db", 1, 1)), CallsSpec.Order.TOGETHER, false))
                .withFanOut(Optional.of(
                        new FanOutSpec(2, Optional.of(1), FanOutSpec.Spread.DISTINCT, false, Optional.empty())));
        TrialRecord record =
                run(7, SECOND, 20 * SECOND, front, mid, inner("db", Distribution.exponential(1.0 * MILLI), 4));

        assertThat(record.measures().get("goodput")).isGreaterThan(100);
        // Each of a front's two requests to mid asks two servers there, each of which asks db; the front does once.
        assertThat(record.measures().get("db.arrivals") / record.measures().get("mid.arrivals"))
                .isCloseTo(2.5, within(0.05));
    }

    @Test
    void servicesDoNotCallEachOtherInACircle() {
        ServiceSpec a = service(new ArrivalSpec.Poisson(1), Distribution.constant(1), 1, ANY)
                .withCalls(new CallsSpec(List.of(calling("b", 1, 1)), CallsSpec.Order.TOGETHER, false));
        ServiceSpec b = inner("b", Distribution.constant(1), 1)
                .withCalls(new CallsSpec(List.of(calling("api", 1, 1)), CallsSpec.Order.TOGETHER, false));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ServicesSpec(List.of(a, b), Worlds.measure(0, SECOND)))
                .withMessage("services must not call each other in a cycle: api calls b calls api");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ServicesSpec(List.of(a), Worlds.measure(0, SECOND)))
                .withMessageContaining("api calls the service 'b', which does not exist")
                .withMessageEndingWith("write service: group");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> a.withFanOut(Optional.of(
                        new FanOutSpec(2, Optional.of(2), FanOutSpec.Spread.DISTINCT, false, Optional.empty()))))
                .withMessageContaining("cannot ask 2 different servers of 1");
    }

    private static CallSpec calling(String service, int count, int need) {
        return new CallSpec(service, count, Optional.of(need), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
