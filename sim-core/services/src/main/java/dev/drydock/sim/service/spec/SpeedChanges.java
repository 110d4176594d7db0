package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.util.FastMath;

/** Changes of a server's speed that do not depend on its load. Each is a factor on its usual speed; they multiply. */
public record SpeedChanges(
        @About(
                value = "A server is slow after each start. Default: it has its full speed.",
                example = "{ from: 10%, over: 30s }")
        Optional<Warmup> warmup,

        @About(value = "The speed changes linearly between these points, from 1 at the start.", byDefault = "[]")
        List<DriftPoint> drift,

        @About(
                value = "The speed varies at random. Default: it does not.",
                example = "{ sigma: 0.3, every: { exponential: 1s } }")
        Optional<Noise> noise,

        @About(
                value =
                        "A server pauses from time to time, as for garbage collection; each at its own phase. Default: never.",
                example = "{ every: { exponential: 10s }, lasting: 200ms }")
        Optional<Pauses> pauses) {
    /** No changes. */
    public static final SpeedChanges NONE =
            new SpeedChanges(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

    public SpeedChanges {
        drift = List.copyOf(drift);
        long last = 0;
        for (DriftPoint point : drift) {
            if (point.atNanos() <= last) {
                throw new IllegalArgumentException("the times of a drift must ascend, the first being after 0s");
            }
            last = point.atNanos();
        }
    }

    /** How the speed rises after a start. */
    public enum Curve {
        /** At a constant rate. */
        LINEAR,
        /** Fast at first: the missing part decays exponentially, to 1/150 at the end. */
        EXPONENTIAL
    }

    /** A server is slow when it starts: caches are empty, code is not compiled. */
    public record Warmup(
            @About(value = "Share of its speed at the start.", example = "10%", unit = Unit.SHARE) @Range(above = 0)
            double from,

            @About(value = "Time until it has its full speed.", example = "30s") @Range(above = 0)
            long overNanos,

            @About(value = "linear, or exponential: fast at first.", byDefault = "linear")
            Curve curve) {
        private static final double TIME_CONSTANTS = 5;

        public Warmup {
            Bounds.check(Warmup.class, from, overNanos, curve);
        }

        /** Returns the factor after this share of the warm-up, 0 to 1. */
        public double at(double share) {
            double missing = curve == Curve.LINEAR ? 1 - share : FastMath.exp(-TIME_CONSTANTS * share);
            return 1 - (1 - from) * missing;
        }
    }

    /** The factor at one time of the run. */
    public record DriftPoint(
            @About(value = "Time since the start of the run.", example = "60s")
            long atNanos,

            @About(value = "Factor on the usual speed at that time.", example = "0.5") @Range(above = 0, max = 1e6)
            double speed) {
        public DriftPoint {
            Bounds.check(DriftPoint.class, atNanos, speed);
        }
    }

    /** A server pauses from time to time, as for garbage collection. */
    public record Pauses(
            @About(value = "Time from the end of one pause to the start of the next.", example = "{ exponential: 10s }")
            Distribution every,

            @About(value = "Duration of a pause.", example = "200ms")
            Distribution lasting) {
        public Pauses {
            if (!(every.mean() > 0)) {
                throw new IllegalArgumentException("the time between pauses must be above 0");
            }
        }
    }

    static void requireFactor(double factor) {
        if (!(factor > 0 && factor <= 1e6)) {
            throw new IllegalArgumentException("a speed must be above 0 and at most 1000000, not " + factor);
        }
    }
}
