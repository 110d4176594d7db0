package dev.drydock.live.calibration;

import java.util.function.BiFunction;

/**
 * A variant of a live run whose group has a steady load.
 *
 * @param variant from 0
 * @param label its name in sentences
 * @param simulation simulates it without faults, with these costs; the live performance decides for how long
 */
public record Load(
        int variant, String label, long valueBytes, BiFunction<Costs, Performance, Performance> simulation) {}
