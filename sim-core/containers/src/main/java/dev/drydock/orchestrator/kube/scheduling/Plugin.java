package dev.drydock.orchestrator.kube.scheduling;

/** A plugin of the scheduler. One instance serves one pod at a time. */
interface Plugin {

    /** Returns its name in Kubernetes, which is also that of its class. */
    default String name() {
        return getClass().getSimpleName();
    }
}
