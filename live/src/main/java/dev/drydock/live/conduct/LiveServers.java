package dev.drydock.live.conduct;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.ServerPart;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applies faults to the servers of a live service, through their containers and control ports. */
final class LiveServers implements ServerMeans {
    private final List<Member> servers;

    /** Those that get their list from the controller, and not from a registry. */
    private final List<String> balancers;

    private final Processes processes;
    private final Runnable readCounters;
    /** Conditions of the servers that faults have changed. */
    private final SortedMap<Integer, Condition> conditions = new TreeMap<>();

    /**
     * Finds the servers of a service among the members of a run.
     *
     * @param readCounters reads the counters of all processes; runs before every change
     */
    LiveServers(String service, List<Member> members, Processes processes, Runnable readCounters) {
        this.servers = members.stream()
                .filter(member -> member.part() instanceof ServerPart server
                        && server.service().equals(service))
                .sorted(Comparator.comparingInt(member -> ((ServerPart) member.part()).number()))
                .toList();
        this.balancers = members.stream()
                .filter(member -> switch (member.part()) {
                    case BalancerPart balancer ->
                        balancer.service().equals(service)
                                && balancer.registry().isEmpty();
                    case ProxyPart proxy -> proxy.service().equals(service);
                    default -> false;
                })
                .map(Member::name)
                .toList();
        this.processes = processes;
        this.readCounters = readCounters;
    }

    @Override
    public void change(SortedMap<Integer, Condition> changed) {
        readCounters.run();
        int[] before = listed();
        conditions.putAll(changed);
        int[] listed = listed();
        if (!Arrays.equals(listed, before)) {
            processes.inParallel(
                    balancers, balancer -> processes.set(balancer, "/control/servers", Map.of("listed", listed)));
        }
        processes.inParallel(changed.entrySet(), each -> change(servers.get(each.getKey()), each.getValue()));
    }

    /** Returns the numbers of the servers that balancers may choose. */
    private int[] listed() {
        return IntStream.range(0, servers.size())
                .filter(server ->
                        !conditions.getOrDefault(server, Condition.WELL).drained())
                .toArray();
    }

    /** A silent crash is one of the machine, so the server's agent dies too. */
    private void change(Member member, Condition condition) {
        String server = member.name();
        List<String> agent = member.host().stream().toList();
        if (condition.down() && condition.silent()) {
            processes.inParallel(
                    Stream.concat(Stream.of(server), agent.stream()).toList(), each -> processes.kill(each, ""));
            return;
        }
        processes.startStopped(agent);
        if (condition.down()) {
            processes.kill(server, "");
            return;
        }
        // Before a pause the server stops the clocks of its requests, because the machine's clock keeps running.
        processes.set(server, "/control/server", condition);
        processes.startStopped(List.of(server));
        if (condition.paused()) {
            processes.pause(server);
        } else {
            processes.unpause(server);
        }
    }
}
