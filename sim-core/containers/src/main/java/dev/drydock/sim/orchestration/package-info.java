/**
 * Types that all orchestrators share: workloads, changes requested by operators, decisions, and the replicas to which
 * requests are routed. An orchestrator needs machines with container engines, and time; a placement policy needs only the
 * machines, and has the smaller contract in {@code dev.drydock.protocol.placement}.
 */
package dev.drydock.sim.orchestration;
