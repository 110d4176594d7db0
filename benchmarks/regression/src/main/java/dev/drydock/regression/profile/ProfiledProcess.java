package dev.drydock.regression.profile;

import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A measured process with its recording.
 *
 * @param turns of this process only
 */
record ProfiledProcess(List<ProcessTurn> turns, Recording recording) {
    /** Scaling by this factor is too little to make an unchanged method stand out in a {@link ProfileComparison}. */
    private static final double MOST_ERROR = 1.15;

    /** Mean cost of a measured operation. Like the samples, it includes rare costs. */
    double perOperation(ProfiledCost cost) {
        List<ProcessTurn> measured = known(cost).filter(turn -> !turn.warmup()).toList();
        return measured.isEmpty() ? 0 : ProcessTurn.mean(measured, cost::of);
    }

    /**
     * Returns the most that the samples of this process can explain of the time of an operation. They miss some work, as in the
     * operating system, and the methods that they do show must not be charged for it.
     *
     * @param other a process whose operations take the given time
     */
    double sampledTime(ProfiledProcess other, double itsTime) {
        double ratio = sampled(ProfiledCost.TIME) / other.sampled(ProfiledCost.TIME);
        return Double.isFinite(ratio) ? ratio * itsTime : Double.POSITIVE_INFINITY;
    }

    /** Returns the bytes that the samples can explain. Their weights are bytes too, so they may be scaled up only a little. */
    double sampledBytes() {
        double sampled = sampled(ProfiledCost.BYTES);
        double measured = perOperation(ProfiledCost.BYTES);
        return sampled > 0 && measured > MOST_ERROR * sampled ? sampled : measured;
    }

    /** Returns true if the samples have bytes that the turns did not measure, such as those of a fixture's own threads. */
    boolean hasUnmeasuredBytes() {
        return sampled(ProfiledCost.BYTES) > MOST_ERROR * perOperation(ProfiledCost.BYTES);
    }

    ProfiledProcess withoutOtherThreads() {
        return new ProfiledProcess(
                turns,
                new Recording(
                        recording.time(),
                        recording.bytes().stream().filter(Sample::isInLoop).toList()));
    }

    /** Returns the weight of the samples per operation. */
    private double sampled(ProfiledCost cost) {
        return afterWarmup(cost).stream().mapToDouble(Sample::weight).sum()
                / known(cost)
                        .filter(turn -> !turn.warmup())
                        .mapToDouble(ProcessTurn::operations)
                        .sum();
    }

    private Stream<ProcessTurn> known(ProfiledCost cost) {
        return turns.stream().filter(turn -> Double.isFinite(cost.of(turn)));
    }

    /**
     * Cost of an operation by method.
     *
     * @param perOperation total cost
     */
    Profile profile(ProfiledCost cost, Attribution attribution, double perOperation) {
        return Profile.of(afterWarmup(cost), attribution, perOperation);
    }

    /**
     * Samples after the warm-up, during which the code was not yet compiled. Recordings do not contain the end of the
     * warm-up, but the turns show its share of the total cost.
     */
    private List<Sample> afterWarmup(ProfiledCost cost) {
        double all = 0;
        double warmup = 0;
        for (ProcessTurn turn : known(cost).toList()) {
            double spent = cost.of(turn) * turn.operations();
            all += spent;
            warmup += turn.warmup() ? spent : 0;
        }
        List<Sample> samples = cost.samples(recording);
        double skip = all == 0
                ? 0
                : warmup / all * samples.stream().mapToDouble(Sample::weight).sum();
        List<Sample> measured = new ArrayList<>();
        for (Sample sample : samples) {
            skip -= sample.weight();
            if (skip < 0) {
                measured.add(sample);
            }
        }
        return measured;
    }
}
