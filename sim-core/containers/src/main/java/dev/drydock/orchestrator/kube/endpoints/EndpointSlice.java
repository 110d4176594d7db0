package dev.drydock.orchestrator.kube.endpoints;

import dev.drydock.sim.container.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The endpoints of one workload, by the numbers of their pods. kube-proxy uses those that serve and are not terminating
 * or, if there are none, terminating ones that still serve (kubernetes/kubernetes, pkg/proxy/topology.go,
 * CategorizeEndpoints).
 */
final class EndpointSlice {
    private final SortedMap<Long, Container> ready = new TreeMap<>();
    private final SortedMap<Long, Container> terminating = new TreeMap<>();
    /** The usable endpoints at the last call of {@link #changes}. */
    private final SortedMap<Long, Container> usable = new TreeMap<>();

    private final SortedSet<Long> touched = new TreeSet<>();
    private boolean usedTerminating;

    /**
     * A pod that has become usable or unusable, or has another container.
     *
     * @param container answers for the pod; null if the pod is not usable
     */
    record Change(long pod, Container container) {
        void applyTo(SortedMap<Long, Container> endpoints) {
            set(endpoints, pod, container);
        }
    }

    /**
     * Sets the conditions of a pod.
     *
     * @param serving the container that answers for it; null if it is not ready, or gone
     */
    void put(long pod, Container serving, boolean isTerminating) {
        set(ready, pod, isTerminating ? null : serving);
        set(terminating, pod, isTerminating ? serving : null);
        touched.add(pod);
    }

    private static void set(SortedMap<Long, Container> endpoints, long pod, Container container) {
        if (container == null) {
            endpoints.remove(pod);
        } else {
            endpoints.put(pod, container);
        }
    }

    /** Returns how the usable endpoints differ from those at the last call. */
    List<Change> changes() {
        if (usedTerminating != ready.isEmpty()) {
            usedTerminating = ready.isEmpty();
            touched.addAll(terminating.keySet());
        }
        SortedMap<Long, Container> now = usedTerminating ? terminating : ready;
        List<Change> changes = new ArrayList<>();
        for (long pod : touched) {
            if (!Objects.equals(now.get(pod), usable.get(pod))) {
                changes.add(new Change(pod, now.get(pod)));
            }
        }
        touched.clear();
        changes.forEach(change -> change.applyTo(usable));
        return changes;
    }
}
