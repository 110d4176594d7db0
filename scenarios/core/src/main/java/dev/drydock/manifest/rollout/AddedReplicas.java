package dev.drydock.manifest.rollout;

import dev.drydock.manifest.change.Consequence;
import dev.drydock.manifest.change.DeployEffect;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the replicas that changed files add outside of updates, and has them simulated.
 *
 * @param old deploys the files before the change
 * @param now deploys those after it
 */
record AddedReplicas(RolloutOptions options, RolloutScenario old, RolloutScenario now, List<Consequence> consequences) {

    /** @param warn gets sentences on what the result does not cover */
    Growth judge(Consumer<String> warn) {
        Map<String, Integer> from = growing();
        if (from.isEmpty() && options.machines().isEmpty()) {
            return Growth.NONE;
        }
        DeploymentSpec next;
        try {
            ScenarioRun run = options.load(now.unchanged());
            next = run.loaded()
                    .variants()
                    .getFirst()
                    .scenario()
                    .trial(run.protocols())
                    .deployment()
                    .orElseThrow();
        } catch (Mistakes e) {
            // Options may be meant for the updates, whose own scenario checks them.
            if (with(DeployEffect.REPLACED).findAny().isEmpty()
                    && e.all().stream().anyMatch(each -> !each.source().equals(options.change()))) {
                throw e;
            }
            if (!from.isEmpty()) {
                warn.accept("Whether the new replicas can start was not checked: "
                        + e.all().getFirst().source() + ": "
                        + e.all().getFirst().message() + ".");
            }
            return Growth.NONE;
        }
        if (from.isEmpty()) {
            return Growth.NONE;
        }
        Growth growth = Growth.of(next.orchestrator(), machines(next), workloads(next), from, options.seed());
        if (!growth.crowded().isEmpty()) {
            warn.accept("Not all replicas of " + WorkloadNames.of(growth.crowded())
                    + " fit, so the new ones may have less room than simulated.");
        }
        if (with(DeployEffect.REPLACED).findAny().isPresent()
                && with(DeployEffect.CREATED).findAny().isPresent()) {
            warn.accept("The updates are simulated without the new workloads, which may take room that they need.");
        }
        return growth;
    }

    private Stream<String> with(DeployEffect... effects) {
        return consequences.stream()
                .filter(each -> List.of(effects).contains(each.effect()))
                .map(Consequence::workload);
    }

    /** Returns how many replicas are in place, for each workload that needs more. */
    private Map<String, Integer> growing() {
        Map<String, WorkloadSpec> running = old.imported().byName();
        Map<String, WorkloadSpec> wanted = now.imported().byName();
        Map<String, Integer> from = new HashMap<>();
        with(DeployEffect.CREATED, DeployEffect.MOVED).forEach(each -> from.put(each, 0));
        with(DeployEffect.SCALED)
                .filter(each -> wanted.get(each).replicas() > running.get(each).replicas())
                .forEach(each -> from.put(each, running.get(each).replicas()));
        return from;
    }

    private List<WorkloadSpec> workloads(DeploymentSpec next) {
        Map<String, WorkloadSpec> all = old.imported().byName();
        List<String> refused = with(DeployEffect.REFUSED).toList();
        next.workloads().stream()
                .filter(each -> !refused.contains(each.name()))
                .forEach(each -> all.put(each.name(), each));
        return List.copyOf(all.values());
    }

    /** Nodes remain if the new files do not repeat them. */
    private List<MachineSpec> machines(DeploymentSpec next) {
        boolean assumed =
                options.machines().isEmpty() && now.imported().machines().isEmpty();
        return assumed && !old.imported().machines().isEmpty()
                ? old.imported().machines()
                : next.machines().machines();
    }
}
