package dev.drydock.sim.service;

import dev.drydock.record.Measure;
import dev.drydock.record.ModuleMeasures;
import java.util.List;

/** Declares the measures of services, registries and queues. */
public final class MeasuresOfServices implements ModuleMeasures {
    @Override
    public int rank() {
        return 2;
    }

    @Override
    public List<Measure> measures() {
        return Services.measures();
    }
}
