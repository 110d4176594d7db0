package dev.drydock.regression.decision;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ProcessTurn;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rounds of one benchmark in the old build, side 0, and the new one, side 1. Compares its score and each of its parts,
 * because one that got slower can hide in a sum or a mean.
 */
public final class Series {
    /** Quantiles vary more than means, so their margin is at least this. */
    private static final double TAIL_MARGIN = 0.1;

    /** Verdicts in the order in which they decide that of the whole. */
    private static final List<BuildVerdict> ORDER = List.of(
            BuildVerdict.SLOWER,
            BuildVerdict.UNCLEAR,
            BuildVerdict.FASTER,
            BuildVerdict.NO_DIFFERENCE,
            BuildVerdict.NOT_CHECKED);

    private final DecisionRule rule;
    private final Pairs score;
    private final Map<String, Pairs> parts = new TreeMap<>();
    private final SortedMap<String, Change> changes = new TreeMap<>();

    /** @param canWait false for benchmarks that are known to compute all the time */
    public Series(DecisionRule rule, boolean canWait) {
        this.rule = rule;
        this.score = new Pairs(rule, 0, 1, canWait);
    }

    /** Answer after a round. */
    public record Answer(Pairs.Answer score, SortedMap<String, Change> parts) {
        /** Returns the change that decides: the worst, and of equal verdicts the score's. */
        public Change deciding() {
            return changes()
                    .min(Comparator.comparingInt(change -> ORDER.indexOf(change.verdict())))
                    .orElseThrow();
        }

        /** Returns the changes of the score and of its parts. */
        public Stream<Change> changes() {
            return Stream.concat(Stream.of(score.time()), parts.values().stream());
        }

        /** Returns true if another round should be measured. */
        public boolean needsMore(DecisionRule rule) {
            // A part may have fewer pairs than there were rounds.
            return rule.needsMore(deciding()) && score.time().pairs().size() < rule.most();
        }
    }

    /** Adds a round, as for {@link Pairs#add}. */
    public Answer add(List<ProcessTurn> round) {
        Pairs.Answer whole = score.add(round);
        TreeSet<String> names = new TreeSet<>();
        round.forEach(turn -> names.addAll(turn.parts().keySet()));
        for (String name : names) {
            List<ProcessTurn> turns =
                    round.stream().flatMap(turn -> part(turn, name).stream()).toList();
            if (TurnRatios.median(turns, 0, 1, Clock.WALL).isPresent()) {
                Pairs pairs = parts.computeIfAbsent(name, any -> Pairs.ofPart(ruleFor(name)));
                changes.put(name, pairs.add(turns).time());
            } else {
                changes.putIfAbsent(
                        name,
                        new Change(
                                BuildVerdict.NOT_CHECKED,
                                Clock.WALL.toString(),
                                0,
                                0,
                                0,
                                0,
                                rule.margin(),
                                List.of(),
                                0));
            }
        }
        return new Answer(whole, new TreeMap<>(changes));
    }

    private DecisionRule ruleFor(String part) {
        return new DecisionRule(marginOf(part, rule.margin()), rule.fewest(), rule.most());
    }

    /**
     * Returns the margin of a quantity, in a comparison and in a history.
     *
     * @param quantity its name, such as {@code read}, {@code read p99} or {@code time of p99}
     * @param margin that of the score
     */
    public static double marginOf(String quantity, double margin) {
        return quantity.matches("(.* )?p99") ? Math.max(margin, TAIL_MARGIN) : margin;
    }

    /** Returns a part as a turn of its own, which has only wall time. */
    private static Optional<ProcessTurn> part(ProcessTurn turn, String name) {
        return Optional.ofNullable(turn.parts().get(name))
                .filter(part -> Double.isFinite(part.nanos()))
                .map(part -> new ProcessTurn(
                        turn.side(), turn.warmup(), part.operations(), Double.NaN, part.nanos(), Double.NaN, Map.of()));
    }
}
