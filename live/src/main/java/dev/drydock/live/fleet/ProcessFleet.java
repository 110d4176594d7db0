package dev.drydock.live.fleet;

import dev.drydock.live.plan.Address;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs the processes of one run. Methods throw {@link FleetException} when the engine refuses or fails. Closing the
 * fleet removes everything that belongs to the run, in any state.
 */
public interface ProcessFleet extends AutoCloseable {

    /** Tests which features work here. */
    Capabilities capabilities();

    /**
     * Creates the network of a run.
     *
     * @param run its name; everything that belongs to the run is labelled with it
     */
    void open(String run);

    /**
     * Returns the address at which a process of the run will listen.
     *
     * @param index of the process, from 0
     */
    Address address(int index, Port port);

    /**
     * Returns the folder of a process that survives its restarts, as the process sees it; it holds the journal. It
     * exists, empty, before the first start.
     *
     * @param index of the process, from 0
     */
    String folder(int index);

    /** Returns the addresses of processes 0 to {@code processes - 1}. */
    default List<ProcessAddress> addresses(int processes) {
        return IntStream.range(0, processes)
                .mapToObj(index -> new ProcessAddress(
                        address(index, Port.CONTROL),
                        address(index, Port.PEER),
                        address(index, Port.CLIENT),
                        address(index, Port.OTHER),
                        address(index, Port.GUEST_CONTROL),
                        address(index, Port.GUEST_CLIENT),
                        folder(index)))
                .toList();
    }

    /** Creates a container without starting it. */
    FleetProcess create(FleetProcessSpec spec);

    @Override
    void close();

    /** The ports of a process. */
    enum Port {
        /** For the run's controller. */
        CONTROL(7_000),
        /** For nodes of the same group. */
        PEER(7_001),
        /** For clients' requests. */
        CLIENT(7_002),
        /** For a real system that needs a further port. */
        OTHER(7_003),
        /** The control port of a process on the same host. */
        GUEST_CONTROL(7_010),
        /** The clients' port of a process on the same host. */
        GUEST_CLIENT(7_012);

        private final int number;

        Port(int number) {
            this.number = number;
        }

        /** The port number where each process has its own address. */
        public int number() {
            return number;
        }
    }
}
