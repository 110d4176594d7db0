package dev.drydock.live.calibration;

import dev.drydock.live.calibration.Calibration.Check;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.MatrixUtils;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.RealVector;
import org.apache.commons.math3.util.FastMath;

/**
 * Finds the costs with which the simulation performs as the live group did at each load.
 *
 * <p>A regression on the store's own counts would not do, because the simulated protocol forms other batches and sends other
 * messages. So this is least squares over simulations, by damped Gauss-Newton steps on the logarithms of the costs. A weak pull
 * towards the first guess decides what the measurements leave open.
 */
final class CostFit {

    // The relative errors that count alike.
    private static final double THROUGHPUT_ERROR = 0.05;
    private static final double PROCESSOR_ERROR = 0.05;
    private static final double MEDIAN_ERROR = 0.1;
    private static final double SYNCS_ERROR = 0.2;
    private static final double GUESS_ERROR = 1.5;

    /** The guess of a sync is measured, but includes processor time and waits for a core, which the model adds. */
    private static final double SYNC_GUESS_ERROR = 0.5;

    /** A share of the measured processor time. Costs should explain that time, unless the latencies speak against it. */
    private static final double BACKGROUND_ERROR = 0.25;

    /** Large enough to stand out from the noise of a short simulation; downwards, so that it overloads nothing. */
    private static final double PROBE = -0.5;

    /** The first guess may overload the simulated group, where no small change shows the way. */
    private static final double START = -0.4;

    private static final double LONGEST_STEP = 0.8;
    private static final double[] DAMPINGS = {0, 3, 30, 300};
    private static final int MOST_STEPS = 10;
    private static final double LEAST_GAIN = 0.01;

    private final List<MeasuredLoad> loads;
    private final Costs guess;
    private final List<CostKey> keys;

    /** @param uncertainty of each cost: the factor that corresponds to one standard error */
    record Solution(Costs costs, Map<CostKey, Double> uncertainty, Background background, List<Check> checks) {}

    /** @param logs of the costs, relative to the guess */
    private record Point(RealVector logs, RealVector errors, Background background, List<Check> checks) {}

    CostFit(List<MeasuredLoad> loads, Costs guess) {
        this.loads = loads;
        this.guess = guess;
        this.keys = List.copyOf(guess.nanos().keySet());
    }

    Solution solve() {
        Point at = point(new ArrayRealVector(keys.size(), START));
        for (int step = 1; ; step++) {
            RealMatrix slopes = slopes(at);
            Optional<Point> next = better(at, slopes);
            at = next.orElse(at);
            if (next.isEmpty() || step == MOST_STEPS) {
                return new Solution(costs(at.logs()), uncertainty(slopes), at.background(), at.checks());
            }
        }
    }

    private RealMatrix slopes(Point at) {
        double[][] byKey = IntStream.range(0, keys.size())
                .parallel()
                .mapToObj(key -> slopes(at, key))
                .toArray(double[][]::new);
        return MatrixUtils.createRealMatrix(byKey).transpose();
    }

    private double[] slopes(Point at, int key) {
        RealVector moved = at.logs().copy();
        moved.addToEntry(key, PROBE);
        return point(moved)
                .errors()
                .subtract(at.errors())
                .mapDivide(FastMath.expm1(PROBE))
                .toArray();
    }

    /** Returns the least damped step that gains enough; empty if none does. */
    private Optional<Point> better(Point at, RealMatrix slopes) {
        return DoubleStream.of(DAMPINGS)
                .mapToObj(damping -> inverse(slopes, damping).operate(slopes.preMultiply(at.errors())))
                .map(step -> point(at.logs().subtract(step.map(each -> Math.clamp(each, -LONGEST_STEP, LONGEST_STEP)))))
                .filter(tried -> tried.errors().getNorm()
                        < (1 - LEAST_GAIN) * at.errors().getNorm())
                .findFirst();
    }

    private RealMatrix inverse(RealMatrix slopes, double damping) {
        return MatrixUtils.inverse(slopes.transpose()
                .multiply(slopes)
                .add(MatrixUtils.createRealIdentityMatrix(keys.size()).scalarMultiply(damping)));
    }

    private Map<CostKey, Double> uncertainty(RealMatrix slopes) {
        RealMatrix covariance = inverse(slopes, 0);
        Map<CostKey, Double> factors = new EnumMap<>(CostKey.class);
        for (int key = 0; key < keys.size(); key++) {
            factors.put(keys.get(key), FastMath.exp(Math.sqrt(covariance.getEntry(key, key))));
        }
        return factors;
    }

    private Costs costs(RealVector logs) {
        Map<CostKey, Double> nanos = new EnumMap<>(guess.nanos());
        nanos.replaceAll((key, guessed) -> guessed * FastMath.exp(logs.getEntry(keys.indexOf(key))));
        return new Costs(nanos, guess.syncSpread(), guess.sharedCores());
    }

    private Point point(RealVector logs) {
        Costs costs = costs(logs);
        List<Performance> simulated =
                loads.stream().map(load -> load.simulated(costs)).toList();
        List<Performance> measured =
                loads.stream().map(MeasuredLoad::performance).toList();
        Background background = Background.between(simulated, measured);
        List<Check> checks = IntStream.range(0, loads.size())
                .mapToObj(i -> new Check(
                        loads.get(i).load().label(),
                        measured.get(i),
                        background.addedTo(simulated.get(i), measured.get(i).throughput())))
                .toList();
        DoubleStream ofLoads = checks.stream().flatMapToDouble(check -> errors(check.simulated(), check.measured()));
        DoubleStream ofBackground = DoubleStream.of(
                backgroundError(background.leaderCores(), measured, Performance::leaderNanos),
                backgroundError(background.followerCores(), measured, Performance::followerNanos));
        DoubleStream ofGuess = IntStream.range(0, keys.size())
                .mapToDouble(
                        key -> logs.getEntry(key) / (keys.get(key) == CostKey.SYNC ? SYNC_GUESS_ERROR : GUESS_ERROR));
        return new Point(
                logs,
                new ArrayRealVector(DoubleStream.concat(ofLoads, DoubleStream.concat(ofBackground, ofGuess))
                        .toArray()),
                background,
                checks);
    }

    private static double backgroundError(
            double cores, List<Performance> measured, ToDoubleFunction<Performance> nanos) {
        double used = measured.stream()
                .mapToDouble(each -> nanos.applyAsDouble(each) * each.throughput() / 1e9)
                .average()
                .orElseThrow();
        return used > 0 ? cores / used / BACKGROUND_ERROR : 0;
    }

    private static DoubleStream errors(Performance simulated, Performance measured) {
        return DoubleStream.of(
                error(simulated.throughput(), measured.throughput(), THROUGHPUT_ERROR),
                error(simulated.medianNanos(), measured.medianNanos(), MEDIAN_ERROR),
                error(simulated.leaderNanos(), measured.leaderNanos(), PROCESSOR_ERROR),
                error(simulated.followerNanos(), measured.followerNanos(), PROCESSOR_ERROR),
                error(simulated.syncs(), measured.syncs(), SYNCS_ERROR));
    }

    /** Beyond three units an error grows slowly, so that a figure which the model cannot reach does not spoil the others. */
    private static double error(double simulated, double measured, double unit) {
        return measured > 0 ? 3 * FastMath.asinh(FastMath.log(Math.max(1e-6, simulated / measured)) / unit / 3) : 0;
    }
}
