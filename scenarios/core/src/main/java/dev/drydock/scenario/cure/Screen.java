package dev.drydock.scenario.cure;

import java.util.List;
import java.util.Optional;

/**
 * The few first trials on which changes are compared.
 *
 * @param base their result without a change, which fails
 */
record Screen(Failure failure, Reruns reruns, Rerun base) {
    /** A change that covers less than this share of the distance to passing makes no difference. */
    static final double LEAST_GAIN = 0.1;

    /** One trial says too little if trials deviate by more than this share of their mean. */
    private static final double NOISY = 0.4;

    /** Takes as many trials as show the failure; empty if the run's trials do not repeat it. */
    static Optional<Screen> of(Failure failure, Reruns reruns) {
        boolean noisy = failure.valueIn(failure.record())
                .filter(all -> Rerun.deviation(all) > NOISY * all.mean().value())
                .isPresent();
        int trials = noisy ? 2 : 1;
        Optional<Rerun> base = reruns.of(List.of(), trials);
        while (base.filter(Rerun::passes).isPresent() && trials < failure.trials()) {
            trials = Math.min(2 * trials, failure.trials());
            base = reruns.of(List.of(), trials);
        }
        return base.filter(each -> !each.passes()).map(each -> new Screen(failure, reruns, each));
    }

    int trials() {
        return base.record().trialsDone();
    }

    Optional<Rerun> with(List<String> set) {
        return reruns.of(set, trials());
    }
}
