package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.container.Container;
import java.util.List;

/**
 * The difference between two lists of routed replicas: what lies between their common beginning and their common end. A
 * replica may be both removed and added.
 */
record RouteChange(List<Container> removed, List<Container> added) {
    @SuppressWarnings("ReferenceEquality") // a container is one object
    static RouteChange between(List<Container> before, List<Container> now) {
        int old = before.size();
        int fresh = now.size();
        int shorter = Math.min(old, fresh);
        int start = 0;
        while (start < shorter && before.get(start) == now.get(start)) {
            start++;
        }
        int end = 0;
        while (start + end < shorter && before.get(old - 1 - end) == now.get(fresh - 1 - end)) {
            end++;
        }
        return new RouteChange(before.subList(start, old - end), now.subList(start, fresh - end));
    }
}
