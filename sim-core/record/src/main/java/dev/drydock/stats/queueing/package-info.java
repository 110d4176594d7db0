/**
 * Queues with exact solutions, one class for each model. Rates and times may be in any unit, as long as they match: a
 * rate per second with times in seconds.
 *
 * <p>Notation: λ is the arrival rate, μ the service rate of one server, ρ the fraction of time that a server is busy, a
 * = λ/μ the offered load.
 */
package dev.drydock.stats.queueing;
