package dev.drydock.orchestrator.kube.deployment;

import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.orchestrator.kube.api.WorkItem;

/** A ReplicaSet of a Deployment: a number of pods of one revision. */
final class ReplicaSet {
    final String name;
    final int revision;
    final PodTemplate template;
    /** Its number within the Deployment; higher means newer. */
    final long created;

    int replicas;
    /** Replicas of the Deployment when this ReplicaSet was last scaled, without and with the surge (annotations). */
    int desired;

    int max;
    Status status = new Status(0, 0, 0);
    final SetPods pods = new SetPods();
    final WorkItem item = new WorkItem();
    /** True if it or one of its own pods has changed since its last round. */
    boolean changed;

    private long named;

    /** Status of its pods. */
    record Status(int replicas, int ready, int available) {}

    ReplicaSet(String workload, int revision, PodTemplate template, long created) {
        this.name = workload + "-" + revision;
        this.revision = revision;
        this.template = template;
        this.created = created;
    }

    SetSize size() {
        return new SetSize(replicas, status.available());
    }

    String nextPod() {
        return name + "-" + ++named;
    }
}
