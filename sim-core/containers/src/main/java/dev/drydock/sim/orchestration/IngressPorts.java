package dev.drydock.sim.orchestration;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Ports published by the services of a Swarm. A port in ingress mode belongs to one service; ports in host mode may be
 * shared, and the scheduler places their tasks on different machines (swarmkit, manager/controlapi/service.go,
 * checkPortConflicts).
 */
public final class IngressPorts {
    private final Claims ingress = new Claims();
    private final Claims host = new Claims();

    /** The service that has each port, by protocol. */
    private static final class Claims {
        private final Map<HostPort.Protocol, BitSet> taken = new EnumMap<>(HostPort.Protocol.class);
        private final Map<HostPort, String> owners = new TreeMap<>();

        private Optional<HostPort> firstOf(PublishedPort wanted) {
            BitSet ports = taken.get(wanted.first().protocol());
            int next = ports == null ? -1 : ports.nextSetBit(wanted.first().number());
            return next < 0 || next > wanted.last()
                    ? Optional.empty()
                    : Optional.of(wanted.port(next).onEveryAddress());
        }

        private void add(String service, PublishedPort port) {
            BitSet ports = taken.computeIfAbsent(port.first().protocol(), key -> new BitSet());
            int next = ports.nextClearBit(port.first().number());
            while (next <= port.last()) {
                ports.set(next);
                owners.put(port.port(next).onEveryAddress(), service);
                next = ports.nextClearBit(next);
            }
        }
    }

    /**
     * A port that another service already has.
     *
     * @param ingress whether that service publishes it in ingress mode
     */
    public record Conflict(HostPort port, String owner, boolean ingress) {

        /** Returns Swarm's message. */
        public String explained() {
            return "port '" + port.number() + "' is already in use by service '" + owner + "' as "
                    + (ingress ? "an ingress port" : "a host-published port");
        }
    }

    /** Assigns the ports to a service, or none of them if one conflicts with those of earlier services. */
    public Optional<Conflict> claim(String service, List<PublishedPort> ports) {
        for (PublishedPort port : ports) {
            Optional<Conflict> conflict =
                    ingress.firstOf(port).map(taken -> new Conflict(taken, ingress.owners.get(taken), true));
            if (conflict.isEmpty() && port.ingress()) {
                conflict = host.firstOf(port).map(taken -> new Conflict(taken, host.owners.get(taken), false));
            }
            if (conflict.isPresent()) {
                return conflict;
            }
        }
        ports.forEach(port -> (port.ingress() ? ingress : host).add(service, port));
        return Optional.empty();
    }
}
