package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.About;

/**
 * Options of a policy that ranks machines by free space.
 *
 * @param by how free space of several resources is compared
 * @param decreasing whether the largest pending containers are placed first
 */
public record FitOptions(
        @About("How free space is compared: sum, largest, cpu or memory, as shares of the largest machine.")
        SizeMeasure by,

        @About("Whether the largest pending containers are placed first, by the same measure.")
        boolean decreasing) {}
