package dev.drydock.live.node;

import dev.drydock.live.process.Events;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.random.Distribution;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.OptionalLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Goal: with every driver of nodes, effects wait for their writes and for nothing else, and those waiting at a crash
 * are dropped.
 */
@Tag("simulation")
class HoldBackTest {
    private static final DiskSpec SLOW = new DiskSpec(
            Optional.of(Distribution.uniform(0, 100_000)),
            Optional.of(Distribution.uniform(0, 1_000_000)),
            OptionalLong.empty(),
            OptionalLong.empty());

    @Property(tries = 300)
    void simulated(@ForAll long seed, @ForAll boolean slow) {
        DriverContract.check(seed, new SimulatedNode(seed, slow ? SLOW : DiskSpec.INSTANT));
    }

    @Property(tries = 300)
    void live(@ForAll long seed) {
        try (Events events = new Events("n1", new PrintStream(OutputStream.nullOutputStream()))) {
            DriverContract.check(seed, new LiveNode(seed, events));
        }
    }

    @Property(tries = 300)
    void drivenByHand(@ForAll long seed) {
        DriverContract.check(seed, new NodeProcessByHand());
    }
}
