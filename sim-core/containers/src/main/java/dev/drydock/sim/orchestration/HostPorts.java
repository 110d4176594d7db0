package dev.drydock.sim.orchestration;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Host ports that each replica of a workload uses, sorted, without duplicates. */
public record HostPorts(List<HostPort> all) {
    public static final HostPorts NONE = new HostPorts(List.of());

    public HostPorts {
        all = all.stream().sorted().distinct().toList();
    }

    /** TCP ports on every address. */
    public static HostPorts tcp(List<Integer> numbers) {
        return new HostPorts(numbers.stream().map(HostPort::tcp).toList());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the port numbers without duplicates. */
    public List<Integer> numbers() {
        return all.stream().map(HostPort::number).distinct().toList();
    }

    /** Returns the same ports on every address of the machine. */
    public HostPorts onEveryAddress() {
        return isEmpty()
                ? this
                : new HostPorts(all.stream().map(HostPort::onEveryAddress).toList());
    }

    /** Returns the first of these ports that clashes with those of another replica on the same machine. */
    public Optional<HostPort> clashWith(HostPorts others) {
        return all.stream()
                .filter(port -> others.all.stream().anyMatch(port::clashesWith))
                .findFirst();
    }

    /** Returns text such as {@code 53/tcp, 53/udp}. */
    @Override
    public String toString() {
        return all.stream().map(HostPort::toString).collect(Collectors.joining(", "));
    }
}
