package dev.drydock.scenario.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.trace.DetailListener;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What the clients of a group saw, from the history and the trace. */
final class OperationRecount implements Recount {

    private static final Map<String, Class<? extends Action>> KINDS = Map.of(
            "all", Action.class, "read", Action.Read.class, "write", Action.Write.class, "cas", Action.Cas.class);
    private static final Map<String, String> LOSSES =
            Map.of("all", "lost.operations", "read", "lost.reads", "write", "lost.writes", "cas", "lost.cas");

    @Override
    public List<String> measures() {
        return List.of(
                "throughput",
                "operations[.].*",
                "lost[.].*",
                "retries",
                "(all|read|write|cas)[.].*",
                "from[.].*",
                "outage",
                "unavailability",
                "recovery");
    }

    /** The requests that clients send to one shard, and the starts of faults. */
    private static final class Sent implements DetailListener {
        final IdentityHashMap<ClientRequest, Long> first = new IdentityHashMap<>();
        final List<Long> repeated = new ArrayList<>();
        final Set<String> keys = new HashSet<>();
        final Set<Long> faults = new TreeSet<>();

        @Override
        public void accept(TraceEvent event, Object detail) {
            if (event.node().startsWith("c")
                    && event.what() == TraceEvent.What.REQUEST
                    && detail instanceof ClientRequest request
                    && request.command() instanceof KeyValueCommand command) {
                keys.add(command.key());
                Optional.ofNullable(first.putIfAbsent(request, event.timeNanos()))
                        .ifPresent(repeated::add);
            } else if (isFault(event)) {
                faults.add(event.timeNanos());
            }
        }
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        ClusterSpec cluster = spec.cluster().orElseThrow();
        List<Sent> shards = new ArrayList<>();
        TrialOutcome outcome;
        do {
            shards.add(new Sent());
            outcome = Trials.of(spec, seed, shards.getLast(), null, null, shards.size())
                    .run(seed, 1, () -> false);
        } while (shards.size() < cluster.division().shards());
        List<Operation> all = outcome.history().operations();
        List<Operation> measured = all.stream()
                .filter(each -> counted.isMeasured(each.intendedNanos()))
                .toList();

        outcomes(measured, counted);
        KINDS.keySet().forEach(kind -> latencies("", kind, measured, counted));
        List<String> places = outcome.history().places();
        for (String place : places) {
            List<Operation> there = measured.stream()
                    .filter(each -> places.get(each.process() % places.size()).equals(place))
                    .toList();
            List.of("all", "read", "write").forEach(kind -> latencies("from." + place + ".", kind, there, counted));
        }
        counted.put("retries", (double) shards.stream()
                .flatMap(shard -> shard.repeated.stream())
                .filter(counted::isMeasured)
                .count());

        long giveUp = cluster.workload().orElseThrow().giveUpNanos();
        List<Asked> outages = new ArrayList<>();
        for (Sent shard : shards) {
            List<Asked> own = all.stream()
                    .filter(each -> shard.keys.contains(each.action().key()))
                    .map(each -> new Asked(
                            each.intendedNanos(),
                            Math.min(each.completedNanos(), each.intendedNanos() + giveUp),
                            !isLost(each)))
                    .toList();
            outages.addAll(Asked.outages(own, shards.size() > 1));
        }
        boolean down = Asked.countLongest("outage", outages, !measured.isEmpty(), counted);
        List<Operation> successes =
                all.stream().filter(each -> each.outcome() == Outcome.OK).toList();
        List<Long> times = successes.stream()
                .map(Operation::completedNanos)
                .filter(time -> counted.isMeasured(time - 1))
                .sorted()
                .toList();
        counted.put("throughput", times.size() * 1e9 / counted.span());
        if (shards.size() == 1) {
            boolean recovered = recovery(shards.getFirst().faults, successes, counted);
            long until = successes.stream()
                    .mapToLong(Operation::completedNanos)
                    .filter(time -> time > counted.end && !down)
                    .min()
                    .orElse(counted.end);
            unavailability(times, until, down || successes.isEmpty(), recovered, counted);
        }
        TrialRecord trial = outcome.record();
        trial.times().stream().filter(TimeSpent::ofOutage).forEach(split -> checkParts(split, trial, cluster));
        return trial;
    }

    /** The parts of an outage lie within it, and each within what it is named after. */
    private static void checkParts(TimeSpent split, TrialRecord trial, ClusterSpec cluster) {
        assertThat(split.slowestNanos()).isLessThanOrEqualTo(trial.measures().get("outage"));
        // A leader that is cut off still counts for leaderless.total.
        boolean comparable = trial.censored().isEmpty()
                && trial.faults().stream().noneMatch(band -> band.toString().contains("isolat"));
        for (TimeSpent.Part part : split.parts()) {
            if (part.cause().name().equals("election") && comparable) {
                assertThat(part.slowestNanos())
                        .isLessThanOrEqualTo(trial.measures().get("leaderless.total"));
            } else if (part.cause().name().equals("finding-node")) {
                assertThat(part.slowestNanos())
                        .isLessThanOrEqualTo(
                                (double) cluster.workload().orElseThrow().timeoutNanos()
                                        * (1
                                                + trial.measures().getOrDefault("elections", 0.0)
                                                + cluster.faults().size()));
            }
        }
    }

    /** A crash or a pause of a node that is down already does nothing. */
    private static boolean isFault(TraceEvent event) {
        return switch (event.what()) {
            case CRASH, PAUSE -> true;
            case FAULT -> !event.detail().matches("(crash|pause).*");
            default -> false;
        };
    }

    private static boolean isRefused(Operation operation) {
        return operation.outcome() == Outcome.FAIL && operation.action() instanceof Action.Cas;
    }

    private static boolean isLost(Operation operation) {
        return operation.outcome() != Outcome.OK && !isRefused(operation);
    }

    private static void outcomes(List<Operation> measured, Counted counted) {
        Map.of("ok", Outcome.OK, "failed", Outcome.FAIL, "unknown", Outcome.INFO)
                .forEach((name, outcome) -> counted.put("operations." + name, (double) measured.stream()
                        .filter(each -> each.outcome() == outcome)
                        .count()));
        counted.put("operations.refused", (double)
                measured.stream().filter(OperationRecount::isRefused).count());
    }

    private static void latencies(String prefix, String kind, List<Operation> all, Counted counted) {
        List<Operation> own = all.stream()
                .filter(each -> KINDS.get(kind).isInstance(each.action()))
                .toList();
        List<Long> times = own.stream()
                .filter(each -> each.outcome() == Outcome.OK)
                .map(each -> each.completedNanos() - each.intendedNanos())
                .toList();
        counted.ratio(
                prefix + LOSSES.get(kind),
                (double) own.stream().filter(OperationRecount::isLost).count(),
                own.size());
        counted.figures(prefix + kind, times, "mean", "p50", "p90", "p99", "p999");
        if (prefix.isEmpty()) {
            counted.figures(kind, times, "max");
        }
    }

    /** Returns true if the group recovered from every fault. */
    private static boolean recovery(Set<Long> faults, List<Operation> successes, Counted counted) {
        List<Long> measured = faults.stream().filter(counted::isMeasured).toList();
        double total = 0;
        boolean always = true;
        for (long fault : measured) {
            Optional<Long> first = successes.stream()
                    .filter(each -> each.invokedNanos() >= fault)
                    .map(Operation::completedNanos)
                    .min(Long::compare);
            always &= first.isPresent();
            total += (double) (first.orElse(counted.end) - fault);
        }
        if (!measured.isEmpty()) {
            counted.put("recovery", total / measured.size(), !always);
        }
        return always;
    }

    private static void unavailability(
            List<Long> successes, long until, boolean down, boolean recovered, Counted counted) {
        long longest = 0;
        long last = counted.warmup;
        for (long success : successes) {
            longest = Math.max(longest, success - last);
            last = success;
        }
        counted.put(
                "unavailability",
                (double) Math.max(longest, until - last),
                down || (!recovered && counted.end - last >= longest));
    }
}
