package dev.drydock.regression.decision;

import dev.drydock.regression.ProcessTurn;
import dev.drydock.stats.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The turns by which a pair of processes is judged if it is cut short: the measured ones, or else the last of its warm-up.
 * Such a pair only counts if one build is several times as slow as the other in every one of them.
 *
 * @param turns of the old build, side 0, and of the new one, in chronological order
 * @param warm whether the warm-up was over
 */
public record ShortPair(List<ProcessTurn> turns, boolean warm) {
    /** Turns of each build that show that a difference is not one pause of the machine. */
    private static final int TURNS = 3;

    /** Seconds of operations that do so in fewer turns. */
    private static final double SECONDS = 5;

    /** Factors between the builds that count: in measured turns, during the warm-up, and in very few turns. */
    private static final double WARM = 2;

    private static final double COLD = 3;
    private static final double FEW = 10;

    /** Selects from all turns so far. */
    public static ShortPair of(List<ProcessTurn> all) {
        List<ProcessTurn> measured = all.stream().filter(turn -> !turn.warmup()).toList();
        if (fewest(measured) >= TURNS) {
            return new ShortPair(measured, true);
        }
        int kept = Math.max(TURNS, fewest(all) / 2);
        int[] later = new int[2];
        List<ProcessTurn> last = new ArrayList<>();
        for (ProcessTurn turn : all.reversed()) {
            if (later[turn.side()]++ < kept) {
                last.addFirst(asMeasured(turn));
            }
        }
        return new ShortPair(last, false);
    }

    /** Leaves out the bytes, because code that is not compiled yet allocates more. */
    private static ProcessTurn asMeasured(ProcessTurn turn) {
        return new ProcessTurn(
                turn.side(),
                false,
                turn.operations(),
                turn.cpuNanos(),
                turn.wallNanos(),
                turn.queuedNanos(),
                Double.NaN,
                turn.counts(),
                turn.withFixtures(),
                turn.parts(),
                0,
                turn.threads(),
                Double.NaN);
    }

    /** Returns true if each build has several turns. */
    public boolean hasSeveralTurns() {
        return fewest(turns) >= TURNS;
    }

    /** Returns true if there are enough turns, or long enough ones, to rule out a pause of the machine. */
    static boolean isLongEnough(List<ProcessTurn> turns, int oldSide, int newSide) {
        return IntStream.of(oldSide, newSide).allMatch(side -> of(turns, side).count() >= TURNS)
                || isLong(turns, oldSide, newSide);
    }

    /** Returns true if the operations of one build took several seconds. */
    public boolean isLong() {
        return isLong(turns, 0, 1);
    }

    private static boolean isLong(List<ProcessTurn> turns, int oldSide, int newSide) {
        return IntStream.of(oldSide, newSide)
                .anyMatch(side ->
                        of(turns, side).mapToDouble(ProcessTurn::seconds).sum() >= SECONDS);
    }

    /** Returns true if the builds are far apart in these turns, however few they are. */
    public boolean isFarApart() {
        return IntStream.of(0, 1).anyMatch(this::isFarSlower);
    }

    /** Returns true if the pair counts, although it was cut short. */
    public boolean counts() {
        return isFarApart() && isLongEnough(turns, 0, 1);
    }

    /** Returns true if the best turn of a side is several times as slow as the median of the other. */
    public boolean isFarSlower(int side) {
        double[] own = nanos(side);
        double[] other = nanos(1 - side);
        double factor = warm ? WARM : hasSeveralTurns() ? COLD : FEW;
        return own.length > 0
                && other.length > 0
                && Samples.of(own).quantile(0) >= factor * Samples.of(other).quantile(0.5);
    }

    /** Returns the change of the totals as an answer that is unclear; empty if a build has no turn. */
    public Optional<Series.Answer> estimate(DecisionRule rule) {
        return TurnRatios.total(turns, 0, 1, ProcessTurn::wallNanos).stream()
                .mapToObj(ratio ->
                        new Pairs.Answer(rule.judge(Clock.WALL, List.of(ratio)), Optional.empty(), Optional.empty()))
                .map(score -> new Series.Answer(score, new TreeMap<>()))
                .findFirst();
    }

    private double[] nanos(int side) {
        return of(turns, side)
                .mapToDouble(ProcessTurn::wallNanos)
                .filter(nanos -> nanos > 0 && Double.isFinite(nanos))
                .toArray();
    }

    private static int fewest(List<ProcessTurn> turns) {
        return (int) Math.min(of(turns, 0).count(), of(turns, 1).count());
    }

    private static Stream<ProcessTurn> of(List<ProcessTurn> turns, int side) {
        return turns.stream().filter(turn -> turn.side() == side);
    }
}
