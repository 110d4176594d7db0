package dev.drydock.manifest.change;

/** Effects of deploying changed files on a workload, in ascending order of severity. */
public enum DeployEffect {
    /** The definition is the same. */
    UNCHANGED("unchanged"),
    /** The definition changes, and the replicas keep running. */
    UPDATED("no restart"),
    /** The number of replicas changes; the remaining ones keep running. */
    SCALED("scaled"),
    /** Only replicas on machines that are no longer suitable are replaced. */
    MOVED("moved"),
    /** The same containers are stopped and started again. */
    RESTARTED("restarted"),
    /** Every replica is replaced by a new one. */
    REPLACED("replaced"),
    /** The workload is new. */
    CREATED("created"),
    /** The workload is missing in the new files, and keeps running. */
    LEFT("left running"),
    /** The orchestrator rejects the change. */
    REFUSED("refused");

    private final String text;

    DeployEffect(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /** True if it stops replicas. */
    public boolean restarts() {
        return this == MOVED || this == RESTARTED || this == REPLACED;
    }
}
