/**
 * Converts scenarios to live runs: processes, load and faults. Each process gets a plan in JSON, with distributions as
 * quantile tables, so that containers need neither the simulator nor the scenario parser.
 *
 * <p>{@code LiveTrialPlan} plans a trial, and {@code LiveTrials} runs the trials one at a time. {@code GroupMembers}
 * and {@code ServiceMembers} turn groups and services into processes. {@code KeyRefusals} and {@code KeyWarnings} have
 * the keys that a live run does not apply.
 *
 * <p>{@code ContainerMembers} and {@code CorePlan} plan a scenario's containers, and {@code live.conduct.Tenancy} sets
 * their limits. {@code CallPlans} plans the calls between services, and {@code ClientReports} joins their reports.
 */
package dev.drydock.scenario.live;
