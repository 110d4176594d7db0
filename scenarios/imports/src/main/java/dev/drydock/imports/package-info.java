/** Turns the configuration of a proxy, traces and measured latency into a scenario. */
package dev.drydock.imports;
