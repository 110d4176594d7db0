package dev.drydock.orchestrator.kube.daemonset;

import java.util.ArrayList;
import java.util.List;

/**
 * One round of a DaemonSet's rolling update (kubernetes/kubernetes, pkg/controller/daemon/update.go, rollingUpdate).
 * Without surge, old pods are deleted while few enough are unavailable. With surge, new pods are created beside old
 * ones, which are deleted once the new ones are available.
 *
 * @param surge number of nodes that may have a new pod beside an available old one
 * @param unavailable number of nodes that may lack an available pod; ignored with surge
 */
public record RollingDaemons(int surge, int unavailable) {

    /** State of the old or new pod of a node; a terminating pod does not count. */
    public enum Found {
        NONE,
        UNAVAILABLE,
        AVAILABLE
    }

    /** The old and the new pod of a node. */
    public record OnNode(Found old, Found updated) {}

    /** Indices of the nodes whose old pods are deleted, and of those that get a new pod beside the old one. */
    public record Step(List<Integer> deleteOld, List<Integer> createNew) {}

    /** Returns the actions of this round. */
    public Step step(List<OnNode> nodes) {
        return surge == 0 ? replace(nodes) : surge(nodes);
    }

    private Step replace(List<OnNode> nodes) {
        int missing = 0;
        List<Integer> allowed = new ArrayList<>();
        List<Integer> candidates = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            OnNode node = nodes.get(i);
            boolean both = node.old() != Found.NONE && node.updated() != Found.NONE;
            boolean neither = node.old() == Found.NONE && node.updated() == Found.NONE;
            if (both || neither) {
                missing++;
            } else if (node.updated() != Found.NONE) {
                missing += node.updated() == Found.AVAILABLE ? 0 : 1;
            } else if (node.old() == Found.UNAVAILABLE) {
                allowed.add(i);
                missing++;
            } else if (missing < unavailable) {
                candidates.add(i);
            }
        }
        allowed.addAll(firstOf(candidates, unavailable - missing));
        return new Step(allowed, List.of());
    }

    private Step surge(List<OnNode> nodes) {
        int surging = 0;
        List<Integer> delete = new ArrayList<>();
        List<Integer> allowed = new ArrayList<>();
        List<Integer> candidates = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            OnNode node = nodes.get(i);
            if (node.old() == Found.NONE) {
                continue;
            }
            if (node.updated() == Found.AVAILABLE) {
                delete.add(i);
            } else if (node.updated() == Found.UNAVAILABLE) {
                surging++;
            } else if (node.old() == Found.UNAVAILABLE) {
                allowed.add(i);
            } else if (surging < surge) {
                candidates.add(i);
            }
        }
        allowed.addAll(firstOf(candidates, surge - surging));
        return new Step(delete, allowed);
    }

    private static List<Integer> firstOf(List<Integer> list, int count) {
        return list.subList(0, Math.max(0, Math.min(count, list.size())));
    }
}
