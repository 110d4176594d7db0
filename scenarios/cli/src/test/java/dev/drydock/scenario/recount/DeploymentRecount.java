package dev.drydock.scenario.recount;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.Quota;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counts the measures of machines and replicas. */
final class DeploymentRecount implements Recount {

    @Override
    public List<String> measures() {
        return List.of(
                "upgrade(.held)?",
                "machines.cpu.(mean|max)",
                "deployed",
                "serving.(min|mean)",
                "degraded(.longest)?",
                "replicas",
                "probes.(failed|unready|restarts)",
                "rollout",
                "rollouts.failed",
                "controller.(rateLimited|backOff)",
                "cpu(.wait)?",
                "throttled(.time)?");
    }

    @Override
    public int scenarios() {
        return 80;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        DeploymentSpec given = spec.deployment().orElseThrow();
        OrchestratorTap tap = new OrchestratorTap(given.orchestrator());
        List<WorkloadSpec> workloads = given.workloads().stream()
                .map(each -> tap.name().equals("kubernetes") ? asInManifests(each, seed) : each)
                .toList();
        DeploymentSpec deployment = new DeploymentSpec(
                given.machines(), tap, workloads, given.changes(), given.upgrades(), given.measure());
        TrialRun run = Trials.of(
                new TrialSpec(spec.cluster(), spec.services(), Optional.of(deployment), spec.further()), seed, null);

        List<ReplicaStates> states = workloads.stream()
                .map(each -> new ReplicaStates(tap, each.name(), counted))
                .toList();
        CoreStates cores = new CoreStates(tap, deployment, counted);
        DeploymentEvents events = new DeploymentEvents(tap, deployment, counted);
        ((Docker) tap.world.engine()).observeProcesses(cores);
        ((Docker) tap.world.engine()).observeProcesses(events);
        Runnable look = () -> {
            if (run.now() <= counted.end) {
                states.forEach(ReplicaStates::look);
                cores.look();
            }
        };
        tap.started = look;
        // A fault at time 0 needs no event.
        tap.world.machines().observe(new MachineObserver() {
            @Override
            public void crashed(int machine) {
                look.run();
            }

            @Override
            public void cut(int machine, boolean off) {
                look.run();
            }
        });
        while (run.step()) {
            look.run();
        }
        Predicate<String> runsService =
                name -> name.equals("web") && spec.services().isPresent();
        states.forEach(ReplicaStates::count);
        cores.count(runsService);
        events.count(runsService);
        return run.outcome(seed, 1).record();
    }

    /** Adds what a scenario has no keys for: now and then a quota, or a second container. */
    private static WorkloadSpec asInManifests(WorkloadSpec workload, long seed) {
        if (seed % 2 == 0) {
            Quota quota =
                    new Quota(workload.name(), true, new TreeMap<>(Map.of("pods", workload.replicas() + seed / 2 % 2)));
            return workload.under(KubeTermsBuilder.builder(Derivation.terms(workload))
                    .quotas(List.of(quota))
                    .build());
        }
        ContainerSpec main = workload.containers().getFirst();
        return seed % 3 == 0
                ? workload.revised(List.of(
                        main,
                        ContainerSpec.of("sidecar").behaving(main.behaviour()).limited(main.limits())))
                : workload;
    }
}
