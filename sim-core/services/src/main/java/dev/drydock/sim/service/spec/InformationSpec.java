package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;

/**
 * Age of the balancers' information about servers: the number of requests at a server, and their work. What they know
 * from their own attempts is always current (M. Mitzenmacher: "How useful is old information?", IEEE TPDS 11(1), 2000,
 * whose three models are a {@code refresh} of all servers together, one of each server apart, and an {@code age}).
 *
 * @param delay none when empty. A report that was overtaken by a later one of its server is ignored
 */
public record InformationSpec(
        @About(
                value =
                        "Interval at which servers report to a bulletin board that all balancers read. Default: at every change.",
                example = "1s")
        @Range(above = 0)
        Optional<Long> refreshNanos,

        @About(value = "Whether each server reports at its own times instead of all at once.", byDefault = "false")
        boolean apart,

        @About(value = "Delay of a report. Default: none.", example = "5ms")
        Optional<Distribution> delay,

        @About(value = "Share of reports that are lost.", byDefault = "0%", unit = Unit.SHARE) @Range(below = 1)
        double loss,

        @About(
                value = "Instead of reports: balancers see servers as they were this long ago.",
                example = "{ exponential: 1s }")
        Optional<Distribution> age) {
    /** Information is always current. */
    public static final InformationSpec LIVE =
            new InformationSpec(Optional.empty(), false, Optional.empty(), 0, Optional.empty());

    /** @throws IllegalArgumentException with a sentence for the user */
    public InformationSpec {
        Bounds.check(InformationSpec.class, refreshNanos, apart, delay, loss, age);
        if (apart && refreshNanos.isEmpty()) {
            throw new IllegalArgumentException("'apart' needs 'refresh', the interval of the reports");
        }
        if (age.isPresent() && (refreshNanos.isPresent() || delay.isPresent() || loss > 0)) {
            throw new IllegalArgumentException(
                    "information must have either 'age', or reports with 'refresh', 'delay' and 'loss'");
        }
        if (age.isPresent() && !Double.isFinite(age.get().mean())) {
            throw new IllegalArgumentException("the age of information must have a finite mean");
        }
    }
}
