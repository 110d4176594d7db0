package dev.drydock.sim.service.load;

import dev.drydock.engine.server.Trouble;
import dev.drydock.record.FaultBand;
import dev.drydock.sim.fault.RecurringFaults.Recurring;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.Saturation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/** Sorts the faults and spikes of a service into those that pass within the load and those that stay. Random times count as their means. */
public final class Disturbances {
    private final ServiceSpec service;
    private final long end;

    /** Looks at a service whose load ends at this time. */
    public Disturbances(ServiceSpec service, long end) {
        this.service = service;
        this.end = end;
    }

    /** Returns the faults, outages and spikes that are over by the end of the load; see {@link Saturation#spike}. */
    public List<FaultBand> passing(DoublePredicate tooMuch) {
        List<FaultBand> bands = new ArrayList<>();
        all().filter(this::passes)
                .forEach(fault ->
                        bands.add(new FaultBand("fault", (long) fault.at().mean(), (long) until(fault))));
        service.traffic()
                .flatMap(traffic -> Saturation.spike(traffic.arrivals(), end, tooMuch))
                .ifPresent(bands::add);
        return bands;
    }

    /** Returns true if all that faults leave behind is slower servers: no server is missing, and no request lacks its answer. */
    boolean onlySlowServers() {
        return service.contents().outages().stream().allMatch(this::passes)
                && faults().allMatch(fault -> passes(fault)
                        ? !swallows(fault) && !(fault.trouble() instanceof Trouble.Leak)
                        : stays(fault) && fault.trouble() instanceof Trouble.Slow);
    }

    /** Returns true if a fault stays for good and no other is still to change, so that the servers stay as the load leaves them. */
    boolean settle() {
        return faults().anyMatch(Disturbances::stays) && faults().allMatch(fault -> stays(fault) || passes(fault));
    }

    /** Returns true if servers go on taking requests without working on them or answering. */
    boolean swallow() {
        return faults().anyMatch(fault -> !passes(fault) && swallows(fault));
    }

    private boolean swallows(ServerFault fault) {
        return fault.trouble() instanceof Trouble.BlackHole
                || (service.broker().isEmpty() && fault.trouble() instanceof Trouble.Crash crash && crash.silent());
    }

    private Stream<ServerFault> faults() {
        return service.servers().faults().stream();
    }

    private Stream<Recurring> all() {
        return Stream.concat(faults(), service.contents().outages().stream());
    }

    private boolean passes(Recurring fault) {
        return fault.every().isEmpty() && fault.lasting().isPresent() && until(fault) <= end;
    }

    private static boolean stays(Recurring fault) {
        return fault.every().isEmpty() && fault.lasting().isEmpty();
    }

    private static double until(Recurring fault) {
        return fault.at().mean() + fault.lasting().orElseThrow().mean();
    }
}
