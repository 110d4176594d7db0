/**
 * Turns the events of a trial into measures, timelines and series, while they happen or when a trace is read. Callers
 * pass the time of each event, so that simulated and live runs are measured by the same code.
 */
package dev.drydock.record.course;
