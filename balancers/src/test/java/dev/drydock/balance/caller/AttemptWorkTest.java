package dev.drydock.balance.caller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.balance.policy.NoOptions;
import dev.drydock.balance.policy.Random;
import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.spec.WorkPer;
import dev.drydock.sim.service.traffic.TrafficScript;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The work of hedges and retries, with enough servers that no request waits. */
@Tag("simulation")
class AttemptWorkTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;
    private static final double MEAN = 10 * MS;

    private static ServiceSpec service(Distribution work, CallerOptions caller, PolicySpec<?> policy) {
        return ServiceSpec.of(
                        "api",
                        Optional.of(new TrafficSpec(new ArrivalSpec.Poisson(1_000), Optional.empty())),
                        work,
                        new ServersSpec(
                                Collections.nCopies(5_000, ServerSpec.DEFAULTS), Optional.empty(), Discipline.FIFO),
                        new BalancerSpec(List.of(policy), 1, Optional.empty()))
                .withCaller(Optional.of(caller));
    }

    private static TrialRecord run(ServiceSpec service, long seconds) {
        MeasureSpec measure = new MeasureSpec(seconds * SECOND, 0, SECOND, false);
        return Trials.run(TrialSpec.of(new ServicesSpec(List.of(service), measure)), 3, 1)
                .record();
    }

    private static PolicySpec<?> random() {
        return new PolicySpec<>(new Random.Provider(), new NoOptions());
    }

    private static CallerOptions hedgedAfter(double nanos) {
        return new CallerOptions(
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.of(new HedgeOptions(new HedgeOptions.Fixed(Math.round(nanos)), 1, false, Optional.empty())),
                Optional.empty(),
                Optional.empty());
    }

    private static CallerOptions retriedAfter(long timeout, int retries) {
        return new CallerOptions(
                Optional.of(timeout),
                Optional.empty(),
                true,
                Optional.of(ResilientCallerTest.retries(retries)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * With exponential work of mean 1 and a hedge after d, a request takes min(X, d + Y): it takes longer than t > d with
     * probability exp(-t) exp(-(t - d)). Its mean is 1 - exp(-d) / 2, and its 99th percentile (d - ln 0.01) / 2 if that is
     * above d.
     */
    @Test
    void aHedgeWithWorkOfItsOwnIsAsGoodAsTheMinimumOfTwo() {
        for (double share : new double[] {0.95, 0.8}) {
            double d = -Math.log(1 - share);
            double mean = 1 - Math.exp(-d) / 2;
            double p99 = (d - Math.log(0.01)) / 2;

            TrialRecord record = run(service(Distribution.exponential(MEAN), hedgedAfter(d * MEAN), random()), 300);

            // 300,000 requests with a standard deviation below 1: four standard errors.
            assertThat(record.measures().get("sojourn.mean") / MEAN).isCloseTo(mean, within(0.0075));
            // The density at the percentile is 0.02: four standard errors of the quantile, and the histogram's width.
            assertThat(record.measures().get("sojourn.p99") / MEAN).isCloseTo(p99, within(0.045));
            assertThat(record.measures().get("extraAttempts")).isCloseTo(1 - share, within(0.004));
        }
    }

    @Test
    void aHedgeOfTheSameWorkNeverOvertakes() {
        double d = -Math.log(0.05);
        ServiceSpec service = service(Distribution.exponential(MEAN), hedgedAfter(d * MEAN), random());

        TrialRecord record = run(service.withWorkPer(WorkPer.REQUEST), 300);

        assertThat(record.measures().get("sojourn.mean") / MEAN).isCloseTo(1, within(0.0075));
        assertThat(record.measures().get("sojourn.p99") / MEAN).isCloseTo(-Math.log(0.01), within(0.08));
    }

    /** One attempt in ten would take 100 ms and is given up after 10 ms: 1 ms and 10 ms for each that failed before. */
    @Test
    void aRetryMayBeLuckierThanTheFirstTryUnlessTheRequestIsBig() {
        ServiceSpec service = service(Distribution.bimodal(MS, 100 * MS, 0.1), retriedAfter(10 * MS, 50), random());

        assertThat(run(service, 200).measures().get("sojourn.mean") / MS).isCloseTo(1 + 10 / 9.0, within(0.035));
        assertThat(run(service.withWorkPer(WorkPer.REQUEST), 20).measures().get("timedOut"))
                .isCloseTo(0.1, within(0.009));
    }

    /** The work of an attempt by the key of its request, which is different for each, and the attempt's number. */
    private record Seen(Map<Long, List<Long>> works, int stride) implements PolicyProvider<NoOptions> {
        @Override
        public String name() {
            return "seen";
        }

        @Override
        public String summary() {
            return name();
        }

        @Override
        public String source() {
            return "this test";
        }

        @Override
        public NoOptions defaults() {
            return new NoOptions();
        }

        @Override
        public Policy create(NoOptions options, Setup setup) {
            return new Policy() {
                private Servers servers;
                private int turn;

                @Override
                public void servers(Servers among, long now) {
                    servers = among;
                }

                @Override
                public int pick(Request request, Context context) {
                    works.computeIfAbsent(request.key(), key -> new ArrayList<>())
                            .add(request.work());
                    turn = (turn + stride) % servers.count();
                    return servers.at(turn);
                }
            };
        }
    }

    private static ServiceSpec seen(CallerOptions caller, Map<Long, List<Long>> works, int stride) {
        return service(
                Distribution.exponential(MEAN), caller, new PolicySpec<>(new Seen(works, stride), new NoOptions()));
    }

    @Test
    void everyPolicyAndCallerMeetsTheSameWork() {
        Map<Long, List<Long>> often = new LinkedHashMap<>();
        Map<Long, List<Long>> seldom = new LinkedHashMap<>();
        run(seen(retriedAfter(5 * MS, 4), often, 1), 5);
        run(seen(retriedAfter(15 * MS, 4), seldom, 7), 5);

        assertThat(often).hasSizeGreaterThan(4_000).containsOnlyKeys(seldom.keySet());
        assertThat(often.values()).anyMatch(works -> works.size() == 5);
        often.forEach((key, works) -> {
            int both = Math.min(works.size(), seldom.get(key).size());
            assertThat(works.subList(0, both)).isEqualTo(seldom.get(key).subList(0, both));
            assertThat(works).doesNotHaveDuplicates();
        });
    }

    @Test
    void whatIsDrawnBeforeARunIsWhatTheSimulatorDraws() {
        Map<Long, List<Long>> works = new LinkedHashMap<>();
        ServiceSpec service = seen(retriedAfter(5 * MS, 4), works, 1);
        run(service, 5);

        TrafficScript script = TrafficScript.draw(service, 3, 5 * SECOND);

        assertThat(script.size()).isEqualTo(works.size());
        for (int i = 0; i < script.size(); i++) {
            List<Long> attempts = works.get(script.keys()[i]);
            assertThat(attempts.getFirst()).isEqualTo(script.works()[i]);
        }
        for (int attempt = 0; attempt < 5; attempt++) {
            long[] drawn = script.works(attempt);
            for (int i = 0; i < script.size(); i++) {
                List<Long> attempts = works.get(script.keys()[i]);
                assertThat(attempt >= attempts.size() || attempts.get(attempt) == drawn[i])
                        .isTrue();
            }
        }
    }
}
