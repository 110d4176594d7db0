package dev.drydock.orchestrator.kube.deployment;

import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;

/**
 * The limits of a rolling update in pods: percentages of surge are rounded up, those of unavailability down, and if
 * both are 0, one pod may be unavailable (kubernetes/kubernetes, pkg/controller/deployment/util, ResolveFenceposts).
 *
 * @param surge number of pods allowed beyond the wanted ones
 * @param unavailable number of wanted pods that may be missing
 */
public record Fenceposts(int surge, int unavailable) {

    /** Returns the limits for this number of wanted pods. */
    public static Fenceposts resolve(IntOrPercent maxSurge, IntOrPercent maxUnavailable, int desired) {
        int surge = maxSurge.roundedUp(desired);
        int unavailable = maxUnavailable.roundedDown(desired);
        return new Fenceposts(surge, surge == 0 && unavailable == 0 ? 1 : unavailable);
    }

    /**
     * Returns the limits of a Deployment: 0 unless its strategy is a rolling update, and never more unavailable than
     * wanted (MaxSurge, MaxUnavailable).
     */
    public static Fenceposts of(Rollout rollout, int desired) {
        if (rollout.strategy() != Strategy.ROLLING_UPDATE) {
            return new Fenceposts(0, 0);
        }
        Fenceposts resolved = resolve(rollout.maxSurge(), rollout.maxUnavailable(), desired);
        return new Fenceposts(resolved.surge(), Math.min(resolved.unavailable(), desired));
    }
}
