package dev.drydock.sim.registry.consul;

import org.apache.commons.math3.util.FastMath;

/**
 * How long a suspect has to refute before it counts as failed ({@code memberlist/suspicion.go}). The time falls from six
 * times its minimum to the minimum as other agents confirm the suspicion.
 *
 * @param agents number of agents in the cluster
 */
public record Suspicion(ConsulSpec.Gossip spec, int agents) {
    private static final int LONGEST = 6;

    /** Returns the number of confirmations that lead to the minimum; none are expected in a very small cluster. */
    public int confirmations() {
        int wanted = Math.max(0, spec.suspicion() - 2);
        return agents - 2 < wanted ? 0 : wanted;
    }

    /** Returns the time from the suspicion to the failure, in nanoseconds. */
    public long timeoutNanos(int confirmed) {
        double least = spec.suspicion() * Math.max(1, FastMath.log10(agents)) * spec.probeNanos();
        double share =
                confirmed >= confirmations() ? 1 : FastMath.log(confirmed + 1) / FastMath.log(confirmations() + 1);
        return Math.round(least * (LONGEST - share * (LONGEST - 1)));
    }
}
