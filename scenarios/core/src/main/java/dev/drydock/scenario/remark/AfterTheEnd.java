package dev.drydock.scenario.remark;

import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.TimeShape;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.operator.OperatorSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.ListedRequest;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;

/** Finds faults, tasks of the operator, changes and phases of the load that begin after the end of the run. */
final class AfterTheEnd implements RemarkRule {

    @Override
    public void check(VariantView view) {
        List<FaultSpec> faults = view.scenario().faults();
        for (int i = 0; i < faults.size(); i++) {
            check(view, "faults[" + i + "]", begin(faults.get(i)));
        }
        List<OperatorSpec> tasks = view.scenario().operator();
        for (int i = 0; i < tasks.size(); i++) {
            check(view, "operator[" + i + "]", begin(tasks.get(i)));
        }
        view.scenario().machines().ifPresent(machines -> {
            for (int i = 0; i < machines.faults().size(); i++) {
                check(
                        view,
                        "machines.faults[" + i + "]",
                        earliest(machines.faults().get(i).at()));
            }
        });
        view.scenario().nodes().flatMap(Nodes::deployed).ifPresent(deployed -> {
            for (int i = 0; i < deployed.changes().size(); i++) {
                check(
                        view,
                        "nodes.changes[" + i + "]",
                        earliest(deployed.changes().get(i).at()));
            }
        });
        for (ServiceSpec service : view.scenario().services()) {
            for (int i = 0; i < service.servers().faults().size(); i++) {
                check(
                        view,
                        service.serversKey() + ".faults[" + i + "]",
                        earliest(service.servers().faults().get(i).at()));
            }
            service.queue().ifPresent(queue -> contents(view, service.key(), queue.contents()));
            service.traffic().ifPresent(traffic -> arrivals(view, service.arrivalsKey(), traffic.arrivals()));
        }
        view.scenario().workload().ifPresent(load -> arrivals(view, "workload.arrivals", load.arrivals()));
        List<ListedRequest> requests =
                view.scenario().workload().flatMap(WorkloadSpec::requests).orElse(List.of());
        for (int i = 0; i < requests.size(); i++) {
            check(view, "workload.requests[" + i + "]", requests.get(i).atNanos());
        }
    }

    private static void contents(VariantView view, String key, QueueSpec.Contents contents) {
        for (int i = 0; i < contents.outages().size(); i++) {
            check(
                    view,
                    key + ".outages[" + i + "]",
                    earliest(contents.outages().get(i).at()));
        }
        contents.poison()
                .map(QueueSpec.Poison::at)
                .filter(times -> !times.isEmpty())
                .ifPresent(times -> {
                    long last = times.getLast();
                    if (last >= view.scenario().durationNanos()) {
                        view.remark(new Remark(
                                key + ".poison.at",
                                "has " + Quantity.DURATION.print(last) + ", when publishing has ended",
                                "choose an earlier time, or set a longer duration"));
                    }
                });
    }

    /**
     * Finds spikes that begin too late, and points of a profile whose predecessor is already after the end of the run.
     */
    private static void arrivals(VariantView view, String key, ArrivalSpec arrivals) {
        if (!(arrivals instanceof ArrivalSpec.Profile profile)) {
            return;
        }
        List<ArrivalSpec.Point> points = profile.points();
        if (view.isSet(key + ".spike")) {
            check(
                    view,
                    key + ".spike",
                    points.get(Math.min(1, points.size() - 1)).atNanos());
        }
        for (int i = 1; i < points.size(); i++) {
            if (points.get(i - 1).atNanos() >= view.scenario().durationNanos()) {
                check(view, key + ".profile[" + i + "]", points.get(i).atNanos());
            }
        }
    }

    private static void check(VariantView view, String key, long begin) {
        long duration = view.scenario().durationNanos();
        if (begin >= duration) {
            view.remark(
                    key,
                    "it starts at " + Quantity.DURATION.print(begin) + ", but the run ends at "
                            + Quantity.DURATION.print(duration),
                    "start it earlier, or set a longer duration");
        } else if (begin > 0 && view.scenario().measure().untilLeader()) {
            view.remark(new Remark(
                    key,
                    "may never happen: it begins at " + Quantity.DURATION.print(begin)
                            + ", and a trial ends with its first leader",
                    "remove measure.until"));
        }
    }

    private static long begin(FaultSpec fault) {
        return switch (fault) {
            case FaultSpec.Once once -> earliest(once.at());
            case FaultSpec.Repeated repeated -> repeated.fromNanos();
            case FaultSpec.RollingRestart rolling -> rolling.fromNanos();
            case FaultSpec.RandomFaults random -> random.fromNanos();
        };
    }

    private static long begin(OperatorSpec task) {
        return switch (task) {
            case OperatorSpec.Once once -> earliest(once.at());
            case OperatorSpec.Repeated repeated -> repeated.fromNanos();
            case OperatorSpec.RandomTasks random -> random.fromNanos();
        };
    }

    /** The earliest time that a distribution can return, as far as its shape shows. */
    private static long earliest(Distribution time) {
        return time instanceof Drawn drawn
                ? switch (drawn.shape()) {
                    case TimeShape.Constant constant -> constant.nanos();
                    case TimeShape.Uniform uniform -> uniform.minNanos();
                    default -> 0;
                }
                : 0;
    }
}
