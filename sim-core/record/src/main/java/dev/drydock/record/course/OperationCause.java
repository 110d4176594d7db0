package dev.drydock.record.course;

/** Why an operation of a group was lost or repeated, or what it waited for. {@link OperationWords} adds the keys. */
public enum OperationCause {
    NO_MAJORITY("no-majority", "operations without a running majority", "no running majority"),
    NO_CONNECTED_MAJORITY("no-connected-majority", "operations without a connected majority", "no connected majority"),
    NO_QUORUM("no-quorum", "operations without a quorum", "no quorum"),
    FIRST_ELECTION("first-election", "operations before the first leader", "first election"),
    ELECTION("election", "operations during elections", "election"),
    FAILING_ELECTIONS("failing-elections", "operations during failing elections", "failing elections"),
    STUCK_LEADER("stuck-leader", "operations under a stuck leader", "stuck leader"),
    DEPOSED("leader-deposed", "operations under deposed leaders", "deposed leaders"),
    DISRUPTED("leader-disrupted", "operations under disrupted leaders", "disrupted leaders"),
    HANDOVER("handover", "operations during handovers", "handover"),
    NODE_DOWN("node-down", "operations at nodes that were down", "timeout at a node that was down"),
    NODE_FROZEN("node-frozen", "operations at frozen nodes", "frozen node"),
    NODE_CUT_OFF("node-cut-off", "operations at cut-off nodes", "cut-off node"),
    NODE_STALLED("node-stalled", "operations at nodes with a stalled disk", "node with a stalled disk"),
    NODE_DEPOSED("node-deposed", "operations left at a deposed leader", "timeout at a deposed leader"),
    MESSAGE_LOST("message-lost", "operations with a lost message", "timeout after a lost message"),
    PEER_LOSS("peer-loss", "operations slowed by losses among nodes", "losses among nodes"),
    REDIRECT("redirect", "redirected operations", "redirects and back-off"),
    REFUSED("refused", "operations that a node refused", "refusals and back-off"),
    UNKNOWN_OUTCOME("unknown-outcome", "operations whose node could not tell the outcome", "unknown outcomes"),
    RECONNECT("reconnect", "operations of disconnected clients", "reconnecting"),
    CONNECTION_CLOSED("connection-closed", "operations with a closed connection", "closed connections and back-off"),
    SHORT_TIMEOUT("short-timeout", "operations that outlasted the timeout", "timeout at a working node"),
    STALLED("stalled", "operations that the protocol left open", "waits in the protocol"),
    RECOVERY("recovery", "operations that waited for a recovery", "recovery of commands"),
    BANDWIDTH("bandwidth", "operations behind a full link", "full link"),
    THROTTLED("throttled", "operations at throttled nodes", "throttled"),
    CORES_SHARED("cores-shared", "operations at nodes short of cores", "waiting for a core"),
    SLOW_PROCESSOR("slow-processor", "operations at slowed processors", "slowed processors"),
    SLOW_DISK("slow-disk", "operations at slowed disks", "slowed disks"),
    SLOW_NETWORK("slow-network", "operations in a slowed network", "slowed network"),
    PROCESSOR("processor", "operations at a busy processor", "processors"),
    DISK("disk", "operations at a slow disk", "disks"),
    REPLICATION("replication", "operations in replication", "replication"),
    CLIENT_NETWORK("client-network", "operations in the network", "network to the client"),
    /** Time inside guests that the simulator does not control, which includes its own wait for their output. */
    UNCONTROLLED("uncontrolled", "operations in uncontrolled nodes", "nodes and Drydock's own delay"),
    /** Only in live runs, as are those that follow. */
    NO_FREE_CLIENT("no-free-client", "operations without a free client", "wait for a free client"),
    FAULT("fault", "operations that timed out under a fault", "timeout under a fault"),
    NO_CONNECTION("no-connection", "operations with a broken connection", "broken connection"),
    ANSWER("answer", "operations that waited for an answer", "network and group");

    static final OperationCause[] ALL = values();

    final String id;
    final String ofLosses;
    final String ofTime;

    OperationCause(String id, String ofLosses, String ofTime) {
        this.id = id;
        this.ofLosses = ofLosses;
        this.ofTime = ofTime;
    }

    /** Returns its name in records. */
    public String id() {
        return id;
    }

    /** Returns its index in {@link #ALL}. */
    @SuppressWarnings("EnumOrdinal") // It only indexes arrays, and is never stored.
    int number() {
        return ordinal();
    }
}
