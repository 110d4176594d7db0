package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.Claim.Volume;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Refuses nodes that do not reach the volumes of a pod, and binds its other claims to the smallest free volumes that its node
 * reaches (plugins/volumebinding). A claim keeps its volume.
 */
public final class VolumeBinding implements Filter {
    private final Map<String, Volume> bound = new TreeMap<>();
    private final Set<String> taken = new TreeSet<>();
    private int ordinal;

    /** Sets the number of the next pod in its StatefulSet. */
    public void next(int number) {
        ordinal = number;
    }

    /** Binds the claims of the pod that was just scheduled. */
    public void bind(PodClass pod, NodeInfo node) {
        if (!pod.terms().claims().isEmpty()) {
            Map<String, Volume> found = new TreeMap<>();
            match(pod, node, found);
            bound.putAll(found);
            found.values().forEach(each -> taken.add(each.name()));
        }
    }

    @Override
    public boolean prepare(PodClass pod, NodeTable nodes) {
        return !pod.terms().claims().isEmpty();
    }

    @Override
    public String refuses(PodClass pod, NodeInfo node) {
        return match(pod, node, new TreeMap<>());
    }

    /** Collects a volume for each claim; returns why one has none on this node, or null. */
    private String match(PodClass pod, NodeInfo node, Map<String, Volume> found) {
        for (Claim claim : pod.terms().claims()) {
            if (claim.pool().isEmpty()) {
                continue;
            }
            Claim.Pool pool = claim.pool().get();
            String key = pod.terms().namespace() + "/" + claim.name() + (pool.perPod() ? "-" + ordinal : "");
            Optional<Volume> own = Optional.ofNullable(bound.get(key))
                    .or(() -> pool.volumes().stream()
                            .filter(each -> each.claim().equals(key))
                            .findFirst());
            Stream<Volume> possible = own.isPresent()
                    ? own.stream()
                    : pool.volumes().stream()
                            .filter(each -> each.claim().isEmpty()
                                    && !taken.contains(each.name())
                                    && !found.containsValue(each));
            Optional<Volume> reached =
                    possible.filter(each -> Labels.reach(each, node.labels)).findFirst();
            if (reached.isEmpty()) {
                return own.isPresent()
                        ? "node(s) didn't match PersistentVolume's node affinity"
                        : "node(s) didn't find available persistent volumes to bind";
            }
            found.put(key, reached.get());
        }
        return null;
    }

    @Override
    public boolean isResolvable(PodClass pod, NodeInfo node) {
        return false;
    }

    /** Labels of nodes do not change. */
    @Override
    public boolean isWorthRetrying(PodClass pod, ClusterEvent event) {
        return false;
    }
}
