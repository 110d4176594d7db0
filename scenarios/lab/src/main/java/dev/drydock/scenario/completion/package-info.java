/**
 * Completes scenario files while they are typed. {@link dev.drydock.scenario.completion.LooseYaml} reads what is there,
 * valid or not; the JSON Schema of the scenario's keys says what may come next.
 *
 * <p>Start with {@code ScenarioCompletion}. {@code KeySchema} finds the schema of a value, and {@code Proposals}
 * collects what can replace the word at the cursor.
 */
package dev.drydock.scenario.completion;
