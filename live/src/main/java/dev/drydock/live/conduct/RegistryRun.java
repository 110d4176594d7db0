package dev.drydock.live.conduct;

import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.system.RealSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** The controller's work for a run with a real registry, before and after the load. */
final class RegistryRun {
    private static final long LOOK_MILLIS = 100;

    private final RunPlan plan;
    private final RunPlan.Registry registry;
    private final Processes processes;
    private final String system;

    RegistryRun(RunPlan plan, RunPlan.Registry registry, Processes processes) {
        this.plan = plan;
        this.registry = registry;
        this.processes = processes;
        this.system = RealSystem.of(registry.system()).name();
    }

    /**
     * Brings the registry into the state in which simulated trials begin: all nodes follow one leader, and every
     * balancer lists the servers that are up.
     *
     * @throws FleetException if that takes too long
     */
    void settle(long untilNanos, Consumer<String> progress) throws InterruptedException {
        progress.accept("waiting until " + system + " has a leader and lists the servers");
        await(
                this::hasLeader,
                untilNanos,
                () -> system + " did not elect a leader in time" + lastOutput(names(Member.Kind.NODE)));
        List<String> servers =
                registry.listed().stream().map(names(Member.Kind.SERVER)::get).toList();
        processes.inParallel(servers, server -> processes.inject(server, "/control/register", Map.of()));
        await(
                () -> areListed() && hasLeader(),
                untilNanos,
                () -> "the balancers did not get all servers from " + system
                        + " in time; its timeouts may be too short for this machine" + lastOutput(servers)
                        + lastOutput(names(Member.Kind.BALANCER)));
    }

    private static void await(BooleanSupplier condition, long untilNanos, Supplier<String> failure)
            throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - untilNanos > 0) {
                throw new FleetException(failure.get());
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    private boolean hasLeader() {
        List<String> nodes = names(Member.Kind.NODE);
        return processes.leader(nodes) != null
                && nodes.stream().filter(processes::follows).count() == nodes.size() - 1;
    }

    private boolean areListed() {
        JsonNode wanted = Plans.json().valueToTree(registry.listed());
        return names(Member.Kind.BALANCER).stream()
                .allMatch(balancer -> wanted.equals(processes.command(balancer, "/control/listed", null)));
    }

    private String lastOutput(List<String> names) {
        for (String name : names) {
            List<String> lines = processes.container(name).lastErrors();
            if (!lines.isEmpty()) {
                return "; the last output of " + name + ": " + lines.getLast();
            }
        }
        return "";
    }

    /** Fetches the requests that have not succeeded from each balancer. If some are missing, the trial is incomplete. */
    List<Unserved> unserved(RunLog runLog) {
        List<Unserved> all = new ArrayList<>();
        for (String balancer : names(Member.Kind.BALANCER)) {
            JsonNode answer = processes.command(balancer, "/control/unserved", null);
            Unserved unserved = answer == null
                    ? new Unserved(List.of(), false)
                    : Plans.json().treeToValue(answer, Unserved.class);
            if (!unserved.complete()) {
                runLog.addMissing(balancer
                        + (answer == null
                                ? " did not report its lost requests"
                                : " reported only its first " + Unserved.MOST + " lost requests"));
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
