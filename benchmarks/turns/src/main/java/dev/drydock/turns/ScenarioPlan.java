package dev.drydock.turns;

import java.time.Duration;
import java.util.List;

/** Number of repetitions of a scenario in one process; long runs are repeated less often. */
public final class ScenarioPlan {
    /** Minimum number of turns of each process, however long its runs are. */
    private static final int MIN_TURNS = 3;

    /** Maximum share of the processor time for the warm-up. */
    private static final double WARMUP_SHARE = 0.25;

    static final int WORDS = 5;

    private final int warmupTurns;
    private final int turns;
    private final Duration turn;
    private final Duration budget;
    private final Duration limit;

    private int warmedUp;
    private int measured;
    private double cpuNanos;

    /**
     * @param warmupTurns maximum number of warm-up turns
     * @param turns maximum number of measured turns
     * @param turn minimum duration of a turn; short runs are repeated within it
     * @param budget processor time after which the process ends early
     * @param limit time after which a turn counts as hanging
     */
    public ScenarioPlan(int warmupTurns, int turns, Duration turn, Duration budget, Duration limit) {
        this.warmupTurns = warmupTurns;
        this.turns = turns;
        this.turn = turn;
        this.budget = budget;
        this.limit = limit;
    }

    /** First arguments of {@link ScenarioLoop}. */
    public List<String> words() {
        return List.of(
                Integer.toString(warmupTurns),
                Integer.toString(turns),
                turn.toString(),
                budget.toString(),
                limit.toString());
    }

    static ScenarioPlan of(String... words) {
        return new ScenarioPlan(
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                Duration.parse(words[2]),
                Duration.parse(words[3]),
                Duration.parse(words[4]));
    }

    Duration turn() {
        return turn;
    }

    Duration limit() {
        return limit;
    }

    /** Returns true if the next turn belongs to the warm-up. */
    boolean isWarmup() {
        return measured == 0 && warmedUp < warmupTurns && (warmedUp == 0 || cpuNanos < WARMUP_SHARE * budget.toNanos());
    }

    boolean isDone() {
        return measured >= turns || (measured >= MIN_TURNS && cpuNanos >= budget.toNanos());
    }

    /** Estimates the number of turns to come, from the processor time of those so far. */
    int turnsLeft() {
        int most = turns - measured + (isWarmup() ? warmupTurns - warmedUp : 0);
        double fitting = cpuNanos > 0 ? (budget.toNanos() / cpuNanos - 1) * (warmedUp + measured) : most;
        return (int) Math.min(most, Math.max(Math.max(1, MIN_TURNS - measured), Math.ceil(fitting)));
    }

    /** Records a turn. */
    void add(boolean warmup, double nanos) {
        if (warmup) {
            warmedUp++;
        } else {
            measured++;
        }
        cpuNanos += nanos;
    }
}
