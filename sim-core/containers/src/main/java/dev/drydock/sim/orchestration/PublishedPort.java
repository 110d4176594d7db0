package dev.drydock.sim.orchestration;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A port, or a range of ports, under which a Compose file publishes a service.
 *
 * <p>Docker's engine gives each container one free port of the range. Swarm publishes all of them, on every address.
 *
 * @param first the host port, or the first of the range
 * @param last number of the last port of the range
 * @param ingress whether Swarm listens on every node for all tasks; otherwise only on the node of each task (mode:
 *     host)
 */
public record PublishedPort(HostPort first, int last, boolean ingress) {

    /** @throws IllegalArgumentException with a sentence for the user */
    public PublishedPort {
        if (last < first.number() || last > HostPort.MOST) {
            throw new IllegalArgumentException("a range of host ports must end between " + first.number() + " and "
                    + HostPort.MOST + ", not at " + last);
        }
    }

    /** A single port in ingress mode. */
    public static PublishedPort of(HostPort port) {
        return new PublishedPort(port, port.number(), true);
    }

    /** Returns every port of the range. */
    public List<HostPort> all() {
        return IntStream.rangeClosed(first.number(), last).mapToObj(this::port).toList();
    }

    HostPort port(int number) {
        return new HostPort(first.address(), first.protocol(), number);
    }

    /** Returns text such as {@code 8080/tcp} or {@code 8080-8090/tcp}. */
    @Override
    public String toString() {
        String text = first.toString();
        int slash = text.lastIndexOf('/');
        return last == first.number() ? text : text.substring(0, slash) + "-" + last + text.substring(slash);
    }
}
