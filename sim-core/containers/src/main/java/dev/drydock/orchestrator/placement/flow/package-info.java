/** Minimum-cost flows in networks. Pure. */
package dev.drydock.orchestrator.placement.flow;
