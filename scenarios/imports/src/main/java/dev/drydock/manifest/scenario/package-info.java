/** Writes a scenario that runs imported files. */
package dev.drydock.manifest.scenario;
