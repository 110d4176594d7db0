package dev.drydock.sim.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.math3.util.FastMath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The functions behind all samplers are as precise as those of the JDK, wherever a sampler may use them. */
class FastMathTest {
    private static final int POINTS = 100_000;

    static Stream<Arguments> functions() {
        return Stream.of(
                function("log", FastMath::log, StrictMath::log, 1e-300, 1e300),
                function("log10", FastMath::log10, StrictMath::log10, 1e-300, 1e300),
                function("exp", FastMath::exp, StrictMath::exp, 1e-300, 700),
                function("1 / exp", x -> FastMath.exp(-x), x -> StrictMath.exp(-x), 1e-300, 745),
                function("expm1", FastMath::expm1, StrictMath::expm1, 1e-300, 700),
                function("expm1 below 0", x -> FastMath.expm1(-x), x -> StrictMath.expm1(-x), 1e-300, 745),
                function("log1p", FastMath::log1p, StrictMath::log1p, 1e-300, 1e300),
                function("log1p below 0", x -> FastMath.log1p(-x), x -> StrictMath.log1p(-x), 1e-300, 1 - 0x1p-53),
                function("sin", FastMath::sin, StrictMath::sin, 1e-300, 1e6));
    }

    private static Arguments function(
            String name, DoubleUnaryOperator fast, DoubleUnaryOperator strict, double from, double to) {
        return Arguments.of(name, fast, strict, from, to);
    }

    /** Half of the arguments are spread over all magnitudes, half evenly. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void agreesWithTheJdk(String name, DoubleUnaryOperator fast, DoubleUnaryOperator strict, double from, double to) {
        RandomStream random = new RandomStream(name.hashCode());
        for (int i = 0; i < POINTS; i++) {
            double x = i % 2 == 0 ? between(random, from, to) : from + random.nextDouble() * (to - from);
            assertClose(fast.applyAsDouble(x), strict.applyAsDouble(x), 4, name + " of " + x);
        }
    }

    @Test
    void powersAgreeWithTheJdk() {
        RandomStream random = new RandomStream(1);
        for (int i = 0; i < POINTS; i++) {
            double base = between(random, 1e-9, 1e9);
            double exponent = between(random, 1e-9, 1e3) * (random.nextBoolean(0.5) ? 1 : -1);
            assertClose(
                    FastMath.pow(base, exponent),
                    StrictMath.pow(base, exponent),
                    4,
                    base + " to the power " + exponent);
        }
    }

    @Test
    void limitsAreThoseOfTheJdk() {
        double[] limits = {0, -0.0, 1, -1, 1e300, -1e300, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.NaN
        };
        for (double x : limits) {
            assertClose(FastMath.log(x), StrictMath.log(x), 0, "log of " + x);
            assertClose(FastMath.log1p(x), StrictMath.log1p(x), 0, "log1p of " + x);
            assertClose(FastMath.exp(x), StrictMath.exp(x), 1, "exp of " + x);
            assertClose(FastMath.expm1(x), StrictMath.expm1(x), 1, "expm1 of " + x);
            for (double y : limits) {
                assertClose(FastMath.pow(x, y), StrictMath.pow(x, y), 0, x + " to the power " + y);
            }
        }
    }

    private static double between(RandomStream random, double from, double to) {
        return from * StrictMath.exp(random.nextDouble() * (StrictMath.log(to) - StrictMath.log(from)));
    }

    private static void assertClose(double actual, double expected, int ulps, String what) {
        boolean close = Double.compare(actual, expected) == 0
                || (Double.isFinite(expected) && Math.abs(actual - expected) <= ulps * Math.ulp(expected));
        assertThat(close).as("%s: %s, not %s", what, actual, expected).isTrue();
    }
}
