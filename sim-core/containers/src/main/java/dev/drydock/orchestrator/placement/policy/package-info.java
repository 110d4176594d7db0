/** Placement policies from research, each in a file with its source. They consider resources only. Pure. */
package dev.drydock.orchestrator.placement.policy;
