package dev.drydock.live.kube;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * What became of the pods of a workload on a real control plane.
 *
 * @param nodes the node of each ready pod, sorted
 * @param pending pods that exist, but are not ready
 * @param reason why pods are pending or were never created; empty if none are, or if that is not known yet
 * @param isSettled true if each wanted pod is ready, or has a reason not to be
 */
public record WorkloadState(
        WorkloadId id, int wanted, List<String> nodes, int pending, String reason, boolean isSettled) {
    public int placed() {
        return nodes.size();
    }

    public int neverCreated() {
        return Math.max(0, wanted - placed() - pending);
    }

    /**
     * Judges the pods of a workload.
     *
     * @param inOrder whether its controller creates a pod only when the one before is ready
     * @param onNode says why a bound pod cannot start; empty if it can
     * @param refusal says why no further pod is created; empty if one may be
     */
    static WorkloadState of(
            WorkloadId id,
            int wanted,
            boolean inOrder,
            List<JsonNode> pods,
            Function<JsonNode, String> onNode,
            Supplier<String> refusal) {
        List<JsonNode> active = pods.stream()
                .filter(pod -> !Pods.hasFinished(pod) && !Pods.isEnding(pod))
                .toList();
        List<String> nodes =
                active.stream().filter(Pods::isReady).map(Pods::node).sorted().toList();
        List<String> waiting = active.stream()
                .filter(pod -> !Pods.isReady(pod))
                .map(pod -> Pods.node(pod).isEmpty() ? unscheduled(pod) : onNode.apply(pod))
                .sorted()
                .toList();
        boolean settled = !waiting.contains("")
                && active.size() <= wanted
                && pods.stream().noneMatch(Pods::isEnding);
        String reason = waiting.isEmpty() ? "" : waiting.getLast();
        if (settled && active.size() < wanted && (!inOrder || waiting.isEmpty())) {
            String refused = refusal.get();
            settled = !refused.isEmpty();
            reason = reason.isEmpty() || refused.isEmpty() ? reason + refused : reason + "; " + refused;
        }
        return new WorkloadState(id, wanted, nodes, waiting.size(), reason, settled);
    }

    /** Says why a pod gets no node; empty while the scheduler has not tried, or makes room for it. */
    public static String unscheduled(JsonNode pod) {
        String scheduler = pod.at("/spec/schedulerName").asString("default-scheduler");
        if (!scheduler.equals("default-scheduler")) {
            return "the scheduler '" + scheduler + "' does not run here";
        }
        JsonNode condition = Pods.condition(pod, "PodScheduled");
        boolean decided = List.of("Unschedulable", "SchedulingGated")
                        .contains(condition.path("reason").asString(""))
                && pod.at("/status/nominatedNodeName").asString("").isEmpty();
        return decided
                ? condition
                        .path("message")
                        .asString("")
                        .replaceFirst("(?s)\\.( no new claims.*| preemption:.*| not found)?$", "")
                : "";
    }
}
