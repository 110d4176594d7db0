package dev.drydock.sim.service.fault;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Disruption;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Injects the specified faults into the servers of one service, and combines those that overlap. Simulated and live
 * runs with the same seed have the same faults.
 */
public final class ServerFaults extends RecurringFaults<ServerFault, ServerMeans> {
    private final ServiceSpec service;
    private final String prefix;
    /** Active faults of each server. */
    private final SortedMap<Integer, List<Trouble>> troubles = new TreeMap<>();

    private final SortedMap<Integer, Condition> conditions = new TreeMap<>();

    /** The servers whose change is put off; null unless one fault is replacing another. */
    private SortedSet<Integer> gathered;

    /**
     * Prepares the faults.
     *
     * @param prefix of the names of servers
     * @param end of the load: no fault starts at this time or later
     * @param streams the random streams of the run, by name
     */
    public ServerFaults(ServiceSpec service, String prefix, long end, Function<String, RandomStream> streams) {
        super(
                service.servers().faults(),
                "servers",
                number -> streams.apply("service/" + service.streamName() + "/faults/" + number),
                end);
        this.service = service;
        this.prefix = prefix;
    }

    @Override
    protected List<Integer> select(ServerFault fault, RandomStream random) {
        return fault.servers().select(service.servers().servers(), random);
    }

    @Override
    protected String text(ServerFault fault, String who) {
        return fault.trouble().text() + " " + prefix + who;
    }

    @Override
    protected Disruption disruption(ServerFault fault) {
        return Disruption.of(Disruption.Target.SERVERS, fault.trouble().text(), prefix);
    }

    @Override
    protected boolean freezes(ServerFault fault) {
        return Condition.of(List.of(fault.trouble())).paused();
    }

    @Override
    protected String planned(ServerFault fault) {
        return fault.trouble().text() + " of servers of " + service.name();
    }

    @Override
    protected String name(int server) {
        return ServerSpec.name(server);
    }

    @Override
    protected Runnable begin(ServerFault fault, List<Integer> hit, String what) {
        Condition alone = Condition.of(List.of(fault.trouble()));
        // Servers report crashes and pauses themselves.
        Runnable over = alone.down() || alone.paused() ? () -> {} : observer().began(what, disruption(fault), false);
        hit.forEach(server ->
                troubles.computeIfAbsent(server, each -> new ArrayList<>()).add(fault.trouble()));
        change(hit);
        return () -> {
            hit.forEach(server -> troubles.get(server).remove(fault.trouble()));
            change(hit);
            over.run();
        };
    }

    @Override
    protected void asOneChange(Runnable action) {
        SortedSet<Integer> servers = new TreeSet<>();
        gathered = servers;
        action.run();
        gathered = null;
        change(List.copyOf(servers));
    }

    private void change(List<Integer> servers) {
        if (gathered != null) {
            gathered.addAll(servers);
            return;
        }
        SortedMap<Integer, Condition> changed = new TreeMap<>();
        for (int server : servers) {
            Condition before = conditions.getOrDefault(server, Condition.WELL);
            Condition now = Condition.of(troubles.get(server));
            changed.put(server, now);
            if (now.down() != before.down()) {
                note(now.down() ? Kind.CRASHED : Kind.STARTED, prefix + name(server), "");
            }
            if (now.paused() != before.paused()) {
                note(now.paused() ? Kind.PAUSED : Kind.RESUMED, prefix + name(server), "");
            }
        }
        conditions.putAll(changed);
        means().change(changed);
    }
}
