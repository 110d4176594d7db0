package dev.drydock.regression.decision;

import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * Rounds of one benchmark, and the comparison of two of its sides. Rounds with more than two sides can be added to several instances.
 */
public final class Pairs {
    /** Pairs that an overwhelming difference needs if it may be a single pause, or a cost that only some processes meet. */
    private static final int REPEATED = 3;

    private final DecisionRule rule;
    private final int oldSide;
    private final int newSide;
    private final boolean canWait;
    private boolean isPart;
    private final List<List<ProcessTurn>> rounds = new ArrayList<>();
    private final Map<Clock, List<Double>> ratios = new EnumMap<>(Clock.class);

    public Pairs(DecisionRule rule, int oldSide, int newSide) {
        this(rule, oldSide, newSide, true);
    }

    /** @param canWait false for benchmarks that should compute all the time, such as simulations */
    public Pairs(DecisionRule rule, int oldSide, int newSide, boolean canWait) {
        this.rule = rule;
        this.oldSide = oldSide;
        this.newSide = newSide;
        this.canWait = canWait;
        for (Clock clock : Clock.values()) {
            ratios.put(clock, new ArrayList<>());
        }
    }

    /** Returns the pairs of a time besides the score, which varies more between processes. */
    static Pairs ofPart(DecisionRule rule) {
        Pairs pairs = new Pairs(rule, 0, 1);
        pairs.isPart = true;
        return pairs;
    }

    /**
     * Answer after a round.
     *
     * @param time by the clock that decides
     * @param otherClock by the other clock, if its verdict differs
     * @param typical of a typical turn, if the totals show another change and are the {@code time}
     */
    public record Answer(Change time, Optional<Change> otherClock, Optional<Change> typical) {}

    /**
     * Adds a round and evaluates all rounds so far.
     *
     * @param round all its turns in chronological order, including the warm-up
     * @throws BrokenBenchmark if no two turns of the round can be compared
     */
    public Answer add(List<ProcessTurn> round) {
        OptionalDouble wall = TurnRatios.median(round, oldSide, newSide, Clock.WALL);
        if (wall.isEmpty()) {
            throw new BrokenBenchmark(
                    "no operation finished in two consecutive turns, so there is nothing to compare: use"
                            + " longer turns with -r");
        }
        rounds.add(round);
        ratios.get(Clock.WALL).add(wall.getAsDouble());
        TurnRatios.median(round, oldSide, newSide, Clock.CPU)
                .ifPresent(cpu -> ratios.get(Clock.CPU).add(cpu));
        return answer();
    }

    private Answer answer() {
        ClockChoice choice = new ClockChoice(rounds, oldSide, newSide, canWait);
        // Wall time decides if processor times are missing, or include fixtures.
        boolean hasCpu = ratios.get(Clock.CPU).size() == rounds.size() && !choice.hasFixtures();
        Clock clock = hasCpu ? choice.clock() : Clock.WALL;
        Change typical = rule.judge(clock, ratios.get(clock));
        if (!canWait && clock == Clock.CPU) {
            // Wall time is too noisy to be waited for, but what it proves counts: a plug-in may block after all.
            Change wall = rule.judge(Clock.WALL, ratios.get(Clock.WALL));
            boolean proves = wall.verdict() == BuildVerdict.SLOWER
                    || (wall.verdict() == BuildVerdict.FASTER && typical.verdict() != BuildVerdict.SLOWER);
            if (proves && Totals.overrule(typical, wall)) {
                return new Answer(wall, Optional.of(typical), Optional.empty());
            }
        }
        ToDoubleFunction<ProcessTurn> nanos = choice.totalNanos();
        List<Double> totals = rounds.stream()
                .flatMapToDouble(round -> TurnRatios.total(round, oldSide, newSide, nanos).stream())
                .boxed()
                .toList();
        // A quantile has no totals.
        if (totals.size() == rounds.size()) {
            Change total = rule.judge(Clock.WALL, totals);
            if (typical.verdict() == BuildVerdict.UNCLEAR || total.verdict() == BuildVerdict.UNCLEAR) {
                Optional<Answer> early = overwhelming(clock, typical, totals);
                if (early.isPresent()) {
                    return early.get();
                }
            }
            if (Totals.overrule(typical, total)) {
                return new Answer(total, Optional.empty(), Optional.of(typical));
            }
        }
        Optional<Change> other = hasCpu
                ? Optional.of(rule.judge(clock.other(), ratios.get(clock.other())))
                        .filter(change -> change.verdict() != typical.verdict())
                : Optional.empty();
        return new Answer(typical, other, Optional.empty());
    }

    private boolean isLongEnough(List<ProcessTurn> round) {
        return ShortPair.isLongEnough(
                round.stream().filter(turn -> !turn.warmup()).toList(), oldSide, newSide);
    }

    /** Returns the answer if the totals differ overwhelmingly, and either typical turns or further pairs agree. */
    private Optional<Answer> overwhelming(Clock clock, Change typical, List<Double> totals) {
        boolean repeated = rounds.size() >= REPEATED;
        boolean steady = !isPart && rounds.stream().allMatch(this::isLongEnough);
        return rule.overwhelming(Clock.WALL, totals)
                .filter(any -> repeated || steady)
                .flatMap(total -> rule.overwhelming(clock, ratios.get(clock))
                        .filter(turns -> turns.verdict() == total.verdict())
                        .map(turns -> Totals.overrule(turns, total)
                                ? new Answer(total, Optional.empty(), Optional.of(turns))
                                : new Answer(turns, Optional.empty(), Optional.empty()))
                        .or(() -> Optional.of(new Answer(total, Optional.empty(), Optional.of(typical)))
                                .filter(any -> repeated)));
    }
}
