package dev.drydock.record;

import java.util.List;

/**
 * A service or queue that could not keep up in a trial, and so left itself or others without a steady state.
 *
 * @param tier its name
 * @param load the arithmetic as a clause, such as {@code db receives 204/s but can handle only 200/s}; empty if only its backlog
 *     showed it
 * @param excess share of the load that is beyond the capacity; 0 without the arithmetic
 * @param affected the services and queues whose requests piled up. The tier itself is missing if its callers wait for it
 *     with all their cores, so that the backlog is theirs
 */
public record Bottleneck(String tier, String load, double excess, List<String> affected) {
    public Bottleneck {
        affected = List.copyOf(affected);
    }
}
