package dev.drydock.regression;

import java.util.List;

/**
 * How far a round has come.
 *
 * @param seconds since its processes were started
 * @param turns those that have finished, in chronological order
 */
public record RoundState(double seconds, List<ProcessTurn> turns, List<Progress> sides) {
    public RoundState {
        turns = List.copyOf(turns);
        sides = List.copyOf(sides);
    }

    /**
     * How far the process of one side has come. Times are in seconds, and include fixtures.
     *
     * @param name of its build
     * @param turns number of finished turns
     * @param turnsLeft including the current one
     * @param working duration of its current turn so far; 0 if it has none
     * @param longest duration of its longest finished turn; without the first, which includes the setup, if there are others
     * @param overrun by how much its turns exceed their planned length
     */
    public record Progress(String name, int turns, int turnsLeft, double working, double longest, double overrun) {}

    /** Estimates by how many seconds the remaining turns will exceed their planned length. */
    public double delayAhead() {
        return sides.stream().mapToDouble(side -> side.turnsLeft * side.overrun).sum();
    }
}
