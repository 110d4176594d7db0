package dev.drydock.live.conduct;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.outcome.ServerState;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.sim.fault.NodeMeans;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applies faults to the servers of a live service, through their containers and control ports. */
final class LiveServers implements ServerMeans {
    private final List<Member> servers;

    /** Those that get their list from the controller, and not from a registry. */
    private final List<String> balancers;

    private final Processes processes;
    private final RunLog log;
    private final Consumer<List<String>> readCounters;
    /** Conditions of the servers that faults have changed. */
    private final SortedMap<Integer, Condition> conditions = new TreeMap<>();

    /** A drain takes a server off the list, and only one that runs puts itself back. */
    private final BitSet unlisted = new BitSet();

    private final MissedFaults<ServerState> missed;

    /** By server: the share of its speed that faults take. A pause hides that, so it is the last one known. */
    private final Map<String, Double> slowness = new ConcurrentHashMap<>();

    /**
     * Finds the servers of a service among the members of a run.
     *
     * @param readCounters gets the servers that are about to change
     */
    LiveServers(
            String service,
            List<Member> members,
            Processes processes,
            RunLog log,
            Consumer<List<String>> readCounters) {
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
        this.missed = new MissedFaults<>(processes);
        this.log = log;
        this.readCounters = readCounters;
        servers.forEach(server -> processes.whenReady(server.name(), () -> relist(Map.of())));
    }

    @Override
    public void change(SortedMap<Integer, Condition> changed) {
        readCounters.accept(changed.keySet().stream()
                .map(number -> servers.get(number).name())
                .toList());
        Map<Integer, Condition> previous = Map.copyOf(conditions);
        relist(changed);
        logStates(changed, false);
        processes.inParallel(
                changed.entrySet(),
                each -> change(
                        servers.get(each.getKey()),
                        previous.getOrDefault(each.getKey(), Condition.WELL),
                        each.getValue()));
        logStates(changed, true);
    }

    /** Records changed conditions, and gives the balancers a new list if there is one. */
    private synchronized void relist(Map<Integer, Condition> changed) {
        int[] before = listed();
        conditions.putAll(changed);
        conditions.forEach((server, now) ->
                unlisted.set(server, now.drained() || (unlisted.get(server) && (now.down() || !hasStarted(server)))));
        int[] listed = listed();
        if (!Arrays.equals(listed, before)) {
            processes.inParallel(
                    balancers,
                    balancer -> processes.commands().set(balancer, "/control/servers", Map.of("listed", listed)));
        }
    }

    private boolean hasStarted(int server) {
        NodeMeans.State state = processes.state(servers.get(server).name());
        return state != NodeMeans.State.DOWN && state != NodeMeans.State.STARTING;
    }

    /** A fault counts from before it is applied until after it is undone, so that it covers all requests that it hits. */
    private void logStates(SortedMap<Integer, Condition> changed, boolean well) {
        changed.forEach((server, condition) -> {
            Set<ServerState> states = ServerState.of(condition);
            if (well == states.contains(ServerState.WELL)) {
                log.log(
                        What.CONDITION,
                        servers.get(server).name(),
                        states.stream().map(ServerState::name).collect(Collectors.joining(" ")));
            }
        });
    }

    /** Returns the numbers of the servers that balancers may choose. */
    private int[] listed() {
        return IntStream.range(0, servers.size())
                .filter(server -> !unlisted.get(server))
                .toArray();
    }

    private void change(Member member, Condition previous, Condition condition) {
        String server = member.name();
        reportMissed(server, previous, condition);
        if (condition.down()) {
            crash(member, previous, condition);
            return;
        }
        processes.startStopped(member.host().stream().toList());
        // Before a pause the server stops the clocks of its requests, because the machine's clock keeps running.
        processes.commands().set(server, "/control/server", condition);
        processes.startStopped(List.of(server));
        if (condition.paused()) {
            processes.pauseWhenReady(server);
        } else {
            processes.unpause(server);
        }
    }

    /** Reports the faults that are still due at the end of the load, and have never reached their servers. */
    void endLoad() {
        conditions.forEach((server, due) -> reportMissed(servers.get(server).name(), due, Condition.WELL));
        missed.close();
    }

    private void reportMissed(String server, Condition previous, Condition next) {
        Map<ServerState, Double> due = previous.down() ? Map.of() : effects(server, previous);
        if (!next.paused()) {
            slowness.put(server, 1 - next.speed());
        }
        missed.change(server, due, effects(server, next));
    }

    private Map<ServerState, Double> effects(String server, Condition condition) {
        return Arrays.stream(ServerState.values())
                .collect(Collectors.toMap(effect -> effect, effect -> switch (effect) {
                    case FROZEN -> condition.paused() ? 1.0 : 0;
                    case SLOWED -> slowness.getOrDefault(server, 0.0);
                    case SILENT -> condition.stalled() ? 1.0 : 0;
                    case LEAKING -> condition.loses();
                    case ERRING -> condition.errors();
                    case CRASHED, FAILING, WELL -> 0.0;
                }));
    }

    /**
     * Connections to a crashed server must be refused, and must hang if the crash is silent. A kill does only one of the two,
     * which depends on the fleet; for the other, the server acts the crash. So does one that calls services, because a kill
     * would cancel those calls. A server with a registry is always killed, because that is what the registry must see.
     */
    private void crash(Member member, Condition previous, Condition condition) {
        String server = member.name();
        List<String> agent = member.host().stream().toList();
        ServerPart part = (ServerPart) member.part();
        boolean isKilled = part.registry().isPresent()
                || (!part.calls().toServices()
                        && condition.silent() == processes.container(server).takesAddressAlong());
        if (!isKilled && !previous.down()) {
            log.log(What.DOWN, server, "");
        }
        if (!isKilled
                && (!processes.isUp(server)
                        || (condition.silent() && processes.state(server) == NodeMeans.State.STARTING))) {
            processes
                    .commands()
                    .missed(server + " had not restarted after one crash, so another could not make it "
                            + (condition.silent() ? "silent" : "refuse connections"));
        }
        if (isKilled && condition.silent()) {
            if (processes.container(server).takesAddressAlong() && processes.isRunning(server)) {
                // Callers will give its requests up, and only the server knows how much work that wastes.
                ProcessCommands commands = processes.commands();
                commands.between(server, () -> commands.send(server, "/control/silence", Map.of()));
                readCounters.accept(List.of(server));
            }
            // The whole machine dies.
            processes.inParallel(
                    Stream.concat(Stream.of(server), agent.stream()).toList(), each -> processes.kill(each, ""));
        } else if (isKilled) {
            processes.startStopped(agent);
            processes.kill(server, "");
        } else {
            processes.commands().set(server, "/control/server", condition);
            processes.unpause(server);
        }
    }
}
