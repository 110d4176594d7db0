package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.placement.Selectors;
import dev.drydock.orchestrator.swarm.scheduling.Constraint;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The settings that keep the replicas of a workload apart, under either orchestrator. */
final class ReplicaSpread {
    private ReplicaSpread() {}

    /** Ports of the machine that each replica occupies. */
    static HostPorts hostPorts(WorkloadSpec workload) {
        return workload.kube()
                .map(KubeTerms::ports)
                .orElseGet(() -> workload.swarm().map(SwarmTerms::ports).orElse(HostPorts.NONE));
    }

    /** Labels over whose values a workload is spread or separated, whether required or preferred. */
    static List<String> spreadKeys(WorkloadSpec workload) {
        List<String> keys = new ArrayList<>();
        workload.kube().ifPresent(terms -> {
            terms.spreads().forEach(each -> keys.add(each.topologyKey()));
            terms.affinity().requiredApart().stream()
                    .filter(each -> Selectors.selectsItself(each, workload))
                    .forEach(each -> keys.add(each.topologyKey()));
            terms.affinity().preferredApart().stream()
                    .filter(each -> Selectors.selectsItself(each, workload))
                    .forEach(each -> keys.add(each.topologyKey()));
        });
        if (workload.kube().isEmpty()) {
            workload.swarm().ifPresent(terms -> keys.addAll(terms.spreadOver()));
        }
        return keys;
    }

    /** The placement constraints of a Compose file's service. */
    static Stream<Constraint> constraints(WorkloadSpec workload) {
        return workload.swarm().stream()
                .filter(any -> workload.kube().isEmpty())
                .flatMap(terms -> terms.constraints().stream())
                .map(Constraint::translated);
    }
}
