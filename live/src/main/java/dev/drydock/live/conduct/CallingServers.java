package dev.drydock.live.conduct;

import dev.drydock.live.load.CallLog;
import dev.drydock.live.load.Callees;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.sim.fault.NodeMeans;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** The servers of a run that call other services or the group, as seen by its controller. */
final class CallingServers {
    private final Processes processes;
    private final List<String> names;
    private final List<String> balancers;
    /** Those that call only services. Thawing them cannot add to the history of the group. */
    private final Set<String> harmless;

    private final AtomicInteger blocks = new AtomicInteger();

    CallingServers(Processes processes, List<Member> members) {
        this.processes = processes;
        this.names = members.stream()
                .filter(member -> member.part() instanceof ServerPart server
                        && !server.calls().calls().isEmpty())
                .map(Member::name)
                .toList();
        this.balancers = members.stream()
                .filter(member -> member.part() instanceof BalancerPart)
                .map(Member::name)
                .toList();
        this.harmless = members.stream()
                .filter(member -> member.part() instanceof ServerPart server
                        && server.calls().store().isEmpty())
                .map(Member::name)
                .collect(Collectors.toSet());
    }

    /** Tells them when the run starts, now and after each restart. */
    void begin(long start) {
        processes.inParallel(names, name -> {
            Map<Integer, Integer> byLife = new HashMap<>();
            processes
                    .commands()
                    .setAnew(
                            name,
                            Callees.START,
                            () -> new Callees.Start(
                                    start,
                                    byLife.computeIfAbsent(processes.lives(name), life -> blocks.incrementAndGet())));
        });
    }

    /** Returns true if none has a call in progress. Only the balancers can tell that of one that is frozen. */
    boolean areIdle() {
        return areIdle(names)
                && (names.stream().map(processes::state).noneMatch(NodeMeans.State.PAUSED::equals)
                        || areIdle(balancers));
    }

    private boolean areIdle(List<String> some) {
        return some.stream()
                .map(name -> processes.commands().send(name, "/control/progress", null))
                .allMatch(progress -> progress == null || progress.path("over").asBoolean());
    }

    /** Kills them, so that no operation can follow those that they have reported, and returns the reports by name. */
    Map<String, CallLog> end(ProcessOutput output) {
        processes.inParallel(names, name -> {
            if (harmless.contains(name)) {
                // A frozen server has yet to read the answers to its calls.
                processes.unpause(name);
            }
            processes.commands().send(name, Callees.END, Map.of());
            processes.kill(name, "");
        });
        Map<String, CallLog> logs = new TreeMap<>();
        for (String name : names) {
            processes.container(name).awaitLines();
            logs.put(name, new CallLog(output.results(name)));
        }
        return logs;
    }
}
