package dev.drydock.bench.queueing;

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
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A complete trial of one service: everything that {@code drydock run} does for a seed, except reading and writing
 * files.
 */
final class DrydockServices {
    private DrydockServices() {}

    /** No options. */
    record None() {}

    /** Chooses two servers at random, with replacement, and uses the one with fewer requests. */
    private record TwoChoices() implements PolicyProvider<None> {
        @Override
        public String name() {
            return "two-choices";
        }

        @Override
        public String summary() {
            return "the fewer requests of two servers, drawn";
        }

        @Override
        public String source() {
            return "Mitzenmacher, \"The power of two choices in randomized load balancing\", 2001";
        }

        @Override
        public None defaults() {
            return new None();
        }

        @Override
        public Policy create(None options, Setup setup) {
            return new Policy() {
                private Servers servers;

                @Override
                public void servers(Servers among, long now) {
                    servers = among;
                }

                @Override
                public int pick(Request request, Context context) {
                    int one = servers.at(context.random().nextInt(servers.count()));
                    int other = servers.at(context.random().nextInt(servers.count()));
                    return context.requestsAt(other) < context.requestsAt(one) ? other : one;
                }
            };
        }
    }

    /** Uses the only server. */
    private record Only() implements PolicyProvider<None> {
        @Override
        public String name() {
            return "only";
        }

        @Override
        public String summary() {
            return "the one server there is";
        }

        @Override
        public String source() {
            return "no choice";
        }

        @Override
        public None defaults() {
            return new None();
        }

        @Override
        public Policy create(None options, Setup setup) {
            return new Policy() {
                @Override
                public void servers(Servers among, long now) {}

                @Override
                public int pick(Request request, Context context) {
                    return 0;
                }
            };
        }
    }

    /**
     * Runs a service with this number of servers, a mean service time of 1 ms and the given load, for as long as {@code
     * requests} requests take to arrive.
     */
    static TrialRecord run(int servers, double load, int requests, Discipline discipline) {
        double perSecond = 1_000 * load * servers;
        long duration = (long) (1e9 * requests / perSecond);
        ServiceSpec service = ServiceSpec.of(
                "api",
                Optional.of(new TrafficSpec(new ArrivalSpec.Poisson(perSecond), Optional.empty())),
                Distribution.exponential(1e6),
                new ServersSpec(Collections.nCopies(servers, ServerSpec.DEFAULTS), Optional.empty(), discipline),
                new BalancerSpec(
                        List.of(new PolicySpec<>(servers == 1 ? new Only() : new TwoChoices(), new None())),
                        1,
                        Optional.empty()));
        MeasureSpec measure = new MeasureSpec(duration, 0, Math.max(1, duration / 200), false);
        return Trials.run(TrialSpec.of(new ServicesSpec(List.of(service), measure)), 1, 1)
                .record();
    }
}
