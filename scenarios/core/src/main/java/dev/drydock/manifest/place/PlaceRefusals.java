package dev.drydock.manifest.place;

import dev.drydock.manifest.QuotaUse;
import dev.drydock.manifest.VolumeUse;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Notes on pods that do not run under Kubernetes although a machine may have room for them. */
final class PlaceRefusals {
    private PlaceRefusals() {}

    static List<String> notes(List<PlaceResult> results) {
        Set<String> notes = new LinkedHashSet<>();
        for (PlaceResult result :
                results.stream().filter(PlaceResult::isByKubernetes).toList()) {
            List<WorkloadSpec> workloads = result.deployment().workloads();
            Map<String, Integer> placed = new HashMap<>();
            Set<String> pending = new HashSet<>();
            for (PlacedReplica replica : result.layout().replicas()) {
                if (replica.isPending()) {
                    pending.add(replica.demand().group());
                } else {
                    placed.merge(replica.demand().group(), 1, Integer::sum);
                }
            }
            QuotaUse quotas = new QuotaUse();
            workloads.forEach(workload -> quotas.add(workload, placed.getOrDefault(workload.name(), 0)));
            VolumeUse volumes = new VolumeUse(workloads);
            for (WorkloadSpec workload : workloads) {
                workload.kube()
                        .filter(terms -> pending.contains(workload.name()))
                        .flatMap(terms -> terms.rejection()
                                .or(() -> quotas.refusal(workload, 1))
                                .map(why -> "The API server refuses its pods: " + why)
                                .or(() -> shared(workload, terms, volumes)))
                        .ifPresent(why -> notes.add(Visible.of("Pending: " + workload.name() + ". " + why + ".")));
            }
        }
        return List.copyOf(notes);
    }

    private static Optional<String> shared(WorkloadSpec workload, KubeTerms terms, VolumeUse volumes) {
        return terms.claims().stream()
                .filter(Claim::attaches)
                .filter(claim -> VolumeUse.hasSeveralPods(workload)
                        || volumes.others(workload, claim).findAny().isPresent())
                .findFirst()
                .map(claim -> (claim.onePod() ? "Only one pod" : "Only pods on one machine") + " can use "
                        + claim.described());
    }
}
