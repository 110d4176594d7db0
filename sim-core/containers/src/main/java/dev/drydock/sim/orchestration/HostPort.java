package dev.drydock.sim.orchestration;

import java.util.Comparator;
import java.util.Locale;

/**
 * A port of a machine, which only one container at a time can use.
 *
 * @param address of the machine on which the container listens; empty for every address
 * @param number 1 to 65535
 */
public record HostPort(String address, Protocol protocol, int number) implements Comparable<HostPort> {
    static final int MOST = 65_535;

    private static final String EVERY_IPV4 = "0.0.0.0";
    private static final String EVERY_IPV6 = "::";
    private static final Comparator<HostPort> ORDER = Comparator.comparingInt(HostPort::number)
            .thenComparing(HostPort::protocol)
            .thenComparing(HostPort::address);

    /** Transport protocols; each has its own ports. */
    public enum Protocol {
        TCP,
        UDP,
        SCTP
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    public HostPort {
        if (number < 1 || number > MOST) {
            throw new IllegalArgumentException("a host port must be 1 to " + MOST + ", not " + number);
        }
    }

    /** A TCP port on every address. */
    public static HostPort tcp(int number) {
        return new HostPort("", Protocol.TCP, number);
    }

    /** Returns the same port on every address of the machine. */
    public HostPort onEveryAddress() {
        return address.isEmpty() ? this : new HostPort("", protocol, number);
    }

    /** True if two containers of one machine cannot use both. */
    public boolean clashesWith(HostPort other) {
        return number == other.number
                && protocol == other.protocol
                && (covers(address, other.address) || covers(other.address, address));
    }

    private static boolean covers(String address, String other) {
        return switch (address) {
            case "" -> true;
            case EVERY_IPV4 -> other.indexOf(':') < 0;
            case EVERY_IPV6 -> other.indexOf(':') >= 0;
            default -> address.equals(other);
        };
    }

    @Override
    public int compareTo(HostPort other) {
        return ORDER.compare(this, other);
    }

    /** Returns text such as {@code 53/udp}, {@code 127.0.0.1:80/tcp} or {@code [::1]:80/tcp}. */
    @Override
    public String toString() {
        String port = number + "/" + protocol.name().toLowerCase(Locale.ROOT);
        if (address.isEmpty()) {
            return port;
        }
        return (address.indexOf(':') < 0 ? address : "[" + address + "]") + ":" + port;
    }
}
