package dev.drydock.trial;

import dev.drydock.record.Measure;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.service.Services;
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
        Services services = new Services(trial.simulation(), spec, trial.directory());
        services.trace(trial.tracing());
        return services;
    }

    @Override
    public Optional<String> whyNotLive() {
        return Optional.empty();
    }
}
