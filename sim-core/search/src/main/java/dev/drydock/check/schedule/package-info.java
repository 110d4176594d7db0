/**
 * Tools for testing protocols without a simulator: a {@link dev.drydock.check.schedule.Group} of nodes, in which a test
 * triggers every event; {@link dev.drydock.check.schedule.RandomSchedule}, which triggers events at random; and {@link
 * dev.drydock.check.schedule.Script}, which records everything that a few commands cause. {@link
 * dev.drydock.check.schedule.Words} adapts them to a protocol. The subpackage {@code contract} needs only a provider.
 *
 * <p>{@code ClientLaws} checks the clients' results with the same checker as trials, and {@code LogLaws} checks a
 * replicated log. {@code ClientStyle} says which commands a protocol gets. {@code Reducer} shortens a counterexample,
 * and {@code scenario.failure} records a trial for it. {@code RegressionJudge} judges its saved script.
 */
package dev.drydock.check.schedule;
