/**
 * Placement without the rules of a real orchestrator: a fleet on arrays, an orchestrator that uses placement policies,
 * how well containers are packed, and what is lost with a machine, a rack, a zone or a region.
 */
package dev.drydock.orchestrator.placement;
