package dev.drydock.check;

/**
 * Why a key's operations have no order.
 *
 * @param finished true if the core was reduced as far as possible; otherwise the core consists of the culprit and the
 *     operations around it, and may have an order by itself
 */
public record Explanation(Linearizability.NotLinearizable wrong, boolean finished) {}
