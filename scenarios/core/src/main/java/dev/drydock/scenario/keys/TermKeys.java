package dev.drydock.scenario.keys;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Range;
import dev.drydock.scenario.ContainerValues.PodManagement;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.KubeTerms.Autoscaler;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Metric;
import dev.drydock.sim.orchestration.KubeTerms.ScalingRules;
import dev.drydock.sim.orchestration.KubeTerms.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Settings of workloads for orchestrators of which scenario files have only a part; manifests have all. */
final class TermKeys {
    private TermKeys() {}

    static final Form<Dependency> DEPENDENCY = OptionKeys.of(Needed.class)
            .as(
                    needed -> new Dependency(needed.on(), needed.condition(), true),
                    dependency -> new Needed(dependency.on(), dependency.condition()));

    static final Form<Autoscaler> AUTOSCALE = OptionKeys.of(Scaling.class).as(Scaling::autoscaler, Scaling::of);

    static final Form<Budget> BUDGET = OptionKeys.of(Allowed.class)
            .as(
                    allowed -> new Budget(allowed.minAvailable(), allowed.maxUnavailable()),
                    budget -> new Allowed(budget.minAvailable(), budget.maxUnavailable()));

    /** Spelled as in Kubernetes manifests. */
    static final Form<PodManagement> POD_MANAGEMENT = Forms.constant(
            "a pod management policy",
            PodManagement.class,
            policy -> policy == PodManagement.PARALLEL ? "Parallel" : "OrderedReady");

    private record Needed(
            @About(value = "The other workload.", example = "db")
            String on,

            @About(value = "The state it must have reached: started, healthy or completed.", byDefault = "started")
            Dependency.Condition condition) {}

    private record Allowed(
            @About(value = "Pods that must remain.", example = "2")
            Optional<IntOrPercent> minAvailable,

            @About(value = "Pods that may be missing.", example = "1")
            Optional<IntOrPercent> maxUnavailable) {
        Allowed {
            if (minAvailable.isPresent() == maxUnavailable.isPresent()) {
                throw new IllegalArgumentException("a budget must have either minAvailable or maxUnavailable");
            }
        }
    }

    private record Scaling(
            @About(value = "Minimum number of replicas.", byDefault = "1") @Range(min = 1)
            int min,

            @About(value = "Maximum number of replicas.", example = "10") @Range(min = 1)
            int max,

            @About(
                    value = "Target for the mean CPU use, as a share of the requested CPU.",
                    example = "70%",
                    unit = Unit.SHARE)
            Optional<Double> cpu,

            @About(
                    value = "Target for the mean requests per second of each replica.",
                    example = "100/s",
                    unit = Unit.PER_SECOND)
            Optional<Double> requests,

            @About(
                    value = "Scales up to the lowest number wanted during this time.",
                    byDefault = "0s",
                    unit = Unit.NANOS)
            long stabiliseUp,

            @About(
                    value = "Scales down to the highest number wanted during this time.",
                    byDefault = "300s",
                    unit = Unit.NANOS)
            long stabiliseDown) {

        Scaling {
            if (min > max) {
                throw new IllegalArgumentException("min must be at most max, which is " + max + ", not " + min);
            }
            if (cpu.isEmpty() && requests.isEmpty()) {
                throw new IllegalArgumentException("an autoscaler needs a target: give cpu, requests or both");
            }
        }

        private Autoscaler autoscaler() {
            List<Target> targets = new ArrayList<>();
            cpu.ifPresent(share -> targets.add(new Target(Metric.CPU_UTILISATION, Math.round(100 * share))));
            requests.ifPresent(rate -> targets.add(new Target(Metric.REQUESTS, Math.round(1e3 * rate))));
            return new Autoscaler(
                    min,
                    max,
                    targets,
                    new ScalingRules(stabiliseUp, ScalingRules.UP.select(), ScalingRules.UP.policies()),
                    new ScalingRules(stabiliseDown, ScalingRules.DOWN.select(), ScalingRules.DOWN.policies()));
        }

        private static Scaling of(Autoscaler autoscaler) {
            return new Scaling(
                    autoscaler.min(),
                    autoscaler.max(),
                    target(autoscaler, Metric.CPU_UTILISATION).map(percent -> percent / 100.0),
                    target(autoscaler, Metric.REQUESTS).map(milli -> milli / 1e3),
                    autoscaler.up().stabilisationNanos(),
                    autoscaler.down().stabilisationNanos());
        }

        private static Optional<Long> target(Autoscaler autoscaler, Metric metric) {
            return autoscaler.targets().stream()
                    .filter(target -> target.metric() == metric)
                    .map(Target::value)
                    .findFirst();
        }
    }
}
