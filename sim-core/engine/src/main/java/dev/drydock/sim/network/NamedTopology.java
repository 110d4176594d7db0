package dev.drydock.sim.network;

import dev.drydock.sim.random.Distribution;
import java.util.List;

/** The topologies that scenario files can use by name. */
public final class NamedTopology {
    private static final List<String> NAMES = List.of("ibm-cloud-2024", "lan");

    private NamedTopology() {}

    /** Returns all names. */
    public static List<String> names() {
        return NAMES;
    }

    /** Returns where the latencies of the topology with this name come from; empty if there is no such topology. */
    public static String source(String name) {
        return switch (name) {
            case "ibm-cloud-2024" ->
                "IBM Cloud's VPC documentation, \"Network latency\": mean round trips from 27 July to 25 August 2024,"
                        + " averaged over both directions";
            case "lan" -> "Not measured: a round trip of 0.1 ms; IBM publishes 0.09 ms inside a zone";
            default -> "";
        };
    }

    /**
     * Returns the topology with this name.
     *
     * @throws IllegalArgumentException if there is none; the message lists the names
     */
    public static Topology of(String name) {
        return switch (name) {
            case "ibm-cloud-2024" -> IbmCloud2024.topology();
            // 0.1 ms round trip: between the 0.09 ms inside a zone that IBM publishes and a common rule of thumb.
            case "lan" -> new Topology.Anywhere(Distribution.constant(50_000));
            default ->
                throw new IllegalArgumentException(
                        "there is no topology " + name + "; there are " + String.join(", ", NAMES));
        };
    }
}
