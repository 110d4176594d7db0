package dev.drydock.trial;

import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.record.Measure;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ShardsSpec;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.node.Resident;
import dev.drydock.sim.shard.LeaderBalancer;
import dev.drydock.sim.shard.ShardMeter;
import dev.drydock.sim.shard.ShardView;
import java.util.List;
import java.util.Optional;

/** A consensus group with its clients. It may be the registry of services, or the managers of an orchestrator. */
enum GroupKind implements PartKind<ClusterSpec> {
    INSTANCE;

    @Override
    public String key() {
        return "nodes.group";
    }

    @Override
    public List<Measure> measures() {
        return ClusterRun.measures();
    }

    @Override
    public Part create(ClusterSpec spec, Assembly trial) {
        Resident resident = trial.part(DeploymentRun.class)
                .flatMap(deployment -> deployment.orchestrator().resident())
                .orElse(trial.directory());
        ClusterRun<?, ?> run = ClusterRun.of(spec, trial.simulation(), trial.tracing(), resident);
        run.shards()
                .ifPresent(shards -> trial.add(new ShardMeter(
                        shards,
                        trial.simulation(),
                        spec.measure().window(),
                        spec.group().protocol().electsLeader())));
        run.shards()
                .ifPresent(shards -> trial.add(balancer(spec.group().shards().orElseThrow(), shards, trial)));
        return run;
    }

    private static Part balancer(ShardsSpec spec, ShardView shards, Assembly trial) {
        return new LeaderBalancer(trial.simulation(), shards, spec.leaders(), number -> {
            ShardsSpec.Machine machine = spec.machines().get(number);
            return machine.speed() * machine.millicores() / 1_000;
        });
    }

    @Override
    public Optional<String> whyNotLive() {
        return Optional.empty();
    }
}
