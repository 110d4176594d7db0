package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.OrchestratorScheduler;
import dev.drydock.orchestrator.placement.Scheduler;
import dev.drydock.orchestrator.placement.UpdateRoom;
import dev.drydock.orchestrator.swarm.scheduling.Constraint;
import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.orchestrator.swarm.scheduling.SwarmScheduler;
import dev.drydock.orchestrator.swarm.scheduling.TaskGroup;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Places workloads by simulating Swarm, but asks only its scheduler whether machines are enough, which a search for
 * their number does many times.
 *
 * <p>With the default options, all tasks of the first deployment reach the scheduler in one batch, and every task that
 * gets a node runs. So the scheduler alone, with the same random numbers, makes the same decisions.
 *
 * @param seed seed of the orchestrator's random draws
 */
public record SwarmPlacement(SwarmFactory factory, long seed) implements Scheduler {
    /** The tasks of a replicated service. */
    private record Service(TaskGroup group, int replicas) {}

    /** True if Swarm's constraints can say the same as a required node affinity. */
    public static boolean follows(List<NodeTerm> required) {
        return Derivation.translates(required);
    }

    /** True unless Swarm refuses a constraint of these workloads, so that it cannot try to place them. */
    public static boolean accepts(List<WorkloadSpec> workloads) {
        return workloads.stream()
                .flatMap(each -> each.swarm().stream())
                .flatMap(terms -> terms.constraints().stream())
                .allMatch(each -> Constraint.refusal(each).isEmpty());
    }

    /** Returns a workload with only the requests that Swarm reserves for it: those of its first container. */
    public static WorkloadSpec reserved(WorkloadSpec workload) {
        return WorkloadSpecBuilder.builder(workload)
                .containers(List.of(workload.containers().getFirst()))
                .init(List.of())
                .kube(workload.kube()
                        .map(terms -> KubeTermsBuilder.builder(terms)
                                .containers(new TreeMap<>())
                                .build()))
                .build();
    }

    @Override
    public ContainerLayout place(List<MachineSpec> machines, List<WorkloadSpec> workloads, Course course) {
        return new OrchestratorScheduler(factory, seed).place(machines, workloads, course);
    }

    @Override
    public Optional<UpdateRoom> room(ContainerLayout layout, List<WorkloadSpec> workloads) {
        Batch batch = new Batch(layout.machines());
        Map<String, TaskGroup> groups = new TreeMap<>();
        workloads.forEach(
                each -> groups.put(each.name(), Derivation.service(each).task().group(each.name(), 0)));
        layout.replicas().stream()
                .filter(each -> !each.isPending())
                .forEach(each -> batch.nodes
                        .get(each.machine())
                        .put(++batch.lastTask, groups.get(each.demand().group()), true));
        return Optional.of(new SwarmRoom(
                batch,
                groups,
                workloads.stream()
                        .filter(each -> !Derivation.isGlobal(each))
                        .map(WorkloadSpec::name)
                        .toList()));
    }

    @Override
    public Predicate<List<MachineSpec>> suffice(List<WorkloadSpec> workloads) {
        Predicate<List<MachineSpec>> simulated = Scheduler.super.suffice(workloads);
        if (!factory.spec().equals(SwarmSpec.DEFAULTS)) {
            return simulated;
        }
        List<TaskGroup> global = new ArrayList<>();
        List<Service> replicated = new ArrayList<>();
        for (WorkloadSpec workload : workloads) {
            SwarmServiceSpec spec = Derivation.service(workload);
            TaskGroup group = spec.task().group(workload.name(), 0);
            if (Derivation.isGlobal(workload)) {
                global.add(group);
            } else if (spec.replicas() > 0) {
                replicated.add(new Service(group, spec.replicas()));
            }
        }
        return machines -> {
            Batch batch = new Batch(machines);
            if (!global.stream().allMatch(batch::confirms)) {
                return false;
            }
            for (Service service : replicated) {
                if (batch.assign(service.group(), service.replicas(), (task, node) -> {}) > 0) {
                    // Spreading over labels can leave a task for the next batch although a node has room.
                    return batch.hasRoomFor(service.group()) && simulated.test(machines);
                }
            }
            return true;
        };
    }

    /** The first batch of tasks on empty machines. */
    final class Batch {
        final List<NodeInfo> nodes;
        private final SwarmScheduler scheduler;
        private long lastTask;

        Batch(List<MachineSpec> machines) {
            nodes = Managers.machines(machines, factory.spec().managerCount());
            scheduler = new SwarmScheduler(nodes, new Simulation(seed).stream(SchedulerLoop.STREAM));
        }

        /** Adds the tasks of a global service; returns false if one does not fit on its node. */
        boolean confirms(TaskGroup group) {
            for (NodeInfo node : nodes) {
                boolean wanted = group.constraints().stream().allMatch(each -> each.holds(node));
                if (wanted && scheduler.confirm(group, ++lastTask, node).nodes().getFirst() < 0) {
                    return false;
                }
            }
            return true;
        }

        /** Adds tasks of a replicated service, and reports the node of each; returns how many get none. */
        int assign(TaskGroup group, int count, BiConsumer<Long, Integer> assigned) {
            List<Long> tasks = new ArrayList<>();
            while (tasks.size() < count) {
                tasks.add(++lastTask);
            }
            List<Integer> found = scheduler.schedule(group, tasks, 0).nodes();
            int placed = 0;
            for (; placed < count && found.get(placed) >= 0; placed++) {
                assigned.accept(tasks.get(placed), found.get(placed));
            }
            return count - placed;
        }

        boolean hasRoomFor(TaskGroup group) {
            return scheduler.looks(group, 0).stream()
                    .anyMatch(look -> look.refusedBy().isEmpty());
        }

        /** Tries one more task, or for a global service one on each of these nodes. */
        Optional<String> refusal(TaskGroup group, WorkloadSpec service, Predicate<NodeInfo> ifGlobal) {
            if (Derivation.isGlobal(service)) {
                return SwarmScheduler.refusal(
                        group, nodes.stream().filter(ifGlobal).toList());
            }
            return hasRoomFor(group) ? Optional.empty() : SwarmScheduler.refusal(group, nodes);
        }
    }
}
