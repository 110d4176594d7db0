package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.orchestrator.kube.Kubernetes;
import dev.drydock.orchestrator.kube.api.ApiServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Looks at the replicas of a workload and at the queue of its controller after each event. */
final class ReplicaStates {
    private record State(int wanted, long serving, boolean limited) {
        double share() {
            return wanted == 0 ? 1 : Math.min(1, (double) serving / wanted);
        }
    }

    private record Stretch(State state, long nanos) {}

    private final OrchestratorTap tap;
    private final String workload;
    private final Counted counted;
    private final NavigableMap<Long, State> states = new TreeMap<>();
    private long allServed = -1;
    private boolean everWanted;

    ReplicaStates(OrchestratorTap tap, String workload, Counted counted) {
        this.tap = tap;
        this.workload = workload;
        this.counted = counted;
    }

    void look() {
        long serving = tap.routes.getOrDefault(workload, List.of()).stream()
                .filter(each -> each.answers() && tap.world.machines().isReachable(each.machine()))
                .count();
        State now = new State(
                tap.orchestrator.needed(workload), serving, tap.orchestrator instanceof Kubernetes && requestsWait());
        if (states.isEmpty() || !states.lastEntry().getValue().equals(now)) {
            states.put(tap.now(), now);
        }
        everWanted |= now.wanted > 0;
        if (allServed < 0 && now.wanted > 0 && serving >= now.wanted) {
            allServed = tap.now();
        }
    }

    private boolean requestsWait() {
        List<Object> owners = new ArrayList<>();
        owners.add(((ApiServer) read(tap.orchestrator, "api")).workload(workload));
        if (((Map<?, ?>) read(tap.orchestrator, "deployments", "replicaSets", "sets")).get(workload)
                instanceof List<?> sets) {
            owners.addAll(sets);
        }
        return owners.stream().anyMatch(owner -> (int) read(owner, "item", "waiting") > 0);
    }

    void count() {
        if (tap.orchestrator instanceof Kubernetes) {
            List<Stretch> all = since(0);
            counted.put(
                    workload + ".controller.rateLimited",
                    all.stream()
                            .filter(each -> each.state.limited)
                            .mapToDouble(Stretch::nanos)
                            .sum(),
                    all.getLast().state.limited && states.lastEntry().getValue().limited);
        }
        if (everWanted) {
            counted.put(
                    workload + ".deployed",
                    (double) (allServed < 0 ? counted.end - tap.inTrial(0) : allServed),
                    allServed < 0);
            countServing(since(allServed < 0 || tap.inTrial(allServed) == counted.end ? 0 : tap.inTrial(allServed)));
        }
    }

    private void countServing(List<Stretch> all) {
        double time = all.stream().mapToDouble(Stretch::nanos).sum();
        counted.put(
                workload + ".serving.min",
                all.stream().mapToDouble(each -> each.state.share()).min().orElseThrow());
        counted.ratio(
                workload + ".serving.mean",
                all.stream()
                        .mapToDouble(each -> each.state.share() * each.nanos)
                        .sum(),
                time);
        counted.ratio(
                workload + ".replicas",
                all.stream()
                        .mapToDouble(each -> (double) each.state.serving * each.nanos)
                        .sum(),
                time);
        double total = 0;
        double longest = 0;
        double current = 0;
        for (Stretch each : all) {
            double lacking = each.state.share() < 1 ? (double) each.nanos : 0;
            current = lacking > 0 ? current + lacking : 0;
            total += lacking;
            longest = Math.max(longest, current);
        }
        counted.put(workload + ".degraded", total, current > 0);
        counted.put(workload + ".degraded.longest", longest, current > 0);
    }

    private List<Stretch> since(long from) {
        List<Stretch> all = new ArrayList<>();
        states.forEach((time, state) -> {
            Long next = states.higherKey(time);
            all.add(new Stretch(
                    state,
                    counted.measured(
                            Math.max(from, tap.inTrial(time)), next == null ? counted.end : tap.inTrial(next))));
        });
        return all.stream().filter(each -> each.nanos > 0).toList();
    }
}
