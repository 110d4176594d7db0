package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;

/** Finds files of arrivals of which the run replays less than half, so that it may miss their busiest time. */
final class UnusedArrivals implements RemarkRule {
    private static final long SECOND = 1_000_000_000L;

    @Override
    public void check(VariantView view) {
        view.trial().services().ifPresent(all -> {
            for (ServiceSpec service : all.services()) {
                service.traffic()
                        .filter(traffic -> traffic.arrivals() instanceof ArrivalSpec.Trace)
                        .ifPresent(traffic -> check(
                                view,
                                "services." + service.name() + ".traffic.arrivals.trace",
                                RequestDraws.arrivals(service, traffic)));
            }
        });
        view.scenario().workload().ifPresent(load -> check(view, "workload.arrivals.trace", load.arrivals()));
    }

    private static void check(VariantView view, String key, ArrivalSpec arrivals) {
        if (!(arrivals instanceof ArrivalSpec.Trace trace)
                || (view.text(key).isEmpty() && !view.isSet(key + ".file"))) {
            return;
        }
        List<Long> times = trace.atNanos();
        long duration = view.scenario().durationNanos();
        long used = times.stream().filter(at -> at < duration).count();
        if (2 * used < times.size()) {
            view.remark(new Remark(
                    key,
                    "has " + times.size() + " arrivals, of which the run of " + Quantity.DURATION.print(duration)
                            + " replays only the first " + used,
                    "set duration: " + (times.getLast() / SECOND + 1) + "s to replay all, or keep only the period"
                            + " that you want in the file"));
        }
    }
}
