package dev.drydock.record.cause;

import java.util.List;

/** The causes of a group's operations. The second title and reason are those of a part of the time. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum GroupKind implements CauseKind {
    NO_MAJORITY(
            "no-majority",
            "operations without a running majority|no running majority",
            "no majority was running|without a running majority",
            ""),
    NO_CONNECTED_MAJORITY(
            "no-connected-majority",
            "operations without a connected majority|no connected majority",
            "a partition caused a loss of quorum|in a partition without a majority",
            "faults"),
    NO_QUORUM(
            "no-quorum",
            "operations without a quorum|no quorum",
            "too few nodes were running and connected|with too few nodes for a quorum",
            ""),
    FIRST_ELECTION(
            "first-election",
            "operations before the first leader|first election",
            "the group had no leader yet|waiting for the first election",
            ""),
    ELECTION(
            "election",
            "operations during elections|election",
            "the leader {was lost}|waiting for an election after the leader {was lost}",
            ""),
    LEADER_AWAY(
            "leader-away",
            "operations while the leader was away|leader away",
            "the leader {was lost}|waiting for the leader, which {was lost} and came back without an election",
            "faults"),
    ELECTION_OR_RETURN(
            "election",
            "operations without a leader|no leader",
            "the leader {was lost}|waiting for an election or the leader's return after it {was lost}",
            ""),
    FAILING_ELECTIONS(
            "failing-elections",
            "operations during failing elections|failing elections",
            "elections kept failing|in failing elections",
            ""),
    STUCK_LEADER(
            "stuck-leader",
            "operations under a stuck leader|stuck leader",
            "a leader without a majority did not step down|under a leader that could not reach a majority",
            ""),
    DEPOSED(
            "leader-deposed",
            "operations under deposed leaders|deposed leaders",
            "a working leader was deposed|replacing a deposed leader",
            ""),
    DISRUPTED(
            "leader-disrupted",
            "operations under disrupted leaders|disrupted leaders",
            "a partitioned node deposed the leader|in elections forced by a partitioned node",
            ""),
    HANDOVER(
            "handover",
            "operations during handovers|handover",
            "the leadership or the members changed on request|retrying during a leadership handover",
            "workload.timeout: {timeout}"),
    LAGGING_TARGET(
            "lagging-target",
            "operations during a transfer to a lagging node|transfer to a lagging node",
            "the target of a leadership transfer had to catch up first|waiting for the target of a leadership transfer to catch up",
            "operator"),
    FINDING(
            "finding-node",
            "operations before a node was found|finding a responsive node",
            "clients had not found a node that answers|waiting for clients to try another node",
            "workload.timeout: {timeout}"),
    FIRST_ANSWER(
            "first-answer",
            "operations behind the backlog|getting the first reply",
            "the backlog of an outage came first|waiting for the first reply",
            ""),
    AVOIDED(
            "node-avoided",
            "operations that avoided the nearest node|avoiding the nearest node",
            "clients still avoided their nearest node after a timeout|reaching a farther node, since clients still avoided the nearest after a timeout",
            "",
            CauseTrait.AFTERMATH),
    NODE_DOWN(
            "node-down",
            "operations at nodes that were down|timeout at a node that was down",
            "the contacted node was down|waiting for a node that was down",
            "workload.timeout: {timeout}"),
    NODE_FROZEN(
            "node-frozen",
            "operations at frozen nodes|frozen node",
            "the contacted node was frozen|waiting for a frozen node",
            "workload.timeout: {timeout}"),
    NODE_CUT_OFF(
            "node-cut-off",
            "operations at cut-off nodes|cut-off node",
            "the contacted node was cut off|waiting for a node that was cut off",
            "workload.timeout: {timeout}"),
    NODE_STALLED(
            "node-stalled",
            "operations at nodes with a stalled disk|node with a stalled disk",
            "a blocking disk stalled|waiting for a stalled disk",
            "workload.timeout: {timeout}"),
    NODE_DEPOSED(
            "node-deposed",
            "operations left at a deposed leader|timeout at a deposed leader",
            "the leader was deposed and never answered|waiting for a deposed leader",
            "workload.timeout: {timeout}"),
    CLIENT_GONE("client-gone", "lost callers", "the calling server crashed, froze or was cut off", ""),
    MESSAGE_LOST(
            "message-lost",
            "operations with a lost message|timeout after a lost message",
            "the network lost a request or its answer|waiting for a timeout after a lost message",
            "network.loss"),
    PEER_LOSS(
            "peer-loss",
            "operations slowed by losses among nodes|losses among nodes",
            "the network lost messages between the nodes|waiting for lost messages between the nodes",
            "network.loss"),
    REDIRECT(
            "redirect",
            "redirected operations|redirects and back-off",
            "the contacted node was not the leader|being redirected to the leader",
            ""),
    REFUSED(
            "refused",
            "operations that a node refused|refusals and back-off",
            "a node refused the request|retrying after refusals",
            ""),
    UNKNOWN_OUTCOME(
            "unknown-outcome",
            "operations whose node could not tell the outcome|unknown outcomes",
            "a node replied that it could not tell the outcome|on attempts with an unknown outcome",
            ""),
    RECONNECT(
            "reconnect",
            "operations of disconnected clients|reconnecting",
            "a node without a leader had disconnected its clients|reconnecting after a node lost its leader",
            "stopWithoutQuorum"),
    CONNECTION_CLOSED(
            "connection-closed",
            "operations with a closed connection|closed connections and back-off",
            "the contacted node had stopped|trying other nodes after one had stopped",
            "faults"),
    SHORT_TIMEOUT(
            "short-timeout",
            "operations that outlasted the timeout|timeout at a working node",
            "the group took longer than the client timeout|on attempts that timed out at a working node",
            "workload.timeout: {timeout}"),
    STALLED(
            "stalled",
            "operations that the protocol left open|waits in the protocol",
            "the protocol did not answer, although a majority was working|waiting in the protocol, for longer than the network explains",
            ""),
    RECOVERY(
            "recovery",
            "operations that waited for a recovery|recovery of commands",
            "a command that a node left unfinished held up others|behind a command that a node left unfinished",
            ""),
    BANDWIDTH(
            "bandwidth",
            "operations behind a full link|interfaces and links",
            "the links between the nodes were saturated|waiting for saturated links",
            ""),
    THROTTLED(
            "throttled",
            "operations at throttled nodes|throttled",
            "the nodes were throttled|in throttled nodes",
            "",
            CauseTrait.LACK_OF_CPU),
    CORES_SHARED(
            "cores-shared",
            "operations at nodes short of cores|waiting for a core",
            "the nodes were short of cores|waiting for a core",
            "",
            CauseTrait.LACK_OF_CPU),
    SLOW_PROCESSOR(
            "slow-processor",
            "operations at slowed CPUs|slowed CPUs",
            "a fault slowed the CPU|waiting because a fault slowed the CPU",
            "faults: slow"),
    SLOW_DISK(
            "slow-disk",
            "operations at slowed disks|slowed disks",
            "a fault slowed the disk|waiting because a fault slowed disk writes",
            "faults: slowDisk"),
    SLOW_NETWORK(
            "slow-network",
            "operations in a slowed network|slowed network",
            "a fault slowed the network|waiting because a fault slowed the network",
            "faults: slower"),
    PROCESSOR(
            "processor",
            "operations at a busy CPU|CPU",
            "the nodes' CPUs were too busy|waiting for the nodes' CPUs",
            ""),
    DISK("disk", "operations at a slow disk|disks", "the nodes' disks were too slow|waiting for the nodes' disks", ""),
    WINDOW(
            "window",
            "operations behind a full window|full window",
            "the leader's window was full|waiting for room in the leader's window",
            ""),
    BATCH_DELAY(
            "batch-delay",
            "operations that waited for a batch|filling a batch",
            "the leader waited to fill a batch|waiting for a batch to fill",
            ""),
    STORM(
            "storm",
            "operations in a retry storm",
            "a retry storm kept the group overloaded: clients resend after each `workload.timeout`",
            "workload.resend",
            CauseTrait.STORM),
    SNAPSHOT_LOOP(
            "snapshot-loop",
            "repeated snapshots",
            "a follower was stuck in a snapshot loop, never catching up with the log",
            ""),
    REPLICATION(
            "replication",
            "operations in replication|replication",
            "the response was still in flight|on round trips between nodes",
            ""),
    CLIENT_NETWORK(
            "client-network",
            "operations in the network|network to the client",
            "the response was still in flight|on client round trips",
            ""),
    UNCONTROLLED(
            "uncontrolled",
            "operations in uncontrolled nodes|nodes and Drydock's own delay",
            "the response was still in flight|in the nodes, or waiting for Drydock to collect their output",
            "",
            CauseTrait.OWN_DELAY),
    NO_FREE_CLIENT(
            "no-free-client",
            "operations without a free client|wait for a free client",
            "the load generator was late or had no free client|waiting for the load generator",
            ""),
    FAULT(
            "fault",
            "operations that timed out under a fault|timeout under a fault",
            "a node did not answer during a fault|waiting for a node during a fault",
            "workload.timeout: {timeout}"),
    NO_CONNECTION(
            "no-connection",
            "operations with a broken connection|broken connection",
            "the connection to the node was refused or reset|on refused or reset connections",
            "workload.timeout: {timeout}"),
    ANSWER(
            "answer",
            "operations that waited for an answer|network and group",
            "a running node did not answer|in the network and in the group",
            "workload.timeout: {timeout}"),
    BUSY_LEADER(
            "processor",
            "operations at a busy CPU|CPU",
            "the leader's CPU was too busy|waiting for the leader's CPU",
            ""),

    FULL_CARD(
            "bandwidth",
            "operations behind a full link|interfaces and links",
            "a node's network interface was saturated|waiting for the nodes' network interfaces",
            ""),
    LEADERS_CARD(
            "bandwidth",
            "operations behind a full link|interfaces and links",
            "the leader's network interface was saturated|waiting for the leader's network interface",
            ""),

    // For nodes that can answer alone.
    IN_NODE(
            "replication",
            "operations in replication|in the node",
            "the response was still in flight|in the contacted node or the nodes that it called",
            ""),
    SILENT_NODE(
            "stalled",
            "operations that the protocol left open|waits in the protocol",
            "the contacted node was running, but did not answer|waiting in the protocol, for longer than the network explains",
            ""),

    // How the leader was lost.
    CRASHED("crashed", ""),
    HALTED("halted", ""),
    FROZE("was frozen", ""),
    ALONE("lost its majority", ""),
    ISOLATED("was cut off", ""),
    FAILED("failed", ""),

    // Why nodes were not heard in time.
    SNAPSHOT_STALL(": snapshots blocked it for `nodes.cpu.perSnapshot`", ""),
    BUSY(": its CPU was busy for too long", ""),
    BLOCKED(": its blocking disk held it up", ""),
    LONG_ROUND(": a round of votes takes {time}", ""),
    UNDER_FAULT(" under the fault {kind}", ""),
    SPLIT_VOTES(": the nodes start them at the same time", ""),
    LOSSY(": the network lost too many messages", "network.loss"),
    PARTITIONED(": a partition cut some of the links", "faults"),
    UNHEARD(": the nodes did not hear from each other in time", ""),

    // Why nodes were missing.
    DOWN("", "faults"),
    CONTAINERS_DOWN(": too many containers were down or frozen", ""),
    NEVER_STARTED(": too many nodes were never started", "nodes.group.down"),
    DISK_FULL(": nodes halt when their disk is full", "nodes.disk.capacity"),
    SELF_HALTED(": the protocol had halted some: {reason}", ""),

    // Other details.
    MISSING_NODES(": it may need the missing nodes", "faults"),
    CONFLICTS(", including extra rounds for conflicting commands", ""),
    SMALL_BATCHES(", with batches limited by {option}", ""),
    WITH_ELECTIONS(", which caused elections", ""),
    ON_NODES(" on {nodes:node}", ""),
    ON_MACHINES(" on {machines:machine}", ""),
    MOSTLY_ON("mostly on {machines:machine}", ""),
    IN_SHARDS(", in {some} of {all} shards", ""),
    IN_SHARD(", mostly in {shards:shard}", ""),
    ON_DEPOSED(" on {nodes:node}, which deposed it as leader", ""),
    BY_FACTOR(" by a factor of {factor}", ""),
    BLOCKING(", and `nodes.disk.blocking` stalled the node", "");

    private final Row row;

    GroupKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    GroupKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("group", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
