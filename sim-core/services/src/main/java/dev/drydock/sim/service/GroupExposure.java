package dev.drydock.sim.service;

import dev.drydock.record.FaultBand;
import dev.drydock.sim.service.cause.GroupRules;
import dev.drydock.sim.service.load.LoadModel;
import dev.drydock.sim.service.load.TrialFindings;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Knows which services wait for the group, also through others, and tells them after the trial what it can explain. */
final class GroupExposure {
    private final List<Service> services;

    /** Null if no service calls the group. */
    private final LoadModel declared;

    /** By the name of a service that calls the group; filled after the trial. */
    private final Map<String, GroupRules> rules = new TreeMap<>();

    GroupExposure(ServicesSpec spec, List<Service> services) {
        this.services = spec.callsGroup() ? services : List.of();
        this.declared = spec.callsGroup() ? new LoadModel(spec, TrialFindings.NOTHING) : null;
        List<String> callers = this.services.stream()
                .filter(each -> each.spec.calls().toGroup())
                .map(each -> each.spec.name())
                .toList();
        for (Service service : this.services) {
            if (chain(service).stream().anyMatch(callers::contains)) {
                service.watchGroup();
            }
        }
    }

    /** Looks at the calls of a trial that is over. */
    void measure() {
        services.forEach(service -> service.groupRules().ifPresent(found -> rules.put(service.spec.name(), found)));
        for (Service service : services) {
            List<String> chain = chain(service);
            // What is overloaded by its own work has long queues whatever the group does.
            if (declared.excesses().stream()
                    .noneMatch(excess -> chain.contains(excess.tier().name()))) {
                service.exposedToGroup(behind(service), services.stream().allMatch(GroupExposure::isSteady));
            }
        }
    }

    private static boolean isSteady(Service service) {
        return service.spec.traffic().stream().noneMatch(traffic -> traffic.arrivals() instanceof ArrivalSpec.Profile)
                && service.servers.all().stream().allMatch(SimServer::isInService);
    }

    /** Returns the group's troubles that were over by the end of the load. */
    List<FaultBand> passing() {
        return rules.values().stream().flatMap(each -> each.passing().stream()).toList();
    }

    /** Returns true if the group still held up a service at the end of the load. */
    boolean holdsUpAtEnd(Service service) {
        return behind(service).stream().anyMatch(GroupRules::holdsUpAtEnd);
    }

    private List<GroupRules> behind(Service service) {
        return chain(service).stream()
                .filter(rules::containsKey)
                .map(rules::get)
                .toList();
    }

    /** Returns the names of a service and of all that it must wait for. */
    private List<String> chain(Service service) {
        return services.stream()
                .filter(each -> declared.waitingFor(each.spec).contains(service.spec.name()))
                .map(each -> each.spec.name())
                .toList();
    }
}
