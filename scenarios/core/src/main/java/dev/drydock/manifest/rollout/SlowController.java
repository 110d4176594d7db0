package dev.drydock.manifest.rollout;

import dev.drydock.orchestrator.deployment.ControllerWaits;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.UpdateVerdict;
import java.util.List;
import java.util.Optional;

/** Says that an update is slow because a Kubernetes controller holds back its requests. */
final class SlowController {
    /** A wait is named if it takes this share of the update. */
    private static final double SHARE = 0.25;

    /** A back-off of this length is always named, since a large update has many. */
    private static final double LONG_NANOS = 60e9;

    private SlowController() {}

    /** Returns a sentence; empty if no wait matters, or if the update has an ending that gives its own reason. */
    static Optional<String> in(VariantRecord variant, String workload) {
        UpdateVerdict verdict = new UpdateVerdict(variant, List.of(workload));
        if (verdict.failure().isPresent()) {
            return Optional.empty();
        }
        double least = SHARE * longest(verdict, Measures.ROLLOUT).orElse(Double.POSITIVE_INFINITY);
        return longest(verdict, ControllerWaits.BACK_OFF)
                .filter(nanos -> nanos >= Math.min(least, LONG_NANOS))
                .map(nanos -> "A full quota refuses new pods of " + workload + ", and Kubernetes backs off for up to "
                        + TimeText.rounded(nanos) + " before it tries again.")
                .or(() -> longest(verdict, ControllerWaits.RATE_LIMITED)
                        .filter(nanos -> nanos >= least)
                        .map(nanos ->
                                "Creating and deleting the pods of " + workload + " takes " + TimeText.rounded(nanos)
                                        + " at the rate limit of Kubernetes' controller (--kube-api-qps)."));
    }

    private static Optional<Double> longest(UpdateVerdict verdict, String measure) {
        return verdict.summary(verdict.workloads().getFirst(), measure)
                .map(MeasureSummary::max)
                .filter(nanos -> nanos > 0);
    }
}
