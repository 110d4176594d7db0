package dev.drydock.scenario.run;

import dev.drydock.check.HistoryChecks;
import dev.drydock.check.schedule.Group;
import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.protocol.Protocol;
import dev.drydock.record.RunRecord;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.Services;
import dev.drydock.trial.Trials;
import java.util.List;

/** The modules that simulate and check a trial, apart from the providers of protocols and policies. */
final class SimulatorModules {
    private SimulatorModules() {}

    /** Returns one class of each: of this module, of {@code sim-core}, and of every module in its folder. */
    static List<Class<?>> classes() {
        return List.of(
                Protocol.class,
                RunRecord.class,
                HistoryChecks.class,
                Simulation.class,
                Group.class,
                Services.class,
                DeploymentRun.class,
                Trials.class,
                SimulatorModules.class);
    }
}
