/** The assumptions of scenarios about their environment, for comparison with the measurements of live runs. */
package dev.drydock.scenario.model;
