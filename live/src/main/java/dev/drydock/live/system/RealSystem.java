package dev.drydock.live.system;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.protocol.Role;
import dev.drydock.record.LiveCounters;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What a live run must know to run a program that is not Drydock's. */
public interface RealSystem {
    /** The role of a node in its group. A node that knows no leader is a candidate. */
    record Standing(Role role, long term) {}

    /** Returns its name in sentences. */
    String name();

    /**
     * Finds the files on this machine from which its image is made.
     *
     * @throws FleetException if they are missing; the message has the command that installs them
     */
    Installation installation();

    /**
     * Writes the configuration of a node or agent into its folder, and returns the command that starts it.
     *
     * @param programs the folder with the files of the {@link #installation}
     */
    List<String> command(SystemPart part, Path programs) throws IOException;

    /** Returns true if a program that was started accepts clients, whether or not its group has a leader. */
    default boolean isReady(SystemPart part) {
        try (Socket socket = new Socket()) {
            socket.connect(part.at().client().socketAddress(), 1_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks the node with this address for clients for its version, such as {@code 3.4.23}; empty if it has none. */
    default String version(Address node) throws IOException {
        return "";
    }

    /**
     * Asks the node with this address for clients what it has counted since it started. {@link LiveCounters} has the names
     * from which costs are fitted; others are only stored.
     */
    default Map<String, Long> counters(Address node) throws IOException {
        return Map.of();
    }

    /**
     * Asks the node with this address for clients whether it leads.
     *
     * @throws IOException if it does not answer
     */
    Standing standing(Address node) throws IOException;
}
