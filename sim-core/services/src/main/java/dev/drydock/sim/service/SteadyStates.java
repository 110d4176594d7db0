package dev.drydock.sim.service;

import dev.drydock.record.Bottleneck;
import dev.drydock.record.FaultBand;
import dev.drydock.sim.service.cause.Facts;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.load.Disturbances;
import dev.drydock.sim.service.load.Excess;
import dev.drydock.sim.service.load.LoadModel;
import dev.drydock.sim.service.load.TrialFindings;
import dev.drydock.sim.service.server.CpuSupply;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides after a trial which services and queues have no steady state, and which are the cause. The {@link LoadModel} decides
 * where it knows and the trial went as it assumes; elsewhere the backlog does.
 */
final class SteadyStates {
    private final Map<String, Service> services = new LinkedHashMap<>();
    private final List<FaultBand> passing;
    private final LoadModel model;

    /** The load if no caller held calls back. */
    private final LoadModel declared;

    private final List<Bottleneck> bottlenecks = new ArrayList<>();
    private final Set<String> overloaded = new TreeSet<>();
    private final Map<String, Boolean> fits = new TreeMap<>();

    SteadyStates(ServicesSpec spec, List<Service> all, GroupExposure group) {
        all.forEach(service -> services.put(service.spec.name(), service));
        this.passing = Stream.concat(
                        group.passing().stream(),
                        spec.services().stream()
                                .flatMap(service -> new Disturbances(
                                                service, spec.measure().durationNanos())
                                        .passing(of(service).stats::fallsShortOf).stream()))
                .toList();
        this.model = new LoadModel(spec, new Seen());
        this.declared = all.size() == 1 ? model : new LoadModel(spec, TrialFindings.NOTHING);
        for (Excess excess : model.excesses()) {
            if (isUnrelieved(excess)) {
                Excess seen = asItRan(excess, spec);
                add(excess.tier(), seen.arithmetic(), seen.share(), excess.piling());
            }
        }
        List<ServiceSpec> growing = spec.services().stream()
                .filter(service -> of(service).backlogGrows(passing) && !fits(service))
                .toList();
        for (ServiceSpec service : growing) {
            boolean waits = growing.stream()
                    .anyMatch(other -> !other.name().equals(service.name())
                            && model.waitingFor(other).contains(service.name()));
            if (waits || overloaded.contains(service.name())) {
                continue;
            }
            if (group.holdsUpAtEnd(of(service))
                    || ServiceEnding.needed(of(service), services::get).stream().anyMatch(ServiceEnding::isDown)) {
                // More capacity would not help it, so it is no bottleneck.
                overloaded.addAll(affectedBy(service));
            } else {
                add(service, model.shortOfCores(service), 0, service);
            }
        }
    }

    /** Restates an excess for the replicas that its tier had, if an autoscaler or the machines kept it below its ceiling. */
    private Excess asItRan(Excess excess, ServicesSpec spec) {
        ServiceSpec tier = excess.tier();
        Optional<ContainerServers> had = tier.servers().containers().map(all -> all.atMost(of(tier).mostReplicas));
        if (had.equals(tier.servers().containers())) {
            return excess;
        }
        List<ServiceSpec> all = spec.services().stream()
                .map(each -> each.name().equals(tier.name())
                        ? each.withServers(each.servers().withContainers(had))
                        : each)
                .toList();
        return new LoadModel(new ServicesSpec(all, spec.measure()), new Seen())
                .excesses().stream()
                        .filter(each -> each.tier().name().equals(tier.name()))
                        .findFirst()
                        .orElse(excess);
    }

    /** Returns true if the traffic asks more of a service than it can serve, even if its callers held that back. */
    boolean isBeyondCapacity(Service service) {
        return Stream.of(model, declared)
                .flatMap(each -> each.excesses().stream())
                .anyMatch(excess -> excess.tier().name().equals(service.spec.name()));
    }

    /** Returns true if the requests of a service pile up, at it or at one that it waits for. */
    boolean isOverloaded(Service service) {
        return overloaded.contains(service.spec.name());
    }

    /**
     * Returns the service that cannot serve more and for which a service waits, whether or not a limit on the way sheds the
     * excess. One that is overloaded comes before one that was only busy with its own work all the time.
     */
    Optional<OverloadedCallee> behind(Service service) {
        String name = service.spec.name();
        List<ServiceSpec> tiers = model.excesses().stream().map(Excess::tier).toList();
        boolean keepsUp = tiers.stream().noneMatch(tier -> tier.name().equals(name));
        for (ServiceSpec tier : tiers) {
            // If the load has not reached it, what held the load back is a cause of its own.
            if (keepsUp
                    && of(tier) instanceof BalancedService callee
                    && model.waitingFor(tier).contains(name)
                    && callee.facts().utilisation() >= Facts.BUSY
                    && !ServiceEnding.isDown(callee)) {
                return Optional.of(full(callee, true));
            }
        }
        Set<String> awaited = new TreeSet<>();
        addAwaited(service.spec, awaited);
        for (String each : awaited) {
            if (services.get(each) instanceof BalancedService callee
                    && Math.min(callee.facts().offered(), callee.facts().utilisation()) >= Facts.SATURATED) {
                return Optional.of(full(callee, false));
            }
        }
        return Optional.empty();
    }

    private void addAwaited(ServiceSpec caller, Set<String> names) {
        for (ServiceSpec callee : model.awaitedBy(caller)) {
            if (names.add(callee.name())) {
                addAwaited(callee, names);
            }
        }
    }

    private static OverloadedCallee full(BalancedService callee, boolean beyondCapacity) {
        Facts facts = callee.facts();
        return new OverloadedCallee(callee.spec.name(), facts.countKey(), facts.utilisation(), beyondCapacity);
    }

    List<Bottleneck> bottlenecks() {
        return bottlenecks;
    }

    private Service of(ServiceSpec spec) {
        return services.get(spec.name());
    }

    private void add(ServiceSpec tier, String arithmetic, double excess, ServiceSpec piling) {
        List<String> affected = affectedBy(piling);
        bottlenecks.add(new Bottleneck(tier.name(), arithmetic, excess, affected));
        overloaded.addAll(affected);
    }

    private List<String> affectedBy(ServiceSpec piling) {
        List<String> waiting = model.waitingFor(piling);
        return services.keySet().stream()
                .filter(name -> waiting.contains(name) || services.get(name).dependsOn(of(piling)))
                .toList();
    }

    /** Returns true unless losses or copies of requests have taken the excess away, as the model cannot know. */
    private boolean isUnrelieved(Excess excess) {
        Predicate<ServiceSpec> relieves = service -> of(service).sheds(excess.share());
        return !relieves.test(excess.tier())
                && !relieves.test(excess.piling())
                && !copies(excess.piling(), new TreeSet<>());
    }

    /** A hedge may answer sooner, and with less work, than the request that it copies. */
    private boolean copies(ServiceSpec service, Set<String> seen) {
        return seen.add(service.name())
                && ((service.caller().isPresent() && of(service).repeatsRequests())
                        || (LoadModel.isGate(service)
                                && model.awaitedBy(service).stream().anyMatch(callee -> copies(callee, seen))));
    }

    /** Returns true if a service and all that it waits for certainly keep up. */
    private boolean fits(ServiceSpec service) {
        if (!fits.containsKey(service.name())) {
            fits.put(
                    service.name(),
                    !service.calls().toGroup()
                            && model.fitting(service)
                                    .filter(of(service)::spreads)
                                    .isPresent()
                            && model.awaitedBy(service).stream().allMatch(this::fits));
        }
        return fits.get(service.name());
    }

    private final class Seen implements TrialFindings {
        @Override
        public double callsMade(ServiceSpec caller, String callee) {
            Service service = of(caller);
            // What a fault or a spike has caused does not last. An orchestrator's faults are not known here.
            boolean retries = caller.caller().isPresent()
                    && service.repeatsRequests()
                    && passing.isEmpty()
                    && services.values().stream().allMatch(each -> each.pool() == null);
            if (service.stats.over() == 0 || (service.stats.lateFailures() == 0 && !retries)) {
                return 1;
            }
            double each = caller.calls().calls().stream()
                    .filter(call -> call.service().equals(callee))
                    .mapToInt(CallSpec::count)
                    .sum();
            double made = service.sentTo(services.get(callee)) / (each * caller.legs() * service.stats.over());
            return retries ? made : Math.min(1, made);
        }

        @Override
        public boolean repeats(ServiceSpec service) {
            return of(service).repeatsRequests();
        }

        @Override
        public Optional<CpuSupply.Room> room(ServiceSpec service) {
            return of(service).roomAtEnd;
        }

        @Override
        public Optional<List<Double>> speeds(ServiceSpec service) {
            return Optional.of(of(service).servers.all().stream()
                    .map(of(service)::speedAtEnd)
                    .toList());
        }
    }
}
