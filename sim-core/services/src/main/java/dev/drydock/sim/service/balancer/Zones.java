package dev.drydock.sim.service.balancer;

import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The zones of one service's servers and balancers, numbered in order of first mention, those of servers first. */
public final class Zones {
    private final List<String> names = new ArrayList<>();
    private final List<Servers.Server> all = new ArrayList<>();
    private final List<Integer> ofBalancers;

    /** Collects the zones of a service. */
    public Zones(ServiceSpec service) {
        List<ServerSpec> servers = service.servers().servers();
        service.servers()
                .containers()
                .ifPresentOrElse(
                        containers -> containers.zones().forEach(this::number), () -> servers.forEach(this::add));
        ofBalancers = placed(service.balancer());
    }

    private List<Integer> placed(BalancerSpec balancers) {
        List<String> placement = balancers.zones();
        int inTurn = Math.max(1, names.size());
        placement.forEach(this::number);
        return IntStream.range(0, balancers.count())
                .mapToObj(balancer ->
                        placement.isEmpty() ? balancer % inTurn : number(placement.get(balancer % placement.size())))
                .collect(Collectors.toUnmodifiableList());
    }

    private int number(String name) {
        if (!names.contains(name)) {
            names.add(name);
        }
        return names.indexOf(name);
    }

    /** Adds a server. */
    public void add(ServerSpec server) {
        all.add(new Servers.Server(ServerSpec.name(all.size()), server.weight(), number(server.zone())));
    }

    /** True if servers or balancers are in more than one zone. */
    public boolean areSeveral() {
        return names.size() > 1;
    }

    /** Returns the zone of a server. */
    public int ofServer(int server) {
        return all.get(server).zone();
    }

    /** Returns the zone of each balancer, by number. */
    public List<Integer> ofBalancers() {
        return ofBalancers;
    }

    /** Returns all servers as balancers know them, by number; more may be added at the end. */
    public List<Servers.Server> all() {
        return all;
    }
}
