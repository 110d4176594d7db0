package dev.drydock.sim.cluster;

import dev.drydock.engine.node.guest.GuestState;
import dev.drydock.engine.node.guest.ProgramSettings;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.node.SimNode;

/** Starts programs in the prelude: all answer {@code init}, then all answer {@code topology}, and only then the load begins. */
final class ProgramSetUp {
    private static final long POLL_NANOS = 10_000_000;

    /** A prelude lasts whole seconds. Nodes boot late in the first, so that quick ones get no idle time before the load. */
    private static final long BOOT_NANOS = 1_000_000_000 - ProgramSettings.BOOT_SPREAD_NANOS - 3 * POLL_NANOS;

    /** A program fails after 10 s for each request, so this only ends the wait for a node whose processor is too slow. */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Cluster<?, ?> group;
    private final Simulation prelude;
    private boolean over;

    ProgramSetUp(Cluster<?, ?> group, Simulation prelude) {
        this.group = group;
        this.prelude = prelude;
    }

    void start() {
        if (group.topology != null) {
            group.topology.hold();
        }
        prelude.timer(this::boot).arm(BOOT_NANOS);
    }

    private void boot() {
        group.start();
        poll();
    }

    private void poll() {
        over = !awaitsNodes() && (group.topology == null || !group.topology.release());
        if (!over) {
            prelude.timer(this::poll).arm(POLL_NANOS);
        }
    }

    /** Returns true while the load must wait. Nodes in containers may boot after the others are set up. */
    boolean goesOn() {
        return !over || awaitsNodes();
    }

    private boolean awaitsNodes() {
        return prelude.now() < PATIENCE_NANOS && group.nodes.stream().anyMatch(ProgramSetUp::isUnready);
    }

    private static boolean isUnready(SimNode<?, ?> node) {
        return node.isStarting()
                || (node.isRunning()
                        && node.moment().state().orElseThrow() instanceof GuestState guest
                        && !guest.isReady());
    }
}
