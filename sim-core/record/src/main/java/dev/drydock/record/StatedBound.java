package dev.drydock.record;

/**
 * A bound of an expectation or a search, however it was spelled.
 *
 * @param measure its name; without that of a service if the bound covers all
 * @param sign one of {@code < <= > >= = !=}
 * @param limit in the unit of the measure
 */
public record StatedBound(String measure, String sign, double limit) {}
