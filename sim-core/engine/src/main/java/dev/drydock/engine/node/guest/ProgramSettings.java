package dev.drydock.engine.node.guest;

import dev.drydock.record.NodeNaming;

/** Marks the options of guests that are programs for Maelstrom. A trial starts them and talks to them as Maelstrom does. */
public interface ProgramSettings {
    /** A program boots at a random time within this span, or at its first input, so that the timers of nodes are out of phase. */
    long BOOT_SPREAD_NANOS = 100_000_000;

    /** Returns the names of the nodes in a group of this size. */
    NodeNaming naming(int count);
}
