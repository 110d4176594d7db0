package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the workloads of a deployment need to be ready, in all their revisions together, and whether they can get it. */
public final class NeedGraph {
    private final Map<String, List<String>> needs = new LinkedHashMap<>();
    private final List<Binding> bindings;
    private final List<String> services;
    private final List<String> queues;
    private final boolean groupInContainers;

    /** Creates the graph of a trial with these parts. */
    public NeedGraph(DeploymentSpec deployment, Optional<ServicesSpec> services, Optional<GroupSpec> group) {
        for (WorkloadSpec workload : deployment.workloads()) {
            needs.put(
                    workload.name(),
                    deployment.revisions(workload).stream()
                            .flatMap(List::stream)
                            .flatMap(container -> container.behaviour().needs().stream())
                            .distinct()
                            .toList());
        }
        this.bindings = services.map(ContainerBindings::bindings).orElse(List.of());
        this.services = services.map(ServicesSpec::services).orElse(List.of()).stream()
                .map(ServiceSpec::name)
                .toList();
        this.queues = services.map(ServicesSpec::services).orElse(List.of()).stream()
                .filter(service -> service.queue().isPresent())
                .map(ServiceSpec::name)
                .toList();
        this.groupInContainers = group.flatMap(GroupSpec::containers).isPresent();
    }

    /** Returns everything that a workload can name as a need. */
    private List<String> names() {
        return Stream.of(
                        Stream.of(Behaviour.QUORUM),
                        needs.keySet().stream(),
                        bindings.stream().map(Binding::service),
                        queues.stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** Returns the first error in the needs of any workload, as a message for the user. */
    public Optional<String> error() {
        Hint hint = (unknown, known) -> "; the names are " + String.join(", ", known);
        return needs.keySet().stream()
                .flatMap(workload -> needs.get(workload).stream().flatMap(need -> error(workload, need, hint).stream()))
                .findFirst();
    }

    /** Continues the message about an unknown name with the names that may be meant. */
    public interface Hint {
        String of(String unknown, List<String> known);
    }

    /** Returns why a workload cannot have a need, as a message for the user. */
    public Optional<String> error(String workload, String need, Hint hint) {
        if (need.equals(Behaviour.QUORUM)) {
            return groupInContainers
                    ? Optional.empty()
                    : Optional.of(workload + " can only wait for a quorum of a group that runs in containers, and"
                            + " there is none: add nodes.group with containers: " + workload);
        }
        if (isQueue(need)) {
            return Optional.empty();
        }
        Optional<String> other = workloadOf(need);
        if (other.isEmpty()) {
            return Optional.of(
                    services.contains(need)
                            ? workload + " can only wait for a service that runs in containers, and " + need
                                    + " has servers of its own: set services." + need + ".servers.containers"
                            : workload + " must wait for a quorum, a workload or a service, not for '" + need + "'"
                                    + hint.of(need, names()));
        }
        List<String> path = new ArrayList<>(List.of(workload));
        return leadsBack(other.get(), path, new TreeSet<>())
                ? Optional.of("workloads must not wait for each other in a cycle, in which none would become ready: "
                        + String.join(" needs ", path) + "; remove one of these needs")
                : Optional.empty();
    }

    /** Extends a path by a workload and on to the start of the path, if there is such a way. */
    private boolean leadsBack(String next, List<String> path, Set<String> seen) {
        path.add(next);
        if (next.equals(path.getFirst())) {
            return true;
        }
        for (String need : seen.add(next) ? needs.get(next) : List.<String>of()) {
            Optional<String> other = workloadOf(need);
            if (other.isPresent() && leadsBack(other.get(), path, seen)) {
                return true;
            }
        }
        path.removeLast();
        return false;
    }

    /** True if a need is for the broker of a queue. A workload of the same name takes precedence. */
    boolean isQueue(String need) {
        return queues.contains(need) && !needs.containsKey(need);
    }

    /** Returns the workload of this name, or else the one in which the service of this name runs. */
    Optional<String> workloadOf(String need) {
        if (need.equals(Behaviour.QUORUM) || isQueue(need)) {
            return Optional.empty();
        }
        return needs.containsKey(need)
                ? Optional.of(need)
                : bindings.stream()
                        .filter(binding -> binding.service().equals(need))
                        .map(Binding::workload)
                        .findFirst();
    }

    /** True if some revision of a workload has a need. */
    boolean hasNeeds(String workload) {
        return !needs.get(workload).isEmpty();
    }
}
