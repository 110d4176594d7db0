package dev.drydock.manifest.kube;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.KubeFacts.ServiceAddress;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds Services that select pods before new files are applied, and none afterwards. What those files omit remains. */
public final class EmptiedServices {
    private EmptiedServices() {}

    /**
     * Returns a clause for each. Scaling the selected workloads to zero counts as intended.
     *
     * @param refused workloads of the new files that are not applied
     */
    public static List<String> between(Imported old, Imported now, Collection<String> refused) {
        if (old.facts().services().isEmpty()) {
            return List.of();
        }
        Map<Id, WorkloadSpec> before = workloads(old, List.of());
        Map<Id, WorkloadSpec> after = new HashMap<>(before);
        after.putAll(workloads(now, refused));
        Map<List<String>, ServiceAddress> applied = new HashMap<>();
        now.facts().services().forEach(each -> applied.put(List.of(each.namespace(), each.name()), each));
        List<String> emptied = new ArrayList<>();
        for (ServiceAddress was : old.facts().services()) {
            ServiceAddress is = applied.getOrDefault(List.of(was.namespace(), was.name()), was);
            if (!was.selectsPods() || !is.selectsPods()) {
                continue;
            }
            List<Id> served = selected(was, before).stream()
                    .filter(id -> hasPods(before.get(id)))
                    .toList();
            if (!served.isEmpty()
                    && selected(is, after).stream().noneMatch(id -> hasPods(after.get(id)) || served.contains(id))) {
                emptied.add(Visible.of("the Service " + is.name()
                        + " loses all its pods: after the change, no simulated pod in '" + is.namespace() + "' has "
                        + Selector.ofLabels(is.selector()).described()));
            }
        }
        return emptied;
    }

    private record Id(String namespace, WorkloadSpec.Kind kind, String name) {}

    private static Map<Id, WorkloadSpec> workloads(Imported files, Collection<String> except) {
        Map<Id, WorkloadSpec> all = new HashMap<>();
        for (WorkloadSpec each : files.workloads()) {
            if (!except.contains(each.name())) {
                String name = files.originalNames().getOrDefault(each.name(), each.name());
                all.put(new Id(each.kube().orElseThrow().namespace(), each.kind(), name), each);
            }
        }
        return all;
    }

    private static List<Id> selected(ServiceAddress service, Map<Id, WorkloadSpec> workloads) {
        Selector selector = Selector.ofLabels(service.selector());
        return workloads.keySet().stream()
                .filter(id -> id.namespace().equals(service.namespace())
                        && selector.matches(Workloads.labels(workloads.get(id), selector)))
                .toList();
    }

    private static boolean hasPods(WorkloadSpec workload) {
        return workload.kind() == WorkloadSpec.Kind.GLOBAL || workload.replicas() > 0;
    }
}
