package dev.drydock.cli.maelstrom;

import dev.drydock.record.TraceEvent;
import dev.drydock.sim.workload.Destination;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** Maelstrom's options that print what happens during a test. */
final class LogOptions {
    @Option(names = "--log-stderr", description = "Print the nodes' standard error output, with timestamps.")
    boolean errors;

    @Option(names = "--log-net-send", description = "Print each message as it is sent.")
    private boolean sent;

    @Option(names = "--log-net-recv", description = "Print each message as it arrives.")
    private boolean received;

    /** Returns which events to print; empty for none. */
    Optional<Predicate<TraceEvent>> events() {
        return sent || received ? Optional.of(this::prints) : Optional.empty();
    }

    /** Messages from and to clients have their JSON in one event, at the node, so both options print that. */
    private boolean prints(TraceEvent event) {
        return switch (event.what()) {
            case SEND -> sent || isClient(event.peer());
            case DELIVER -> received || isClient(event.peer());
            // A lost message of a client has no JSON: no node saw it.
            case DROP -> sent && !isClient(event.node()) && !isClient(event.peer());
            case REPLY -> event.detail().startsWith(Destination.CLOSED);
            default -> false;
        };
    }

    private static boolean isClient(String peer) {
        return peer.matches("c\\d+|clients");
    }
}
