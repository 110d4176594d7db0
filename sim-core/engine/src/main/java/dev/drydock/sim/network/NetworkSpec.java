package dev.drydock.sim.network;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A network. A reordered message is delayed by up to {@link #REORDER_FACTOR} further latencies, so that later ones overtake
 * it. Jitter is not added to latencies of {@code links}.
 */
@About("the network")
public record NetworkSpec(
        Topology topology,

        @About("Links with other properties than the rest.") List<LinkSpec> links,

        @About(
                value = "Added to the topology's latency, drawn for every message. Default: none.",
                example = "{ lognormal: { median: 100us, p99: 2ms } }")
        Optional<Distribution> jitter,

        @About(
                value =
                        "Outgoing bandwidth of each node's network interface, shared equally by the links that have something to send. Default: unlimited.",
                key = "bandwidth",
                example = "1Gb/s",
                unit = Unit.BITS_PER_SECOND)
        @Range(min = 1)
        OptionalLong bitsPerSecond,

        @About(value = "Share of messages lost.", unit = Unit.SHARE)
        double loss,

        @About(value = "Share of messages delivered twice.", unit = Unit.SHARE)
        double duplicate,

        @About(value = "Share of messages delayed so that later ones overtake them.", unit = Unit.SHARE)
        double reorder,

        @About("Whether the other messages of a link arrive in order; a lost one stays lost.")
        boolean ordered,

        @About(
                "Whether links are connections, as over TCP: messages arrive once and in order, and a lost one is sent again"
                        + " while those behind it wait. nodes.like turns it on, unless you write ordered: false.")
        boolean connections) {

    /** The longest delay of a reordered message, in further latencies. */
    public static final int REORDER_FACTOR = 3;

    /** A local network that loses nothing. */
    public static final NetworkSpec DEFAULT = of(NamedTopology.of("lan"));

    public NetworkSpec {
        links = List.copyOf(links);
        Bounds.check(
                NetworkSpec.class,
                topology,
                links,
                jitter,
                bitsPerSecond,
                loss,
                duplicate,
                reorder,
                ordered,
                connections);
    }

    /** Creates a network without connections. */
    public NetworkSpec(
            Topology topology,
            List<LinkSpec> links,
            Optional<Distribution> jitter,
            OptionalLong bitsPerSecond,
            double loss,
            double duplicate,
            double reorder,
            boolean ordered) {
        this(topology, links, jitter, bitsPerSecond, loss, duplicate, reorder, ordered, false);
    }

    /** Returns a network without jitter, bandwidth limits or losses, in which messages may overtake each other. */
    public static NetworkSpec of(Topology topology) {
        return new NetworkSpec(topology, List.of(), Optional.empty(), OptionalLong.empty(), 0, 0, 0, false);
    }
}
