package dev.drydock.sim.measure;

import dev.drydock.sim.Simulation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the prelude of a simulation, once all other parts have been started, until they are at work. */
public final class Prelude implements Part {
    /**
     * A prelude lasts whole seconds. If it ended at an event, such as an election, heartbeats and probes would have the
     * same phase in every trial, and so would a fault among them.
     */
    private static final long LOOK_NANOS = 1_000_000_000;

    private final Simulation simulation;
    private final List<Part> parts;

    private Prelude(Simulation simulation, List<Part> parts) {
        this.simulation = simulation;
        this.parts = List.copyOf(parts);
    }

    /** Returns the parts, followed by the prelude if the simulation has one. */
    public static List<Part> after(List<Part> parts, Simulation simulation) {
        return simulation.inPrelude()
                ? Stream.concat(parts.stream(), Stream.of(new Prelude(simulation, parts)))
                        .toList()
                : parts;
    }

    @Override
    public void start() {
        boolean starting = true;
        while (starting) {
            simulation.prelude().runFor(LOOK_NANOS);
            starting = false;
            for (Part part : parts) {
                starting |= part.isStarting();
            }
        }
        simulation.endPrelude();
        simulation.counts().reset();
        parts.forEach(Part::markRunning);
    }

    @Override
    public void markEnd() {}

    @Override
    public void measure(Map<String, Double> measures) {}
}
