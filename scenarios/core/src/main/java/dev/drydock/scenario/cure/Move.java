package dev.drydock.scenario.cure;

import dev.drydock.record.Amount;
import dev.drydock.scenario.search.RoundValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A candidate at one value.
 *
 * @param value empty for a candidate that is no number
 */
record Move(Candidate candidate, String value) {
    /** The factors by which a setting is moved, each with how many times later than the first it is tried. */
    private static final List<Step> OF_SETTINGS =
            List.of(new Step(4, 1), new Step(20, 3), new Step(100, 9), new Step(7, 6), new Step(1.7, 5));

    private static final List<Step> OF_CAPACITY = List.of(new Step(2, 1), new Step(4, 3), new Step(10, 9));

    /** Number of steps that grow; the others fill gaps. */
    private static final int ASCENDING = 3;

    /** Only the largest step of a setting exceeds this factor, even after rounding. */
    private static final double EXTREME = 40;

    private record Step(double factor, int delay) {}

    /**
     * A move and its turn.
     *
     * @param further the larger moves in the same direction, ascending
     */
    record Planned(int turn, Move move, List<Move> further) {}

    /** Orders all moves, so that other values of promising candidates come before the first values of unlikely ones. */
    static List<Planned> plan(List<Candidate> candidates) {
        List<Planned> plan = new ArrayList<>();
        for (int rank = 1; rank <= candidates.size(); rank++) {
            Candidate candidate = candidates.get(rank - 1);
            if (!candidate.isNumber()) {
                plan.add(new Planned(rank, new Move(candidate, ""), List.of()));
                continue;
            }
            if (candidate.isOff()) {
                plan.add(new Planned(rank, new Move(candidate, candidate.from()), List.of()));
            }
            if (candidate.direction() != Candidate.Direction.UP) {
                plan.addAll(plan(candidate, rank, false));
            }
            if (candidate.direction() != Candidate.Direction.DOWN) {
                plan.addAll(plan(candidate, rank, true));
            }
        }
        plan.sort(Comparator.comparingInt(Planned::turn));
        return plan;
    }

    private static List<Planned> plan(Candidate candidate, int rank, boolean up) {
        List<Step> steps = candidate.isCapacity() ? OF_CAPACITY : OF_SETTINGS;
        RoundValues values = values(candidate);
        List<Move> moves = steps.stream()
                .map(step -> new Move(candidate, values.times(up ? step.factor() : 1 / step.factor())))
                .toList();
        // A setting may be so far off that the first step shows nothing.
        boolean eager = candidate.approach().undoes() && candidate.direction() != Candidate.Direction.EITHER;
        return IntStream.range(0, steps.size())
                .filter(i -> !moves.get(i).value().equals(candidate.from()))
                .mapToObj(i -> new Planned(
                        rank * (eager && i < ASCENDING ? 1 : steps.get(i).delay()),
                        moves.get(i),
                        IntStream.range(i + 1, steps.size())
                                .takeWhile(j ->
                                        steps.get(j).factor() > steps.get(j - 1).factor())
                                .mapToObj(moves::get)
                                .toList()))
                .toList();
    }

    boolean isExtreme() {
        return !candidate.approach().undoes()
                && Amount.parse(value)
                        .flatMap(to -> Amount.parse(candidate.from()).map(from -> to.value() / from.value()))
                        .filter(factor -> factor > EXTREME || factor < 1 / EXTREME)
                        .isPresent();
    }

    static RoundValues values(Candidate candidate) {
        return new RoundValues(candidate.from(), candidate.whole());
    }

    /** Returns the arguments for {@code --set} that make these moves. What goes with a number must not undo another move. */
    static List<String> set(List<Move> moves) {
        return moves.stream()
                .flatMap(move -> move.candidate.isNumber()
                        ? move.candidate.at(move.value).stream()
                                .filter(setting -> moves.stream()
                                        .noneMatch(other ->
                                                !other.equals(move) && setting.startsWith(other.candidate.key() + "=")))
                        : move.candidate.set().stream())
                .distinct()
                .toList();
    }
}
