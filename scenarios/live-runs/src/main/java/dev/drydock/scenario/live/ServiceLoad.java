package dev.drydock.scenario.live;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.WorkPer;
import dev.drydock.sim.service.traffic.TrafficScript;
import java.util.List;
import java.util.stream.IntStream;

/** The clients of a service as one process. The requests are those of the simulator for the same seed. */
final class ServiceLoad {

    private final ServiceSpec spec;
    private final MeasureSpec measure;
    private final long seed;

    ServiceLoad(ServiceSpec spec, MeasureSpec measure, long seed) {
        this.spec = spec;
        this.measure = measure;
        this.seed = seed;
    }

    TrafficPart part(List<Address> balancers) {
        TrafficScript script = TrafficScript.draw(spec, seed, measure.durationNanos());
        return new TrafficPart(
                spec.name(),
                new TrafficPart.Script(
                        script.clients(),
                        Longs.of(script.arrivals()),
                        Longs.of(script.thinks()),
                        Longs.of(script.works()),
                        Longs.of(script.keys()),
                        Longs.of(script.priorities()),
                        Longs.of(script.balancers()),
                        furtherWorks(script)),
                measure.durationNanos(),
                balancers,
                TrialData.Served.PATIENCE_NANOS,
                LoadBounds.DEFAULT);
    }

    /** Work of the second and later attempts, for as many attempts as a request may have and the plan can hold. */
    private List<Longs> furtherWorks(TrafficScript script) {
        int attempts = worksPerRequest(spec);
        int room = Math.max(2, 1 + Longs.MOST / Math.max(1, script.size()));
        return IntStream.range(1, Math.min(attempts, room))
                .mapToObj(attempt -> Longs.of(script.works(attempt)))
                .toList();
    }

    /** Returns how many attempts of a request can have their own work. */
    static int worksPerRequest(ServiceSpec spec) {
        return spec.workPer() == WorkPer.ATTEMPT
                ? spec.caller()
                        .filter(CallerOptions.class::isInstance)
                        .map(CallerOptions.class::cast)
                        .map(CallerOptions::mostAttempts)
                        .orElse(1)
                : 1;
    }

    /** Returns the number of requests that were to be sent; in a closed loop, those that were. */
    long offered(List<Request> sent) {
        int planned = TrafficScript.draw(spec, seed, measure.durationNanos()).arrivals().length;
        return planned > 0 ? planned : sent.size();
    }

    List<Request> requests(LoadResults results) {
        return results.requests().stream().map(LoadResults.Answered::request).toList();
    }
}
