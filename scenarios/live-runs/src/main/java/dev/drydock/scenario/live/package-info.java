/**
 * Converts scenarios to live runs: processes, load and faults. Each process gets a plan in JSON, with distributions as
 * quantile tables, so that containers need neither the simulator nor the scenario parser.
 */
package dev.drydock.scenario.live;
