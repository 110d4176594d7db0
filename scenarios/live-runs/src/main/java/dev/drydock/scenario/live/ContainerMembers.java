package dev.drydock.scenario.live;

import dev.drydock.engine.server.Discipline;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.Tenancy;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.CpuAllowance;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.Tenant;
import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.RunningContainer;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The containers of a scenario as processes, on the machines that the simulated orchestrator chooses for the same seed. Replicas
 * with a service are its servers. Other containers only matter if they have an {@code idleCpu}, and are then <em>neighbours</em>.
 */
final class ContainerMembers {
    private static final double MILLIS = 1_000;

    /** With more, a run would measure this computer. */
    private static final int MOST = 64;

    private final DeploymentSpec deployment;
    private final LiveOptions options;
    private final List<RunningContainer> running;
    private final List<Placed> placed = new ArrayList<>();
    private final List<String> neighbours = new ArrayList<>();
    private final CorePlan cores;

    /** A container that gets a process, with the number of its threads for requests. */
    private record Placed(String process, RunningContainer container, int threads) {
        double steadyCores() {
            return container.spec().behaviour().cpuMillis() / MILLIS;
        }
    }

    /** @throws InputException if live runs do not support the trial's containers */
    ContainerMembers(TrialSpec trial, long seed, LiveOptions options) {
        DeploymentRefusals.check(trial);
        if (options.cores().isEmpty()) {
            throw new InputException("live runs of servers in containers need Docker, which enforces their limits"
                    + " and shares: remove --fleet local");
        }
        this.deployment = trial.deployment().orElseThrow();
        this.options = options;
        this.running = atStart(trial, seed);
        List<RunningContainer> others = new ArrayList<>(running);
        for (ServiceSpec service : trial.services().orElseThrow().services()) {
            List<RunningContainer> replicas = replicas(service);
            for (int i = 0; i < replicas.size(); i++) {
                int threads = service.servers().servers().getFirst().cores();
                placed.add(new Placed(ServiceMembers.serverName(service, i), replicas.get(i), threads));
                others.remove(replicas.get(i));
            }
        }
        others.stream().filter(each -> each.spec().behaviour().cpuMillis() > 0).forEach(each -> {
            neighbours.add("neighbour-" + (neighbours.size() + 1));
            placed.add(new Placed(neighbours.getLast(), each, 0));
        });
        if (placed.size() > MOST) {
            throw new InputException("a live run must have at most " + MOST + " containers that compute, not "
                    + placed.size() + "; choose fewer with --set nodes.containers.NAME.replicas=N");
        }
        SequencedMap<MachineSpec, Integer> threads = new LinkedHashMap<>();
        placed.forEach(each -> threads.merge(
                each.container.machine(), each.threads + (int) Math.ceil(each.steadyCores()), Integer::sum));
        this.cores = new CorePlan(threads, options.cores());
    }

    private static List<RunningContainer> atStart(TrialSpec trial, long seed) {
        TrialRun run = Trials.of(trial, seed, null);
        boolean goesOn = true;
        while (goesOn && run.now() == 0) {
            goesOn = run.step();
        }
        return run.parts().stream()
                .filter(DeploymentRun.class::isInstance)
                .flatMap(part -> RunningContainer.of((DeploymentRun) part).stream())
                .toList();
    }

    private WorkloadSpec workload(String name) {
        return deployment.workloads().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the first container of each replica. */
    private List<RunningContainer> replicas(WorkloadSpec workload) {
        String first = workload.containers().getFirst().name();
        return running.stream()
                .filter(each -> each.workload().equals(workload.name())
                        && each.spec().name().equals(first))
                .toList();
    }

    private List<RunningContainer> replicas(ServiceSpec service) {
        if (service.servers().containers().isEmpty()) {
            return List.of();
        }
        WorkloadSpec workload = workload(service.servers().containers().get().workload());
        List<RunningContainer> replicas = replicas(workload);
        if (replicas.isEmpty()
                || (workload.kind() != WorkloadSpec.Kind.GLOBAL && replicas.size() < workload.replicas())) {
            throw new InputException("a live run needs at least one replica of " + workload.name()
                    + ", and all of them at work, but " + replicas.size() + " of " + workload.replicas()
                    + " start in the simulation; drydock run says why");
        }
        return replicas;
    }

    /** Returns the servers of a service whose servers are containers. */
    List<ServerSpec> servers(ServiceSpec service) {
        ServerSpec each = service.servers().servers().getFirst();
        return replicas(service).stream()
                .map(replica -> new ServerSpec(
                        each.cores(),
                        each.speed() * replica.machine().speed(),
                        each.weight(),
                        replica.zone(),
                        each.changes()))
                .toList();
    }

    /** Number of neighbours. */
    int processes() {
        return neighbours.size();
    }

    /** Returns the neighbours, at the addresses of the run from this index on. Each is a server that no balancer knows. */
    List<Member> at(List<ProcessAddress> all, int first) {
        List<Member> members = new ArrayList<>();
        for (String name : neighbours) {
            ProcessAddress at = all.get(first + members.size());
            ServerPart part = new ServerPart(
                    name,
                    0,
                    at.client(),
                    1,
                    1,
                    Optional.empty(),
                    Discipline.FIFO,
                    ServerPart.Manner.METERED,
                    ServerPart.PacePlan.STEADY,
                    Delays.NONE,
                    Optional.empty(),
                    deployment.measure().intervalNanos(),
                    List.of(),
                    HttpLimits.DEFAULT,
                    0,
                    Optional.empty(),
                    CallsPlan.NONE);
            members.add(new Member(
                    name, Member.Kind.NEIGHBOUR, part, at, options.limits().anyProcessors()));
        }
        return members;
    }

    Tenancy tenancy() {
        return new Tenancy(placed.stream().map(this::tenant).toList(), cores.spare());
    }

    private Tenant tenant(Placed each) {
        RunningContainer container = each.container;
        return new Tenant(
                each.process,
                container.workload(),
                container.spec().name(),
                Math.max(1, replicas(workload(container.workload())).size()),
                new CpuAllowance(
                        container.spec().limits().cpuMillis() / MILLIS,
                        container.spec().cpuPeriodNanos(),
                        Math.toIntExact(deployment.orchestrator().cgroups().cpuShares(container.spec())),
                        cores.of(container.machine())),
                each.steadyCores());
    }

    /** Returns a sentence for each difference from the simulation that could change the answer. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(cores.warnings());
        List<String> probed = placed.stream()
                .filter(each -> !each.container.spec().checks().isEmpty())
                .map(each -> each.container.workload())
                .distinct()
                .toList();
        if (!probed.isEmpty()) {
            warnings.add("The probes and health checks of " + String.join(", ", probed)
                    + " do not run live, so no replica is taken out or restarted when it is slow.");
        }
        if (options.limits().processors() > 0) {
            warnings.add("The limit of --cpus or live.cpu does not apply to the scenario's containers, which have their"
                    + " own cpuLimit.");
        }
        return warnings;
    }
}
