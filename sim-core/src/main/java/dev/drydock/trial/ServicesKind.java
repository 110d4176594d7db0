package dev.drydock.trial;

import dev.drydock.record.Measure;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.call.CalledGroup;
import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.List;
import java.util.Optional;

/** Balanced services with their traffic. */
enum ServicesKind implements PartKind<ServicesSpec> {
    INSTANCE;

    @Override
    public String key() {
        return "services";
    }

    @Override
    public List<Measure> measures() {
        return Services.measures();
    }

    @Override
    public Part create(ServicesSpec spec, Assembly trial) {
        CalledGroup group = spec.callsGroup()
                ? new CalledGroup(
                        trial.part(ClusterRun.class).orElseThrow().entry(),
                        new GroupCallers(spec, trial.spec().cluster().orElseThrow()),
                        trial.spec().cluster().orElseThrow().group().usualKeys())
                : null;
        Services services = new Services(trial.simulation(), spec, trial.directory(), group);
        services.trace(trial.tracing());
        return services;
    }

    @Override
    public Optional<String> whyNotLive() {
        return Optional.empty();
    }
}
