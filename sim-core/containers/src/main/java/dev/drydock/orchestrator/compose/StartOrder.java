package dev.drydock.orchestrator.compose;

import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that services can be started in dependency order. */
final class StartOrder {
    private final TreeMap<String, WorkloadSpec> byName = new TreeMap<>();
    private final TreeSet<String> done = new TreeSet<>();
    private final List<String> path = new ArrayList<>();

    private StartOrder(List<WorkloadSpec> workloads) {
        workloads.forEach(workload -> byName.put(workload.name(), workload));
    }

    /**
     * Rejects circular and unknown dependencies.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    static void check(List<WorkloadSpec> workloads) {
        StartOrder order = new StartOrder(workloads);
        workloads.forEach(order::visit);
    }

    private void visit(WorkloadSpec workload) {
        String name = workload.name();
        if (done.contains(name)) {
            return;
        }
        int before = path.indexOf(name);
        path.add(name);
        if (before >= 0) {
            throw new IllegalArgumentException("services must not depend on each other in a circle: "
                    + String.join(" -> ", path.subList(before, path.size())));
        }
        for (Dependency dependency : workload.dependsOn()) {
            WorkloadSpec on = byName.get(dependency.on());
            if (on != null) {
                visit(on);
            } else if (dependency.required()) {
                throw new IllegalArgumentException(
                        "service '" + name + "' depends on '" + dependency.on() + "', which does not exist");
            }
        }
        path.removeLast();
        done.add(name);
    }
}
