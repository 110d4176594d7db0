package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;

/**
 * Finds files of arrivals that do not fit the run. If it replays less than half, it may miss their busiest time; if they end
 * early, the idle rest lowers all rates.
 */
final class UnusedArrivals implements RemarkRule {
    private static final long SECOND = 1_000_000_000L;

    /** The share of the measured time after the last arrival from which on rates are misleading. */
    private static final double IDLE = 0.2;

    @Override
    public void check(VariantView view) {
        view.trial().services().ifPresent(all -> {
            for (ServiceSpec service : all.services()) {
                service.traffic()
                        .filter(traffic -> traffic.arrivals() instanceof ArrivalSpec.Trace)
                        .ifPresent(traffic ->
                                check(view, service.arrivalsKey() + ".trace", RequestDraws.arrivals(service, traffic)));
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
        if (times.isEmpty()) {
            return;
        }
        long duration = view.scenario().durationNanos();
        long used = times.stream().filter(at -> at < duration).count();
        long measured = duration - view.trial().measure().warmupNanos();
        long idle = Math.min(measured, duration - times.getLast());
        if (used > 0 && (double) idle > IDLE * (double) measured && idle > 2 * times.getLast() / times.size()) {
            view.remark(new Remark(
                    key,
                    "ends before " + (times.getLast() / SECOND + 1) + "s of the run's "
                            + Quantity.DURATION.print(duration)
                            + ", so rates and utilisation are means over a time that is "
                            + Math.round(100.0 * (double) idle / (double) measured) + "% idle",
                    "set duration: " + (times.getLast() / SECOND + 1) + "s"
                            + (idle == measured ? " and a shorter measure.warmup" : "")));
        } else if (2 * used < times.size()) {
            view.remark(new Remark(
                    key,
                    "has " + times.size() + " arrivals, of which the run of " + Quantity.DURATION.print(duration)
                            + " replays only the first " + used,
                    "set duration: " + (times.getLast() / SECOND + 1) + "s to replay all, or keep only the period"
                            + " that you want in the file"));
        }
    }
}
