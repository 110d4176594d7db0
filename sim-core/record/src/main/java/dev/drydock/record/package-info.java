/**
 * The record of a run, in the same form for simulated and live runs. Checks and reports read only the record, so the
 * same record always gives the same report, byte for byte.
 *
 * <p>This package depends on HdrHistogram and Jackson, because its files have their formats. {@code
 * dev.drydock.protocol} has no dependencies.
 */
package dev.drydock.record;
