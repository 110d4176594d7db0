package dev.drydock.trial;

import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.record.DeclaredMeasures;
import dev.drydock.record.Measure;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.service.Services;
import java.util.List;
import java.util.stream.Stream;

/** The measures of Drydock's own kinds of parts. */
public final class BuiltInMeasures implements DeclaredMeasures {
    @Override
    public List<Measure> measures() {
        return Stream.of(ClusterRun.measures(), Services.measures(), DeploymentRun.measures())
                .flatMap(List::stream)
                .toList();
    }
}
