package dev.drydock.sim.orchestration;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Host ports of one machine, as Docker's engine allocates them: of a range, the next free port after the last one
 * allocated (moby, libnetwork/portallocator).
 */
public final class PortAllocator {
    private final NavigableSet<HostPort> taken = new TreeSet<>();
    private final Map<PublishedPort, Integer> lastGiven = new LinkedHashMap<>();

    /** Allocates a free port; empty if other containers have all suitable ones. */
    public Optional<HostPort> take(PublishedPort wanted) {
        int first = wanted.first().number();
        int size = wanted.last() - first + 1;
        int last = lastGiven.getOrDefault(wanted, wanted.last());
        for (int i = 1; i <= size; i++) {
            HostPort port = wanted.port(first + (last - first + i) % size);
            if (isFree(port)) {
                taken.add(port);
                lastGiven.put(wanted, port.number());
                return Optional.of(port);
            }
        }
        return Optional.empty();
    }

    private boolean isFree(HostPort port) {
        HostPort lowest = new HostPort("", HostPort.Protocol.TCP, port.number());
        for (HostPort other : taken.tailSet(lowest, true)) {
            if (other.number() > port.number()) {
                return true;
            }
            if (other.clashesWith(port)) {
                return false;
            }
        }
        return true;
    }

    /** Releases an allocated port. */
    public void release(HostPort port) {
        taken.remove(port);
    }
}
