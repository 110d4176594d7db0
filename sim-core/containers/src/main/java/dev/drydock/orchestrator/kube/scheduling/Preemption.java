package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Finds pods of lower priority whose removal would make room (pkg/scheduler/framework/preemption/preemption.go;
 * plugins/defaultpreemption).
 */
public final class Preemption {
    /** Minimum number of nodes to consider; above it, a tenth of the nodes is enough (MinCandidateNodesAbsolute). */
    private static final int LEAST_CANDIDATES = 100;

    private final KubeScheduler scheduler;
    private final NodeTable nodes;
    private final Function<PlacedPod, List<Allowance>> allowed;
    private final Randomness random;

    /**
     * Creates the preemption of a cluster.
     *
     * @param allowed returns the budgets that select a pod
     * @param random draws the node to start with
     */
    public Preemption(KubeScheduler scheduler, Function<PlacedPod, List<Allowance>> allowed, Randomness random) {
        this.scheduler = scheduler;
        this.nodes = scheduler.nodes();
        this.allowed = allowed;
        this.random = random;
    }

    /** A disruption budget, and how many pods it allows to disrupt now. */
    public record Allowance(String budget, IntSupplier pods) {}

    /**
     * Pods to remove from one node.
     *
     * @param victims highest priority first, then the earliest start
     * @param violations number of victims beyond what their disruption budgets allow
     */
    public record Victims(int node, List<PlacedPod> victims, int violations) {
        public Victims {
            victims = List.copyOf(victims);
        }
    }

    private static final Comparator<PlacedPod> MORE_IMPORTANT =
            Comparator.comparingInt(PlacedPod::priority).reversed().thenComparingLong(PlacedPod::startNanos);

    /**
     * Returns the pods to remove for the pod that the scheduler has just failed to place; empty if that would not help
     * or the pod may not preempt.
     */
    public Optional<Victims> find(long id, PodClass pod) {
        if (!isEligible(id, pod)) {
            return Optional.empty();
        }
        List<Integer> potential = scheduler.resolvable();
        int enough = Math.min(potential.size(), Math.max(potential.size() / 10, LEAST_CANDIDATES));
        int first = potential.isEmpty() ? 0 : random.nextInt(potential.size());
        List<Victims> candidates = new ArrayList<>();
        boolean anyWithoutViolation = false;
        for (int i = 0; i < potential.size() && !(anyWithoutViolation && candidates.size() >= enough); i++) {
            Optional<Victims> victims = victimsOn(potential.get((first + i) % potential.size()), id, pod);
            victims.ifPresent(candidates::add);
            anyWithoutViolation |= victims.isPresent() && victims.get().violations() == 0;
        }
        if (candidates.isEmpty()) {
            scheduler.nominations().remove(id);
            return Optional.empty();
        }
        return Optional.of(pick(candidates));
    }

    /**
     * True if a pod may preempt: not while others are still terminating on the node reserved for it
     * (PodEligibleToPreemptOthers).
     */
    private boolean isEligible(long id, PodClass pod) {
        var kept = scheduler.nominations().of(id);
        boolean waits = kept.isPresent()
                && scheduler.resolvable().contains(kept.getAsInt())
                && nodes.node(kept.getAsInt()).pods.stream()
                        .anyMatch(each -> each.isTerminating()
                                && each.priority() < pod.terms().priority());
        return pod.terms().preempts() && !waits;
    }

    /**
     * Removes all pods of lower priority, and restores as many as still leave room, those beyond their budgets first.
     */
    private Optional<Victims> victimsOn(int node, long id, PodClass pod) {
        List<PlacedPod> lower = new ArrayList<>();
        for (PlacedPod each : nodes.node(node).pods) {
            if (each.priority() < pod.terms().priority()) {
                lower.add(each);
            }
        }
        if (lower.isEmpty()) {
            return Optional.empty();
        }
        lower.forEach(each -> nodes.remove(node, each));
        List<PlacedPod> victims = new ArrayList<>();
        int violations = 0;
        if (scheduler.fits(id, pod, node)) {
            lower.sort(MORE_IMPORTANT);
            List<PlacedPod> violating = violating(lower);
            List<PlacedPod> order = new ArrayList<>(violating);
            lower.stream().filter(each -> !violating.contains(each)).forEach(order::add);
            for (PlacedPod each : order) {
                nodes.add(node, each);
                if (!scheduler.fits(id, pod, node)) {
                    nodes.remove(node, each);
                    victims.add(each);
                    violations += violating.contains(each) ? 1 : 0;
                }
            }
            victims.forEach(each -> nodes.add(node, each));
        } else {
            lower.forEach(each -> nodes.add(node, each));
        }
        victims.sort(MORE_IMPORTANT);
        return victims.isEmpty() ? Optional.empty() : Optional.of(new Victims(node, victims, violations));
    }

    /** Returns the pods that would exceed their budget if all before them were removed (filterPodsWithPDBViolation). */
    private List<PlacedPod> violating(List<PlacedPod> pods) {
        SortedMap<String, Integer> left = new TreeMap<>();
        List<PlacedPod> violating = new ArrayList<>();
        for (PlacedPod pod : pods) {
            if (pod.isTerminating()) {
                // Its budget has already allowed its removal.
                continue;
            }
            boolean violates = false;
            for (Allowance each : allowed.apply(pod)) {
                int before =
                        left.computeIfAbsent(each.budget(), name -> each.pods().getAsInt());
                left.put(each.budget(), before - 1);
                violates |= before <= 0;
            }
            if (violates) {
                violating.add(pod);
            }
        }
        return violating;
    }

    /**
     * Returns the node with the least loss (pickOneNodeForPreemption): fewest violations of budgets, lowest maximum
     * priority, smallest sum of priorities, fewest victims, latest start of the most important victim, then the first
     * node.
     */
    public static Victims pick(List<Victims> candidates) {
        Comparator<Victims> order = Comparator.comparingInt(Victims::violations)
                .thenComparingInt(each -> each.victims().getFirst().priority())
                .thenComparingLong(Preemption::sum)
                .thenComparingInt(each -> each.victims().size())
                .thenComparing(
                        Comparator.comparingLong(Preemption::earliestOfTop).reversed());
        Victims best = candidates.getFirst();
        for (Victims each : candidates) {
            if (order.compare(each, best) < 0) {
                best = each;
            }
        }
        return best;
    }

    private static long sum(Victims victims) {
        // Negative priorities are shifted so that they count as positive ones do.
        return victims.victims().stream()
                .mapToLong(each -> each.priority() + (long) Integer.MAX_VALUE + 1)
                .sum();
    }

    private static long earliestOfTop(Victims victims) {
        int top = victims.victims().getFirst().priority();
        return victims.victims().stream()
                .filter(each -> each.priority() == top)
                .mapToLong(PlacedPod::startNanos)
                .min()
                .orElseThrow();
    }
}
