package dev.drydock.sim.service.load;

import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.CallerFactory;
import dev.drydock.sim.service.load.Flow.Precision;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.Saturation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The load and the capacity of every service and queue in the long run. Rates are lower bounds and capacities upper bounds, so an
 * {@link Excess} is certain unless requests are lost. A load {@linkplain #fitting fits} only if both are exact. About anything
 * else, such as a closed loop or a recorded trace, the model says nothing.
 */
public final class LoadModel {
    /** Callers come before those that they call; so do the sources of dead letters, except in a cycle. */
    private final List<ServiceSpec> order = new ArrayList<>();

    private final Map<String, ServiceSpec> byName = new LinkedHashMap<>();
    private final Map<String, Capacities> capacities = new TreeMap<>();
    private final Set<String> visited = new TreeSet<>();
    private final MessageRoutes routes;
    private final long end;
    private final TrialFindings findings;
    private final List<Excess> excesses = new ArrayList<>();
    /** The services whose requests pile up because of the excesses found so far. */
    private final Set<String> piling = new TreeSet<>();

    private final Map<String, Tier> tiers = new LinkedHashMap<>();

    private record Tier(ServiceSpec spec, List<Flow> flows, Capacity capacity) {
        double offered(Predicate<Flow> which) {
            return flows.stream().filter(which).mapToDouble(Flow::perSecond).sum();
        }

        double load() {
            double offered = offered(flow -> true);
            return offered == 0 ? 0 : offered / capacity.perSecond();
        }

        boolean isRandom() {
            return spec.work().variance() > 0 || flows.stream().anyMatch(Flow::random);
        }

        boolean exceeds(Predicate<Flow> which) {
            return offered(which) > 0 && Saturation.isCertain(offered(which) / capacity.perSecond(), isRandom());
        }
    }

    /** Computes the loads, with what a trial has shown or with {@link TrialFindings#NOTHING}. */
    public LoadModel(ServicesSpec services, TrialFindings findings) {
        this.end = services.measure().durationNanos();
        this.findings = findings;
        this.routes = new MessageRoutes(services.services());
        services.services().forEach(service -> byName.put(service.name(), service));
        services.services().reversed().forEach(this::visit);
        // What an excess holds up does not load other tiers, so the worst is settled first.
        for (Optional<Excess> next = follow(); next.isPresent(); next = follow()) {
            excesses.add(next.get());
            piling.addAll(waitingFor(next.get().piling()));
        }
    }

    private void visit(ServiceSpec service) {
        if (visited.add(service.name())) {
            service.targets().forEach(target -> visit(byName.get(target)));
            capacities.put(service.name(), new Capacities(service, capacities, end, findings));
            order.addFirst(service);
        }
    }

    /** Returns the loads that are too high, the worst first. */
    public List<Excess> excesses() {
        return List.copyOf(excesses);
    }

    /** Returns the rate per second at a service if it is known and within the known capacity of all its servers together. */
    public Optional<Double> fitting(ServiceSpec service) {
        Tier tier = tiers.get(service.name());
        boolean exact =
                tier.capacity().exact() && tier.flows().stream().allMatch(flow -> flow.precision() == Precision.EXACT);
        return exact && !findings.repeats(service) && !tier.exceeds(flow -> true)
                ? Optional.of(tier.offered(flow -> true))
                : Optional.empty();
    }

    /**
     * Returns a clause if a service and others in containers need more cores together than the machines have; otherwise nothing.
     * Which of them falls behind depends on their weights and places.
     */
    public String shortOfCores(ServiceSpec service) {
        Map<String, Double> needs = new LinkedHashMap<>();
        tiers.forEach((name, tier) -> needs.put(name, capacities.get(name).coresFor(tier.offered(flow -> true))));
        needs.values().removeIf(cores -> cores == 0);
        if (needs.size() < 2 || !needs.containsKey(service.name())) {
            return "";
        }
        double needed = needs.values().stream().mapToDouble(Double::doubleValue).sum();
        double there = capacities.get(service.name()).ceiling().orElseThrow().allCpus();
        String who =
                needs.size() == 2 ? String.join(" and ", needs.keySet()) : needs.size() + " services in containers";
        return needed < there
                ? ""
                : who + " need " + LoadWords.cores(needed) + " together, and the machines have "
                        + LoadWords.number(there);
    }

    /** Returns true if a service has a limit by which it turns away what it cannot serve. */
    public static boolean hasLimit(ServiceSpec service) {
        return boundsQueue(service)
                || (service.broker().isEmpty()
                        && service.balancer().slots().limits()
                        && service.balancer().slots().queueTimeoutNanos().isPresent());
    }

    /** Returns true if the servers or the broker of a service have such a limit. */
    public static boolean boundsQueue(ServiceSpec service) {
        return service.broker()
                .map(BrokerSpec::limitsBacklog)
                .orElse(service.servers().queue().isPresent()
                        || service.servers().admission().isPresent());
    }

    /** Returns true if servers of a service may go on losing requests, because a fault never ends or comes back. */
    public static boolean failsForGood(ServiceSpec service) {
        return service.broker().isEmpty()
                && service.servers().faults().stream()
                        .anyMatch(fault -> !(fault.trouble() instanceof Trouble.Slow)
                                && (fault.lasting().isEmpty() || fault.every().isPresent()));
    }

    /** Returns true if a service has only a limited number of requests out at those that it calls. */
    public static boolean isGate(ServiceSpec service) {
        return Capacities.holds(service)
                || service.balancer().slots().limits()
                || service.balancer()
                        .connections()
                        .filter(each -> Capacities.slots(each) < Integer.MAX_VALUE)
                        .isPresent();
    }

    /** Returns the services whose answers a service waits for. A publisher waits only for the broker of a queue. */
    public List<ServiceSpec> awaitedBy(ServiceSpec service) {
        return service.calls().toServices().stream()
                .map(call -> byName.get(call.service()))
                .filter(callee -> callee.queue().isEmpty())
                .toList();
    }

    /** Returns the names of a service and of all whose requests must pile up if its own do, in the order of the scenario. */
    public List<String> waitingFor(ServiceSpec service) {
        Set<String> found = new TreeSet<>(List.of(service.name()));
        for (ServiceSpec caller : order.reversed()) {
            if (caller.calls().calls().stream().anyMatch(call -> found.contains(call.service()) && suffers(call))) {
                found.add(caller.name());
            }
        }
        return byName.keySet().stream().filter(found::contains).toList();
    }

    /** A caller may escape a backlog if it needs only some answers, or has a higher priority than other requests. */
    private boolean suffers(CallSpec call) {
        ServiceSpec callee = byName.get(call.service());
        long sources = tiers.get(callee.name()).flows().stream()
                .map(Flow::from)
                .distinct()
                .count();
        return callee.queue().isEmpty()
                && call.needed() == call.count()
                && (callee.servers().discipline() != Discipline.PRIORITY || sources == 1);
    }

    /** Follows all requests from where they arrive, and returns the worst excess that is not known yet. */
    private Optional<Excess> follow() {
        Map<String, List<Flow>> arriving = new TreeMap<>();
        for (ServiceSpec service : order) {
            List<Flow> own = new ArrayList<>();
            service.traffic().ifPresent(traffic -> own.add(fromOutside(service, traffic)));
            arriving.put(service.name(), own);
        }
        for (ServiceSpec service : order) {
            if (!passesAllOn(service)) {
                service.deadLetterTargets()
                        .forEach(target -> arriving.get(target).add(Flow.unknown(service.name())));
            }
        }
        for (ServiceSpec service : order) {
            List<Flow> flows = merged(arriving.get(service.name()));
            Tier tier = new Tier(service, flows, capacities.get(service.name()).of(flows));
            tiers.put(service.name(), tier);

            boolean heldUp = isGate(service) && piling.contains(service.name());
            // The group may let fewer requests on to the next call than arrive.
            heldUp |= service.calls().toGroup()
                    && !isGate(service)
                    && service.calls().callOrder() == CallsSpec.Order.IN_TURN;
            for (CallSpec call : service.calls().toServices()) {
                for (Flow flow : flows) {
                    arriving.get(call.service()).add(heldUp ? Flow.unknown(service.name()) : onward(tier, flow, call));
                }
                heldUp |= service.calls().callOrder() == CallsSpec.Order.IN_TURN
                        && piling.contains(call.service())
                        && byName.get(call.service()).queue().isEmpty();
            }
            if (passesAllOn(service)) {
                flows.forEach(flow -> arriving.get(service.deadLetterTargets().getFirst())
                        .add(new Flow(
                                service.name(), flow.perSecond(), "", flow.random(), flow.keyed(), flow.precision())));
            }
        }
        return tiers.values().stream()
                .filter(tier -> tier.exceeds(flow -> true))
                .filter(tier -> excesses.stream()
                        .noneMatch(known -> known.tier()
                                        .name()
                                        .equals(tier.spec().name())
                                || known.piling().name().equals(tier.spec().name())))
                .max(Comparator.comparingDouble(Tier::load))
                .map(this::excess);
    }

    /** Returns true for a delay queue that loses no message, and whose target is computed after it. */
    private boolean passesAllOn(ServiceSpec queue) {
        return routes.isDelayQueue(queue)
                && !queue.broker().orElseThrow().refusesWhenFull()
                && queue.contents().outages().isEmpty()
                && order.indexOf(queue)
                        < order.indexOf(byName.get(queue.deadLetterTargets().getFirst()));
    }

    /** Adds up the flows that differ only in their rate, so that their number does not grow with that of the ways. */
    private static List<Flow> merged(List<Flow> flows) {
        Map<Flow, Double> sums = new LinkedHashMap<>();
        flows.forEach(flow -> sums.merge(flow.at(0), flow.perSecond(), Double::sum));
        return sums.entrySet().stream()
                .map(each -> each.getKey().at(each.getValue()))
                .toList();
    }

    private Flow fromOutside(ServiceSpec service, TrafficSpec traffic) {
        ArrivalSpec arrivals = RequestDraws.arrivals(service, traffic);
        return Saturation.lastingRate(arrivals, end)
                .map(rate -> new Flow(
                        "",
                        rate,
                        "",
                        Saturation.isRandom(arrivals),
                        traffic.keys().isPresent(),
                        Precision.EXACT))
                .orElse(Flow.unknown(""));
    }

    /** Returns the requests that one flow at a tier causes by one of the tier's calls. */
    private Flow onward(Tier tier, Flow flow, CallSpec call) {
        ServiceSpec caller = tier.spec();
        double made = findings.callsMade(caller, call.service());
        Precision precision = flow.precision();
        if (tier.load() > 1 && !tier.capacity().exact()) {
            precision = Precision.ASKED;
        } else if (precision == Precision.EXACT && (tier.load() > 1 || made < 1 || findings.repeats(caller))) {
            precision = Precision.AT_LEAST;
        }
        String gate = byName.get(call.service()).queue().isPresent()
                ? ""
                : flow.gate().isEmpty() && isGate(caller) ? caller.name() : flow.gate();
        if (precision == Precision.ASKED && gate.isEmpty()) {
            return Flow.unknown(caller.name());
        }
        double rate = flow.perSecond() / Math.max(1, tier.load()) * caller.legs() * call.count();
        return new Flow(caller.name(), rate * made, gate, tier.isRandom(), flow.keyed(), precision);
    }

    private Excess excess(Tier tier) {
        Predicate<Flow> open = flow -> flow.gate().isEmpty();
        boolean arrives = tier.exceeds(open);
        // Of several gates, the one that alone asks for too much gives way, or else the one with the least to spare.
        ServiceSpec where = arrives
                ? tier.spec()
                : tier.flows().stream()
                        .filter(open.negate())
                        .map(Flow::gate)
                        .max(Comparator.comparing((String gate) ->
                                        tier.exceeds(open.or(flow -> flow.gate().equals(gate))))
                                .thenComparingDouble(gate -> tiers.get(gate).load()))
                        .map(byName::get)
                        .orElseThrow();
        // A server that is not told of timeouts keeps its backlog, however many of its requests fail.
        boolean apart = arrives && tier.spec().caller().map(CallerFactory::tell).orElse(true);
        double beyond = apart ? tier.capacity().unserved(tier.offered(flow -> true)) : 1 - 1 / tier.load();
        return new Excess(
                tier.spec(),
                where,
                Saturation.isCertain(tier.load(), false) ? beyond : 0,
                LoadWords.compared(tier.spec().name(), tier.flows(), tier.capacity(), arrives),
                senders(tier.spec()));
    }

    private List<ServiceSpec> senders(ServiceSpec service) {
        Set<String> reached = new TreeSet<>(List.of(service.name()));
        List<ServiceSpec> senders = new ArrayList<>();
        for (ServiceSpec caller : order.reversed()) {
            if (caller.targets().stream().anyMatch(reached::contains) && reached.add(caller.name())) {
                senders.add(caller);
            }
        }
        return senders;
    }
}
