/** The scenario model: the content of a scenario file, with its expectations. */
package dev.drydock.scenario;
