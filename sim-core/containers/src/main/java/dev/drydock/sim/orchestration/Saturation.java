package dev.drydock.sim.orchestration;

import dev.drydock.record.cause.Term;

/**
 * Why the replicas of a workload can use hardly more CPU than they do, however many requests wait. No real autoscaler knows this;
 * it only explains what one does.
 *
 * @param share of the most that they can use; above 0 and at most 1
 * @param byLimit true if their CPU limit is the reason
 * @param reason a detail from the causes of autoscalers
 */
public record Saturation(double share, boolean byLimit, Term reason) {}
