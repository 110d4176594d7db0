package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.service.balancer.Balancer;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts what balancers did about health, probes, zones and keys. Delays must be constant. */
final class BalancerRecount implements Recount {
    @Override
    public List<String> measures() {
        return List.of("ejections", "panic", "probes", "zones\\.(crossed|latency)", "keys\\.moved", "breakerOpenings");
    }

    @Override
    public int scenarios() {
        return 70;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        return new Count().run(spec, seed, counted);
    }

    private static final class Count extends BalancerWatch {

        private final Set<List<Number>> ejected = new HashSet<>();
        private final List<Long> ejections = new ArrayList<>();
        private final Set<Integer> openBreakers = new HashSet<>();
        private final List<Long> openings = new ArrayList<>();
        private final Map<Long, Integer> homes = new HashMap<>();
        private final Set<Long> keys = new HashSet<>();
        private int moves;
        private int panicking;
        private double panic;

        @Override
        void look(long now) {
            panicking = 0;
            for (int number = 0; number < spec.balancer().count(); number++) {
                Balancer balancer = balancers.all().get(number);
                panicking += ((Servers) read(balancer.judge(), "view")).isPanic() ? 1 : 0;
                if (begins(
                        openBreakers,
                        number,
                        String.valueOf(read(balancer, "caller", "breaker", "state"))
                                .equals("OPEN"))) {
                    openings.add(now);
                }
                Object outliers = read(balancer.roster(), "health", "outliers", "ejections");
                boolean[] out = (boolean[]) read(outliers, "ejected");
                // One sweep can release a server and eject it again.
                long[] since = (long[]) read(outliers, "since");
                for (int server = 0; out != null && server < out.length; server++) {
                    if (begins(ejected, List.of(number, server, since[server]), out[server])) {
                        ejections.add(now);
                    }
                }
            }
        }

        private static <T> boolean begins(Set<T> members, T one, boolean belongs) {
            if (!belongs) {
                members.remove(one);
            }
            return belongs && members.add(one);
        }

        @Override
        void lasted(long nanos, long until) {
            panic += (double) nanos * panicking;
        }

        @Override
        void directed(Attempt attempt, long now) {
            if (attempt.first && attempt.server >= 0) {
                Integer before = homes.put(attempt.key, attempt.server);
                if (isBetweenMarks(now)) {
                    keys.add(attempt.key);
                    moves += before != null && before != attempt.server ? 1 : 0;
                }
            }
        }

        @Override
        void count(TrialRecord trial) {
            if (spec.balancer().health().isPresent()) {
                counted.put("ejections", betweenMarks(ejections));
                counted.put("panic", panic / counted.span() / spec.balancer().count());
            }
            if (spec.withdraws() || spec.servers().admission().isPresent()) {
                counted.put("breakerOpenings", betweenMarks(openings));
            }
            if (spec.balancer().policy().hears().contains(Policy.Hears.PROBES)) {
                counted.ratio(
                        "probes",
                        betweenMarks(times(Errand.PROBE)) * spec.legs(),
                        betweenMarks(requests.stream().map(each -> each.arrived).toList()));
            }
            if (spec.traffic().orElseThrow().keys().isPresent()
                    && spec.balancer().policy().weights() == Policy.Weights.CONFIGURED) {
                counted.ratio("keys.moved", moves, keys.size());
            }
            if (balancers.zones().areSeveral()) {
                countZones();
            }
        }

        private void countZones() {
            int sent = 0;
            int crossed = 0;
            int ways = 0;
            for (Attempt attempt : attempts) {
                int left = isBetweenMarks(attempt.left) ? 1 : 0;
                sent += left;
                if (attempt.server >= 0
                        && balancers.zones().ofServer(attempt.server)
                                != balancers.zones().ofBalancers().get(attempt.request.balancer)) {
                    crossed += left;
                    // An attempt that meets the close of its connection waits only for that to arrive.
                    ways += attempt.answerLeft == attempt.left ? 0 : left;
                    ways += isBetweenMarks(attempt.answerLeft) ? 1 : 0;
                }
            }
            counted.ratio("zones.crossed", crossed, sent);
            if (spec.balancer().betweenZones().isPresent()) {
                double extra = spec.balancer().betweenZones().get().mean()
                        - spec.balancer().latency().map(each -> each.mean()).orElse(0.0);
                counted.ratio("zones.latency", ways * extra, sent);
            }
        }
    }
}
