/**
 * Completes scenario files while they are typed. {@link dev.drydock.scenario.completion.LooseYaml} reads what is there,
 * valid or not; the JSON Schema of the scenario's keys says what may come next.
 */
package dev.drydock.scenario.completion;
