package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.record.Cause;
import dev.drydock.record.cause.ScalingKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.orchestration.KubeTerms.Autoscaler;
import dev.drydock.sim.orchestration.KubeTerms.Target;
import dev.drydock.sim.orchestration.QueueTarget;
import dev.drydock.sim.orchestration.Saturation;
import java.util.Optional;

/** Chooses why an autoscaler changed the number of replicas, or did not although it should have. */
final class ScalingRules {
    static final Cause UNREADY = Cause.of(ScalingKind.UNREADY.of());
    static final Cause PARTITIONS = Cause.of(ScalingKind.PARTITIONS.of());
    static final Cause PERSISTENT_LAG = Cause.of(ScalingKind.PERSISTENT_LAG.of());
    static final Cause NO_ROOM = Cause.of(ScalingKind.NO_ROOM.of());

    private ScalingRules() {}

    /**
     * A metric, with its target unless only manifests can set that.
     *
     * @param root what alone keeps it above its target; null if that is not known
     */
    record Metric(Term term, ScalingKind root) {
        Metric raisedBy(ScalingKind cause) {
            return new Metric(term, cause);
        }

        static Metric of(Target target) {
            Term term = switch (target.metric()) {
                case CPU_UTILISATION -> ScalingKind.CPU.of().keyed("autoscale.cpu", Term.share(target.value() / 1e2));
                case CPU_MILLIS -> ScalingKind.CPU.of();
                case MEMORY_UTILISATION -> ScalingKind.MEMORY.of();
                case REQUESTS -> ScalingKind.REQUESTS.of(target.value() / 1e3);
            };
            return new Metric(term, null);
        }

        static Metric of(QueueTarget target) {
            ScalingKind kind = target.count().isLag() ? ScalingKind.LAG : ScalingKind.QUEUE_LENGTH;
            return new Metric(kind.of(target.messages()), null);
        }

        /** Returns the cause of replicas that are added because of it, or removed. */
        Cause moves(boolean up) {
            return Cause.of(up && root != null ? root.of() : (up ? ScalingKind.HIGH : ScalingKind.LOW).of(term));
        }
    }

    static Cause warmUp(Autoscaler autoscaler) {
        return Cause.of(ScalingKind.WARM_UP.of(Term.time(autoscaler.up().stabilisationNanos())));
    }

    static Cause bounds(Autoscaler autoscaler, boolean up) {
        return Cause.of(up ? ScalingKind.BELOW_MIN.of(autoscaler.min()) : ScalingKind.ABOVE_MAX.of(autoscaler.max()));
    }

    /**
     * Returns what keeps CPU use from showing the load.
     *
     * @param usage that the autoscaler saw, in the unit of the target
     * @param grows true if the autoscaler still adds replicas
     * @param better the key of a target that would see the load; empty if none is known
     */
    static Cause saturated(Target target, long usage, Saturation saturation, boolean grows, String better) {
        Term metric = Metric.of(target).term();
        Term use = metric.key().isEmpty() ? ScalingKind.MILLICORES.of(usage) : Term.share(usage / 1e2);
        Term low = ScalingKind.LOW_CPU.of(metric, use, saturation.reason());
        return Cause.of(grows ? ScalingKind.CPU_LIMIT.of(use) : better.isEmpty() ? low : low.keyed(better));
    }

    /**
     * Returns the cause for a target that is a share of a request which a container does not state.
     *
     * @param alone true if the autoscaler has no other target
     */
    static Cause noRequest(Pod pod, RequestedResource request, Metric metric, boolean alone) {
        String key = request.resource();
        return Cause.of(ScalingKind.NO_REQUEST.of(
                pod.template().containers().size() > 1
                        ? ScalingKind.CONTAINER.of(request.missingIn(), pod.workload())
                        : pod.workload(),
                key.equals("cpu") ? "CPU" : key,
                alone ? Term.NOTHING : ScalingKind.ON_METRIC.of(metric.term()),
                key));
    }

    static Cause noMetric(String reason) {
        return Cause.of(ScalingKind.NO_METRIC.of(Term.quote(reason)));
    }

    /** Returns what kept the autoscaler from the number that its metrics called for; empty if it got that. */
    static Optional<Cause> limit(Autoscaler autoscaler, int wanted, Normalisation.Outcome outcome) {
        boolean up = wanted > outcome.replicas();
        int bound = up ? autoscaler.max() : autoscaler.min();
        if (wanted == outcome.replicas()) {
            return Optional.empty();
        } else if (outcome.replicas() == bound) {
            return Optional.of(Cause.of((up ? ScalingKind.MAX : ScalingKind.MIN).of(bound)));
        } else if (outcome.condition().equals(up ? Normalisation.UP_LIMIT : Normalisation.DOWN_LIMIT)) {
            return Optional.of(Cause.of(ScalingKind.RATE.of()));
        }
        Term window = Term.time((up ? autoscaler.up() : autoscaler.down()).stabilisationNanos());
        return Optional.of(Cause.of((up ? ScalingKind.STABILISE_UP : ScalingKind.STABILISE_DOWN).of(window)));
    }
}
