/** Compares files before and after a change: which workloads an orchestrator replaces, and because of which keys. */
package dev.drydock.manifest.change;
