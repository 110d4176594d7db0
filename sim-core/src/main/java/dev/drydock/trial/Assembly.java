package dev.drydock.trial;

import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.RegisteredService;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A trial whose parts are being created: what they share, and those that exist so far. */
public final class Assembly {
    private final TrialSpec spec;
    private final Simulation simulation;
    private final Tracing tracing;
    private final Directory directory;
    private final List<Part> parts = new ArrayList<>();

    private Assembly(TrialSpec spec, Simulation simulation, Tracing tracing) {
        this.spec = spec;
        this.simulation = simulation;
        this.tracing = tracing;
        int machines =
                spec.deployment().map(each -> each.machines().machines().size()).orElse(0);
        List<RegisteredService> registered =
                spec.services().map(each -> each.registered(machines)).orElse(List.of());
        this.directory = registered.isEmpty()
                ? null
                : registered
                        .getFirst()
                        .discovery()
                        .directory(
                                simulation,
                                registered,
                                spec.cluster().orElseThrow().group().count());
    }

    /** Creates and connects all parts. The order of their creation and of their start is part of the trace. */
    static TrialRun of(TrialSpec spec, Simulation simulation, Tracing tracing) {
        Assembly trial = new Assembly(spec, simulation, tracing);
        spec.parts().forEach(part -> trial.parts.add(part.create(trial)));
        List<Part> further = List.copyOf(
                trial.parts.subList(trial.parts.size() - spec.further().size(), trial.parts.size()));
        DeploymentKind.connect(spec, trial);
        trial.parts.sort(Comparator.comparing(part -> !(part instanceof ClusterRun)));
        return new TrialRun(simulation, tracing, spec.measure(), trial.parts, (part, measures) -> {
            int at = further.indexOf(part);
            if (at < 0) {
                part.measure(measures);
            } else {
                DeclaredValues.add(spec.further().get(at).kind(), part, measures);
            }
        });
    }

    /** Returns the simulation, which is at time 0. */
    public Simulation simulation() {
        return simulation;
    }

    /** Returns what is measured, and for how long. */
    public MeasureSpec measure() {
        return spec.measure();
    }

    /** Returns the part of a class, such as that of another provider, if it has been created. The classes of Drydock's own
     * parts, such as {@code sim.service.Services}, can be asked for too, but may change in any version. */
    public <P> Optional<P> part(Class<P> type) {
        return parts.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    TrialSpec spec() {
        return spec;
    }

    /** Adds a part that belongs to the one that is being created. */
    void add(Part part) {
        parts.add(part);
    }

    Tracing tracing() {
        return tracing;
    }

    /** Returns the registry in which services are listed; null if none uses one. */
    Directory directory() {
        return directory;
    }
}
