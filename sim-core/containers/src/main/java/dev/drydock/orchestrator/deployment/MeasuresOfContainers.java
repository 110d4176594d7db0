package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import dev.drydock.record.ModuleMeasures;
import java.util.List;

/** Declares the measures of containers and their orchestrators. */
public final class MeasuresOfContainers implements ModuleMeasures {
    @Override
    public int rank() {
        return 3;
    }

    @Override
    public List<Measure> measures() {
        return DeploymentRun.measures();
    }
}
