package dev.drydock.live.conduct;

import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.system.Systems;
import dev.drydock.record.course.Miss;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** The controller's work for a run with a real registry, before and after the load. */
final class RegistryRun {
    private final RunPlan plan;
    private final RunPlan.Registry registry;
    private final Processes processes;
    private final String system;

    RegistryRun(RunPlan plan, RunPlan.Registry registry, Processes processes) {
        this.plan = plan;
        this.registry = registry;
        this.processes = processes;
        this.system = Systems.of(registry.system()).name();
    }

    /**
     * Brings the registry into the state in which simulated trials begin: all nodes follow one leader, and every
     * balancer lists the servers that are up.
     *
     * @throws FleetException if that takes too long
     */
    void settle(long untilNanos, Consumer<String> progress) throws InterruptedException {
        progress.accept("waiting until " + system + " has a leader and lists the servers");
        Settling settling = new Settling(processes, names(Member.Kind.NODE), system, untilNanos);
        settling.awaitLeader();
        List<String> servers =
                registry.listed().stream().map(names(Member.Kind.SERVER)::get).toList();
        processes.inParallel(servers, server -> processes.commands().inject(server, "/control/register", Map.of()));
        settling.await(
                () -> areListed() && settling.hasLeader(),
                () -> "the balancers did not get all servers from " + system
                        + " in time; its timeouts may be too short for this machine" + settling.lastOutput(servers)
                        + settling.lastOutput(names(Member.Kind.BALANCER)));
    }

    private boolean areListed() {
        JsonNode wanted = Plans.json().valueToTree(registry.listed());
        return names(Member.Kind.BALANCER).stream()
                .allMatch(balancer -> wanted.equals(processes.commands().send(balancer, "/control/listed", null)));
    }

    /** Fetches the requests that have not succeeded from each balancer. If some are missing, the trial is incomplete. */
    List<Unserved> unserved(RunLog runLog) {
        List<Unserved> all = new ArrayList<>();
        for (String balancer : names(Member.Kind.BALANCER)) {
            JsonNode answer = processes.commands().send(balancer, "/control/unserved", null);
            Unserved unserved = answer == null
                    ? new Unserved(List.of(), false)
                    : Plans.json().treeToValue(answer, Unserved.class);
            if (!unserved.complete()) {
                runLog.addMissing(Miss.ofApparatus(balancer
                        + (answer == null
                                ? " did not report its lost requests"
                                : " reported only its first " + Unserved.MOST + " lost requests")));
            }
            all.add(unserved);
        }
        return all;
    }

    private List<String> names(Member.Kind kind) {
        return plan.members().stream()
                .filter(member -> member.kind() == kind)
                .map(Member::name)
                .toList();
    }
}
