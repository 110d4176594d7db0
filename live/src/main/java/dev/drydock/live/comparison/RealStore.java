package dev.drydock.live.comparison;

import dev.drydock.record.Circumstance;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.util.FastMath;

/**
 * What is known beforehand about a real store, which runs other code than the simulation.
 *
 * @param name such as {@code etcd 3.4.23}
 */
record RealStore(String name) {
    /** The least standard deviation of an outage's logarithm. A model may hardly vary, as that of ZooKeeper does. */
    private static final double SPREAD = 0.3;

    static final String ASSUMPTION =
            "The outages of a real store are assumed to vary by at least 30 % from one to the next.";

    /** Returns the store of a live variant; empty for Drydock's own nodes, and for proxies. */
    static Optional<RealStore> of(RunRecord run, VariantRecord variant) {
        return Circumstance.SYSTEM
                .of(run)
                .filter(any -> variant.summary().stream()
                        .anyMatch(each -> each.measure().name().equals(Measures.LEADERLESS_TOTAL)))
                .map(RealStore::new);
    }

    /** Widens the interval of too few outages to show how they vary. */
    static ComparedSide outage(ComparedSide side, double confidence) {
        double errors = new NormalDistribution(null, 0, 1).inverseCumulativeProbability((1 + confidence) / 2);
        double factor = FastMath.exp(SPREAD * errors / Math.sqrt(side.samples()));
        return side.including(side.value() / factor, side.value() * factor);
    }

    List<Suggestion> suggestions() {
        return List.of(
                new Suggestion(
                        Cause.REAL_CLIENTS,
                        true,
                        "Clients of " + name
                                + " must find the new leader or reconnect, and give up a write whose outcome"
                                + " is unknown; simulated clients repeat it."),
                new Suggestion(
                        Cause.REAL_STORE,
                        true,
                        "The times that " + name
                                + " needs for its disk and CPU are not measured. The model has only"
                                + " those under nodes.disk and nodes.cpu; drydock calibrate fits them to this machine."));
    }
}
