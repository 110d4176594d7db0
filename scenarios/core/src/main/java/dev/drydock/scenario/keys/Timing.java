package dev.drydock.scenario.keys;

import dev.drydock.protocol.About;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;
import java.util.OptionalLong;

/** The keys that say when a fault happens or a task is due: once, or repeatedly. */
record Timing(
        @About(value = "When it happens, if once.", example = "20s")
        Optional<Distribution> at,

        @About(value = "When it happens first, if repeatedly. Default: 0s.", example = "5s")
        OptionalLong fromNanos,

        @About(value = "Time from one start to the next.", example = "10s")
        Optional<Distribution> every,

        @About(
                value = "When the repetition ends; a fault that still lasts then ends too. Default: the end.",
                example = "50s")
        OptionalLong untilNanos) {

    Timing {
        boolean repeated = fromNanos.isPresent() || every.isPresent() || untilNanos.isPresent();
        if (at.isPresent() && repeated) {
            throw new IllegalArgumentException(
                    "give 'at' for once, or 'every' with 'from' and 'until' for repeatedly, not both");
        }
        if (at.isEmpty() && every.isEmpty()) {
            throw new IllegalArgumentException("has no time; add at: 20s for once, or every: 10s for repeatedly");
        }
    }

    static Timing once(Distribution at) {
        return new Timing(Optional.of(at), OptionalLong.empty(), Optional.empty(), OptionalLong.empty());
    }

    static Timing repeated(long fromNanos, Distribution every, OptionalLong untilNanos) {
        return new Timing(Optional.empty(), OptionalLong.of(fromNanos), Optional.of(every), untilNanos);
    }
}
