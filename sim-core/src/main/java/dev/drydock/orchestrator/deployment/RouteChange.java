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
        Object[] old = before.toArray();
        Object[] fresh = now.toArray();
        int shorter = Math.min(old.length, fresh.length);
        int start = 0;
        while (start < shorter && old[start] == fresh[start]) {
            start++;
        }
        int end = 0;
        while (start + end < shorter && old[old.length - 1 - end] == fresh[fresh.length - 1 - end]) {
            end++;
        }
        return new RouteChange(before.subList(start, old.length - end), now.subList(start, fresh.length - end));
    }
}
