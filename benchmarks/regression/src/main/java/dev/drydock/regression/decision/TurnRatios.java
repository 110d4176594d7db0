package dev.drydock.regression.decision;

import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.util.FastMath;

/**
 * Compares the turns of two builds in one round. Each turn is compared only with the turns of the other build just
 * before and after it, because the speed of a shared machine is stable over that time, but not over a whole round.
 */
public final class TurnRatios {
    private TurnRatios() {}

    /**
     * Median of {@code ln(new time / old time)} over all adjacent turns of two sides. Turns of other sides and of the
     * warm-up are ignored. Empty if no two adjacent turns have a time by this clock.
     *
     * @param turns of one round, in chronological order
     */
    public static OptionalDouble median(List<ProcessTurn> turns, int oldSide, int newSide, Clock clock) {
        DoubleStream.Builder ratios = DoubleStream.builder();
        ProcessTurn before = null;
        for (ProcessTurn turn : turns) {
            if (turn.warmup() || (turn.side() != oldSide && turn.side() != newSide)) {
                continue;
            }
            if (before != null && before.side() != turn.side()) {
                double ratio = FastMath.log(clock.nanos(turn) / clock.nanos(before));
                ratios.add(turn.side() == newSide ? ratio : -ratio);
            }
            before = turn;
        }
        // A turn without a time, for example because no operation finished, gives no finite ratio.
        double[] finite = ratios.build().filter(Double::isFinite).toArray();
        return finite.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(new Median().evaluate(finite));
    }

    /**
     * Returns {@code ln(new time / old time)} of all time over all operations, as in JMH's score. Unlike the median, this
     * includes costs that fall into few turns. Only turns with a neighbour of the other side count.
     *
     * @param nanos time of an operation in a turn
     */
    static OptionalDouble total(
            List<ProcessTurn> turns, int oldSide, int newSide, ToDoubleFunction<ProcessTurn> nanos) {
        List<ProcessTurn> measured = turns.stream()
                .filter(turn -> !turn.warmup() && (turn.side() == oldSide || turn.side() == newSide))
                .filter(turn -> turn.operations() > 0 && Double.isFinite(nanos.applyAsDouble(turn)))
                .toList();
        List<ProcessTurn> ofOld = new ArrayList<>();
        List<ProcessTurn> ofNew = new ArrayList<>();
        for (int i = 0; i < measured.size(); i++) {
            ProcessTurn turn = measured.get(i);
            if (measured.get(Math.max(0, i - 1)).side() != turn.side()
                    || measured.get(Math.min(measured.size() - 1, i + 1)).side() != turn.side()) {
                (turn.side() == oldSide ? ofOld : ofNew).add(turn);
            }
        }
        double ratio = FastMath.log(ProcessTurn.mean(ofNew, nanos) / ProcessTurn.mean(ofOld, nanos));
        return Double.isFinite(ratio) ? OptionalDouble.of(ratio) : OptionalDouble.empty();
    }
}
