package dev.drydock.trial;

import dev.drydock.orchestrator.deployment.ShardMachines;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.machine.MachineFaults;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.measure.Part;
import java.util.List;
import java.util.Map;

/** The faults of machines that hold only shards. If they hold containers too, the deployment runs their faults. */
public enum MachineFaultsKind implements PartKind<MachinesSpec> {
    INSTANCE;

    @Override
    public String key() {
        return "machines.faults";
    }

    @Override
    public List<Measure> measures() {
        return List.of();
    }

    @Override
    public Part create(MachinesSpec spec, Assembly trial) {
        Machines machines = new Machines(spec.machines());
        MachineFaults faults = new MachineFaults(
                trial.simulation(), machines, spec.faults(), trial.measure().durationNanos());
        ClusterRun<?, ?> group = trial.part(ClusterRun.class).orElseThrow();
        machines.observe(new ShardMachines(group.shareMachines(machine -> 0, () -> faults.passing() > 0)));
        return new Faults(trial.simulation(), faults);
    }

    private record Faults(Simulation simulation, MachineFaults faults) implements Part {
        @Override
        public void start() {
            if (!simulation.inPrelude()) {
                faults.start();
            }
        }

        @Override
        public List<String> markRunning() {
            faults.start();
            return List.of();
        }

        @Override
        public void markEnd() {}

        @Override
        public void measure(Map<String, Double> measures) {}

        @Override
        public List<Miss> misses() {
            return faults.tooLate();
        }

        @Override
        public List<FaultBand> bands() {
            return faults.bands();
        }
    }
}
