package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.About;

/**
 * Options of a policy that places one container after the other.
 *
 * @param decreasing whether the largest pending containers are placed first
 */
public record OrderOptions(
        @About(
                "Whether the largest pending containers are placed first, by the sum of their shares of the largest machine.")
        boolean decreasing) {}
