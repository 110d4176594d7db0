package dev.drydock.regression;

import java.util.List;
import java.util.Optional;

/**
 * What one process of each side measured.
 *
 * @param turns in chronological order, including the warm-up
 * @param cut how far the processes had come, if a {@link RoundWatch} ended them before their last turn
 */
public record Round(List<ProcessTurn> turns, Optional<RoundState> cut) {
    public Round {
        turns = List.copyOf(turns);
    }
}
