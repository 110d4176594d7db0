/** The clients: the arrival, kind and key of each operation, and its retries. */
package dev.drydock.sim.workload;
