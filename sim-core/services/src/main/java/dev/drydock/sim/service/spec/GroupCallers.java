package dev.drydock.sim.service.spec;

import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The servers that call the consensus group, and the sites of their clients: one for each zone, and then those that servers
 * without a zone take in turn.
 */
public final class GroupCallers {
    private final List<String> zones = new ArrayList<>();
    private final List<Place> places = new ArrayList<>();

    /** @throws ServiceMistake if the network has no place for a zone */
    public GroupCallers(ServicesSpec services, ClusterSpec cluster) {
        callers(services)
                .forEach(service -> zones(service).forEach(zone -> {
                    if (!zone.isEmpty() && !zones.contains(zone)) {
                        zones.add(zone);
                        places.add(place(zone, service, cluster));
                    }
                }));
        if (callers(services).flatMap(GroupCallers::zones).anyMatch(String::isEmpty)) {
            places.addAll(cluster.usualSites());
        }
    }

    /** Returns the site of a server, by its number from 0, as an index into {@link ClusterSpec#callers}. */
    public int site(String zone, int server) {
        return zone.isEmpty() ? zones.size() + server % (places.size() - zones.size()) : zones.indexOf(zone);
    }

    /**
     * Returns the group with the clients of the services that call it, of which there must be one.
     *
     * @throws ServiceMistake if there is no group, or if it cannot serve them
     */
    public static ClusterSpec join(ServicesSpec services, Optional<ClusterSpec> cluster) {
        ServiceSpec first = callers(services).findFirst().orElseThrow();
        if (cluster.isEmpty()) {
            throw mistake(first, "calls the group, but there is none: add nodes: { group: { protocol: raft } }");
        }
        cluster.get().workload().filter(WorkloadSpec::isKeyless).ifPresent(load -> {
            throw mistake(
                    first,
                    "reads and writes keys of the group, so workload.kind must be lin-kv, not "
                            + load.kindOrDefault().word() + ": remove that key, or the call");
        });
        int usual = cluster.get().group().usualKeys().count();
        int keys = callers(services)
                .flatMapToInt(service -> service.calls().calls().stream()
                        .filter(CallSpec::toGroup)
                        .mapToInt(call -> call.keys()
                                .map(KeySpec::count)
                                .orElseGet(() -> keysOfRequests(service, services, usual))))
                .max()
                .orElseThrow();
        return cluster.get().calledFrom(new GroupCallers(services, cluster.get()).places, keys);
    }

    /** Returns the most keys of any traffic that reaches a service; traffic without keys has the usual number. */
    private static int keysOfRequests(ServiceSpec service, ServicesSpec services, int usual) {
        List<ServiceSpec> reaching = new ArrayList<>(List.of(service));
        for (int i = 0; i < reaching.size(); i++) {
            String name = reaching.get(i).name();
            for (ServiceSpec other : services.services()) {
                if (other.calls().toServices().stream()
                                .anyMatch(call -> call.service().equals(name))
                        && !reaching.contains(other)) {
                    reaching.add(other);
                }
            }
        }
        return reaching.stream()
                .flatMap(each -> each.traffic().stream())
                .mapToInt(traffic -> traffic.keys().map(KeySpec::count).orElse(usual))
                .max()
                .orElse(usual);
    }

    /** Returns true if any of these services, as a file has them, calls the group. */
    public static boolean areAmong(List<ServiceSpec> services) {
        return !takeItsName(services)
                && services.stream()
                        .flatMap(service -> service.calls().calls().stream())
                        .anyMatch(call -> call.service().equals(CallSpec.GROUP));
    }

    private static boolean takeItsName(List<ServiceSpec> services) {
        return services.stream().anyMatch(service -> service.name().equals(CallSpec.GROUP));
    }

    /** Marks the calls that go to the group, and refuses its keys in all others. */
    static List<ServiceSpec> resolved(List<ServiceSpec> services) {
        boolean taken = takeItsName(services);
        return services.stream().map(service -> resolved(service, taken)).toList();
    }

    private static ServiceSpec resolved(ServiceSpec service, boolean taken) {
        CallsSpec given = service.calls();
        List<CallSpec> calls = new ArrayList<>();
        for (CallSpec call : given.calls()) {
            boolean toGroup = !taken && call.service().equals(CallSpec.GROUP);
            if (!toGroup && (call.operations().isPresent() || call.keys().isPresent())) {
                throw mistake(
                        service,
                        "calls the service '" + call.service()
                                + "', but operations and keys are only for the consensus group (service: group): remove them");
            } else if (!toGroup && call.caller().isPresent()) {
                throw mistake(
                        service,
                        "calls the service '" + call.service()
                                + "', but only a call to the consensus group has its own caller: move it to services."
                                + call.service() + ".caller");
            }
            calls.add(toGroup ? call.ofGroup() : call);
        }
        return calls.equals(given.calls())
                ? service
                : service.withCalls(new CallsSpec(calls, given.callOrder(), given.holdsCore()));
    }

    private static Stream<ServiceSpec> callers(ServicesSpec services) {
        return services.services().stream().filter(service -> service.calls().toGroup());
    }

    private static Stream<String> zones(ServiceSpec service) {
        return service.servers()
                .containers()
                .map(in -> in.zones().stream())
                .orElseGet(() -> service.servers().servers().stream().map(ServerSpec::zone));
    }

    /** Takes a zone for that of a node, else for a place of the network, else for another zone in the nodes' only region. */
    private static Place place(String zone, ServiceSpec service, ClusterSpec cluster) {
        List<Place> nodes = cluster.group().hosts();
        List<String> having =
                regions(nodes.stream().filter(place -> place.zone().equals(zone)));
        if (having.size() == 1) {
            return new Place(having.getFirst(), zone, "");
        }
        Place named = Place.parse(zone);
        if (!(cluster.network().topology() instanceof Topology.Regions map)
                || map.regions().contains(named.region())) {
            return named;
        }
        List<String> all = regions(nodes.stream());
        if (all.size() > 1 || !named.zone().isEmpty()) {
            throw mistake(
                    service,
                    "calls the group from the zone '" + zone + "', which must be a place of the network:"
                            + " name it like " + all.getFirst() + " or " + all.getFirst() + "/a");
        }
        return new Place(all.getFirst(), zone, "");
    }

    private static List<String> regions(Stream<Place> places) {
        return places.map(Place::region).distinct().toList();
    }

    private static ServiceMistake mistake(ServiceSpec service, String what) {
        return new ServiceMistake(service, service.callsKey(), service.name() + " " + what);
    }
}
