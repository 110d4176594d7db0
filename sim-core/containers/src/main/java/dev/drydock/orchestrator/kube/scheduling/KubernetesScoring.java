package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Kubernetes' scheduler as a placement policy: its filters, its scores with the default weights, its draw among the
 * best.
 */
public final class KubernetesScoring extends Described<KubernetesScoring.Options>
        implements PlacementPolicyProvider<KubernetesScoring.Options> {

    /**
     * Options of the policy.
     *
     * @param strategy how free resources of a node are scored
     * @param balanceScore what the plugin for balanced allocation scores
     */
    public record Options(
            @About("how free resources are scored: least-allocated spreads load, most-allocated packs it")
            FitStrategy strategy,

            @About("what NodeResourcesBalancedAllocation scores: result, the balance of a machine with the pod, as up"
                    + " to 1.35; improvement, how much the pod improves the balance, as since 1.36")
            BalanceScore balanceScore) {}

    public KubernetesScoring() {
        super(
                "kubernetes",
                "Kubernetes' filters and scores, with the default weights",
                "kubernetes/kubernetes, pkg/scheduler/schedule_one.go and framework/plugins",
                new Options(FitStrategy.LEAST_ALLOCATED, BalanceScore.RESULT));
    }

    @Override
    public PlacementPolicy create(Options options) {
        return new KubernetesPolicy(options.strategy(), options.balanceScore());
    }
}
