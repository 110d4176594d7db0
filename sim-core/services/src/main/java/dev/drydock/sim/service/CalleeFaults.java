package dev.drydock.sim.service;

import dev.drydock.engine.server.Trouble;
import dev.drydock.record.FaultBand;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.course.Window;
import dev.drydock.sim.service.cause.CalleeFault;
import dev.drydock.sim.service.cause.Facts;
import dev.drydock.sim.service.fault.ServerFaults;
import dev.drydock.sim.service.load.Disturbances;
import dev.drydock.sim.service.load.LoadModel;
import dev.drydock.sim.service.load.TrialFindings;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Finds after a trial the faults and pauses of called services that can have filled the limits of a caller, and the evidence for that. */
final class CalleeFaults {
    /** A service that loses this share of its calls was not avoided while it left them unanswered. */
    private static final double MANY_LOST = 0.1;

    private final ServicesSpec spec;
    private final List<Service> services;
    private final List<ServerFaults> faults;
    private final ToDoubleFunction<Service> lost;
    private final Window window;
    /** The loads if no server had a fault; null until they are needed. */
    private LoadModel healthy;

    /**
     * One kind of trouble of a called service.
     *
     * @param swallows true if it leaves calls unanswered
     * @param rivals the other trouble of the same service
     */
    private record Harm(CommonKind did, List<FaultBand> bands, boolean swallows, List<FaultBand> rivals) {}

    /**
     * Looks at a trial that has been measured.
     *
     * @param faults of each service
     * @param lost gives the share of the requests of a service that failed or were never answered
     */
    CalleeFaults(ServicesSpec spec, List<Service> services, List<ServerFaults> faults, ToDoubleFunction<Service> lost) {
        this.spec = spec;
        this.services = services;
        this.faults = faults;
        this.lost = lost;
        this.window = spec.measure().window();
    }

    /** Returns the faults of the services for which a service waits, and then their pauses. */
    List<CalleeFault> behind(Service caller) {
        if (caller.spec.calls().calls().isEmpty()
                || services.stream()
                        .allMatch(each ->
                                faultsOf(each).isEmpty() && pausesOf(each).isEmpty())) {
            return List.of();
        }
        List<Service> chain =
                services.stream().filter(each -> waits(caller, each)).toList();
        List<Service> callees =
                chain.stream().filter(each -> !each.equals(caller)).toList();
        List<CalleeFault> found = new ArrayList<>();
        callees.forEach(each -> ofFaults(caller, chain, each).ifPresent(found::add));
        callees.forEach(each -> ofPauses(caller, chain, each).ifPresent(found::add));
        return found;
    }

    private Optional<CalleeFault> ofFaults(Service caller, List<Service> chain, Service callee) {
        double share = share(chain, callee);
        List<ServerFault> harmful = faultsOf(callee).stream()
                .filter(fault -> harm(fault.trouble(), share) != null
                        && !bands(callee, fault).isEmpty())
                .toList();
        List<FaultBand> bands = harmful.stream()
                .flatMap(fault -> bands(callee, fault).stream())
                .sorted(Comparator.comparingLong(FaultBand::fromNanos))
                .toList();
        List<CommonKind> did = harmful.stream()
                .map(fault -> harm(fault.trouble(), share))
                .distinct()
                .toList();
        boolean swallows = harmful.stream().anyMatch(fault -> swallows(fault.trouble()));
        CommonKind kind = did.size() == 1 ? did.getFirst() : CommonKind.HELD_UP;
        return of(caller, chain, callee, new Harm(kind, bands, swallows, List.of()));
    }

    private Optional<CalleeFault> ofPauses(Service caller, List<Service> chain, Service callee) {
        List<FaultBand> rivals = new ArrayList<>(passing(chain, callee));
        notable(chain, callee).forEach(fault -> rivals.addAll(bands(callee, fault)));
        return of(caller, chain, callee, new Harm(CommonKind.PAUSING, pausesOf(callee), false, rivals));
    }

    private Optional<CalleeFault> of(Service caller, List<Service> chain, Service callee, Harm harm) {
        List<FaultBand> bands = harm.bands();
        // The losses of an overload can begin late, and would then seem to come with a fault.
        if (bands.isEmpty() || chain.stream().anyMatch(this::isOverloadedAnyway)) {
            return Optional.empty();
        }
        List<FaultBand> times = bands.stream().map(CalleeFaults::withBacklog).toList();
        List<FaultBand> rivals = rivals(chain, callee, times.getFirst().fromNanos());
        rivals.addAll(harm.rivals());
        boolean hasRoom = caller.spec.contents().backlog() == 0
                && chain.stream().allMatch(each -> load(each).orElse(1.0) <= Facts.BUSY);
        return Optional.of(new CalleeFault(
                callee.spec.name(),
                harm.did(),
                times,
                rivals,
                spared(times),
                latestStart(chain, bands.getFirst()),
                hasRoom
                        && rivals.isEmpty()
                        && (harm.swallows() ? lost.applyAsDouble(callee) >= MANY_LOST : heldMore(callee))));
    }

    /**
     * Returns true if a service was clearly busier than all requests would keep it without faults. The limits before it then
     * let enough requests in at a time, also those that the model of the load does not know.
     */
    private boolean heldMore(Service callee) {
        return callee instanceof BalancedService balanced
                && load(callee).orElseThrow() <= Facts.BUSY * balanced.facts().utilisation();
    }

    /** Returns the passing faults and spikes of other services, and faults in the chain that had no time to act alone. */
    private List<FaultBand> rivals(List<Service> chain, Service callee, long first) {
        List<FaultBand> rivals = new ArrayList<>();
        for (Service other : services) {
            if (!other.equals(callee)) {
                rivals.addAll(passing(chain, other));
                for (ServerFault fault : chain.contains(other) ? notable(chain, other) : List.<ServerFault>of()) {
                    bands(other, fault).stream()
                            .filter(band -> band.fromNanos() >= first - window.endNanos() / 10)
                            .forEach(rivals::add);
                }
            }
        }
        return rivals;
    }

    private List<FaultBand> passing(List<Service> chain, Service service) {
        ServiceSpec notable = service.spec.withServers(service.spec.servers().withFaults(notable(chain, service)));
        return new Disturbances(notable, window.endNanos()).passing();
    }

    /** Returns the faults of a service, without slowdowns that neither hold up a request nor fill the service. */
    private List<ServerFault> notable(List<Service> chain, Service service) {
        return faultsOf(service).stream()
                .filter(fault -> !(fault.trouble() instanceof Trouble.Slow slow)
                        || harm(slow, share(chain, service)) != null
                        || slow.factor() * load(service).orElse(1.0) > Facts.BUSY)
                .toList();
    }

    private static double share(List<Service> chain, Service service) {
        return service.spec.work().mean()
                / chain.stream().mapToDouble(each -> each.spec.work().mean()).sum();
    }

    /** An orchestrator's faults and updates are not known here, so with containers the losses must begin with the fault. */
    private long latestStart(List<Service> chain, FaultBand first) {
        if (chain.stream().allMatch(each -> each.pool() == null)) {
            return Long.MAX_VALUE;
        }
        long end = window.endNanos();
        return first.untilNanos() < end ? withBacklog(first).untilNanos() : (3 * first.fromNanos() + end) / 4;
    }

    /** Returns the share of the measured time outside of some times, which are in the order of their starts. */
    private double spared(List<FaultBand> times) {
        long end = window.endNanos();
        long covered = window.warmupNanos();
        long spared = 0;
        for (FaultBand band : times) {
            spared += Math.max(0, band.fromNanos() - covered);
            covered = Math.max(covered, band.untilNanos());
        }
        return (double) (spared + Math.max(0, end - covered)) / (double) (end - window.warmupNanos());
    }

    private static FaultBand withBacklog(FaultBand band) {
        long lasted = band.untilNanos() - band.fromNanos();
        return new FaultBand(band.what(), band.fromNanos(), band.untilNanos() + lasted / 2, band.disruption());
    }

    private static List<ServerFault> faultsOf(Service service) {
        return service.spec.servers().faults();
    }

    private List<FaultBand> pausesOf(Service service) {
        return service.servers.pauses().stream()
                .filter(pause -> pause.fromNanos() < window.endNanos())
                .toList();
    }

    private List<FaultBand> bands(Service service, ServerFault fault) {
        return faults.get(services.indexOf(service)).bands(fault);
    }

    private boolean waits(Service caller, Service callee) {
        return healthy().waitingFor(callee.spec).contains(caller.spec.name());
    }

    private boolean isOverloadedAnyway(Service service) {
        return healthy().excesses().stream()
                .anyMatch(excess -> excess.tier().name().equals(service.spec.name()));
    }

    private Optional<Double> load(Service service) {
        return healthy().load(service.spec);
    }

    private LoadModel healthy() {
        if (healthy == null) {
            List<ServiceSpec> all = spec.services().stream()
                    .map(each -> each.withServers(each.servers().withFaults(List.of())))
                    .toList();
            healthy = new LoadModel(new ServicesSpec(all, spec.measure()), TrialFindings.NOTHING);
        }
        return healthy;
    }

    /**
     * Returns what a fault does to calls; null unless it at least doubles the time of a request.
     *
     * @param share of the work of a request that is done by the service with the fault
     */
    private static CommonKind harm(Trouble trouble, double share) {
        if (trouble instanceof Trouble.Slow slow) {
            return (slow.factor() - 1) * share >= 1 ? CommonKind.SLOWED : null;
        }
        if (trouble instanceof Trouble.Pause) {
            return CommonKind.FROZEN;
        }
        return swallows(trouble) ? CommonKind.SWALLOWING : null;
    }

    private static boolean swallows(Trouble trouble) {
        return trouble instanceof Trouble.BlackHole || (trouble instanceof Trouble.Crash crash && crash.silent());
    }
}
