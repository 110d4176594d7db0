package dev.drydock.sim.cluster;

import dev.drydock.record.Measure;
import dev.drydock.record.ModuleMeasures;
import java.util.List;

/** Declares the measures of consensus groups and their clients. */
public final class MeasuresOfGroups implements ModuleMeasures {
    @Override
    public int rank() {
        return 1;
    }

    @Override
    public List<Measure> measures() {
        return ClusterRun.measures();
    }
}
