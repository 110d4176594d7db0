package dev.drydock.record.course;

import dev.drydock.protocol.Tuning;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Cause;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Puts the causes of one trial of a group into words, with the keys and values of its scenario. */
public final class OperationWords {
    private static final String TIMEOUT = "workload.timeout";

    private final Tuning tuning;
    private final Detail[] details = new Detail[OperationCause.ALL.length];
    private final Map<OperationCause, Supplier<Detail>> later = new EnumMap<>(OperationCause.class);
    private final boolean[] elects = new boolean[OperationCause.ALL.length];
    private final List<String> leaderLosses = new ArrayList<>();
    private boolean lostSilently;
    private boolean needsMajority = true;

    /**
     * What a trial found out about a cause.
     *
     * @param text a clause
     * @param key changes it; may be empty
     */
    public record Detail(String text, String key) {}

    /** What happened, the rest of the sentence, and the key. */
    private record Words(String what, String rest, String key) {}

    /** Creates the words for a protocol with these options. */
    public OperationWords(Tuning tuning) {
        this.tuning = tuning;
    }

    /** Returns true if a cause has no detail yet. */
    public boolean lacksDetail(OperationCause cause) {
        return details[cause.number()] == null;
    }

    /** Adds a detail to a cause, unless it has one. */
    public void detail(OperationCause cause, Detail detail) {
        if (lacksDetail(cause)) {
            details[cause.number()] = detail;
        }
    }

    /** Sets where the detail of a cause comes from, if it is needed after the trial. */
    public void detailLater(OperationCause cause, Supplier<Detail> detail) {
        later.put(cause, detail);
    }

    /** Leaves out majorities and replication, for nodes that can answer alone. */
    void needsNoMajority() {
        needsMajority = false;
    }

    /** Notes that a cause has cost a leader its office, or made elections fail. */
    void causedElection(OperationCause cause) {
        elects[cause.number()] = true;
    }

    /**
     * Notes a way in which a leader was lost, such as {@code crashed}.
     *
     * @param silently true if its connections stayed open
     */
    void leaderLost(String how, boolean silently) {
        lostSilently |= silently;
        if (!leaderLosses.contains(how)) {
            leaderLosses.add(how);
        }
    }

    /** Returns the protocol's timeout with its value, such as {@code electionTimeout (150 ms to 300 ms)}. */
    public String takeover() {
        return tuning.timeout()
                .map(range -> tuning.timeoutKey() + " (" + time(range.minNanos())
                        + (range.maxNanos() > range.minNanos() ? " to " + time(range.maxNanos()) : "") + ")")
                .orElse("their timeout");
    }

    /** Returns what happened, without keys. */
    String what(OperationCause cause) {
        return words(cause, "").what();
    }

    /**
     * Returns why operations were lost or repeated.
     *
     * @param key of the clients' limit that ended the operations or attempts
     */
    Cause ofLoss(OperationCause cause, long timeoutNanos, String key, long limitNanos) {
        if (cause == OperationCause.SHORT_TIMEOUT) {
            return new Cause(cause.id, cause.ofLosses, what(cause) + " than " + setting(key, limitNanos), key);
        }
        Words words = finalWords(cause, timeoutNanos);
        return new Cause(cause.id, cause.ofLosses, words.what() + words.rest(), words.key());
    }

    /** Returns what operations spent their time on. */
    Cause ofTime(OperationCause cause, long timeoutNanos) {
        if (cause == OperationCause.REPLICATION && !needsMajority) {
            return new Cause(cause.id, "in the node", "in the node that was asked, or in those that it asked", "");
        }
        Words words = finalWords(cause, timeoutNanos);
        String reason = switch (cause) {
            case PROCESSOR -> "waiting for the processors of the nodes" + words.rest();
            case DISK -> "waiting for the disks of the nodes" + words.rest();
            case REPLICATION ->
                "waiting for messages between the nodes" + words.rest()
                        + (tuning.conflicts() ? ", with further rounds where commands conflict (workload.keys)" : "");
            case CLIENT_NETWORK -> "in the network between client and node" + words.rest();
            case STALLED ->
                "waiting in the protocol, for longer than the network explains"
                        + (words.rest().isEmpty() && tuning.conflicts()
                                ? ", as when commands conflict (workload.keys)"
                                : words.rest());
            case UNCONTROLLED -> "in the nodes, or waiting for Drydock to collect their output";
            case ANSWER -> "in the network and in the group";
            default -> "waiting because " + words.what() + words.rest();
        };
        return new Cause(cause.id, cause.ofTime, reason, words.key());
    }

    private Words finalWords(OperationCause cause, long timeoutNanos) {
        if (later.containsKey(cause)) {
            detail(cause, later.remove(cause).get());
        }
        return words(cause, setting(TIMEOUT, timeoutNanos));
    }

    private Words words(OperationCause cause, String timeout) {
        Detail detail = lacksDetail(cause) ? new Detail("", "") : details[cause.number()];
        String more = detail.text().isEmpty() ? "" : ": " + detail.text();
        String waits = ", and the client waits for " + timeout;
        return switch (cause) {
            case NO_MAJORITY -> new Words("no majority of the members was running", more, detail.key());
            case NO_QUORUM ->
                new Words("too few nodes were running and connected", " for " + detail.text(), detail.key());
            case NO_CONNECTED_MAJORITY ->
                new Words("a partition left no node connected to a majority", " (faults)", "faults");
            case FIRST_ELECTION ->
                new Words(
                        "the group had no leader yet",
                        ", and the nodes elect one only after " + takeover(),
                        tuning.timeoutKey());
            case ELECTION -> election();
            case FAILING_ELECTIONS -> new Words("elections kept failing", more, detail.key());
            case STUCK_LEADER ->
                new Words(
                        "the leader could not reach a majority, but did not step down",
                        off(tuning.stepDown()),
                        tuning.stepDown());
            case DEPOSED -> new Words("a working leader was deposed", more, detail.key());
            case DISRUPTED ->
                new Words(
                        "a node that had lost touch with the leader deposed it",
                        off(tuning.preVote()),
                        tuning.preVote());
            case HANDOVER ->
                new Words(
                        "the leadership or the members changed on request",
                        ", and a request left at the old leader waits for " + timeout,
                        TIMEOUT);
            case NODE_DOWN -> new Words("the node that was asked was down", waits, TIMEOUT);
            case NODE_FROZEN -> new Words("the node that was asked was frozen", waits, TIMEOUT);
            case NODE_CUT_OFF -> new Words("the node that was asked was cut off", waits, TIMEOUT);
            case NODE_STALLED -> new Words(detail.text(), waits, TIMEOUT);
            case NODE_DEPOSED -> new Words("the leader was deposed and never answered", waits, TIMEOUT);
            case MESSAGE_LOST ->
                new Words("the network lost a request or its answer", " (network.loss)" + waits, "network.loss");
            case PEER_LOSS ->
                new Words("the network lost messages between the nodes", " (network.loss)", "network.loss");
            case REDIRECT ->
                new Words("the node that was asked did not lead", ", and sent the client on", detail.key());
            case REFUSED -> new Words("a node refused the request", more, tuning.limit());
            case UNKNOWN_OUTCOME -> new Words("a node replied that it could not tell the outcome", more, "");
            case RECONNECT ->
                new Words(
                        "a node without a leader had disconnected its clients",
                        " (stopWithoutQuorum), and they wait 1.1 to 2.1 s before each attempt",
                        "stopWithoutQuorum");
            case CONNECTION_CLOSED ->
                new Words(
                        "the node that was asked had stopped",
                        " (faults), so the connection was reset or refused, and the client tried another",
                        "faults");
            case SHORT_TIMEOUT -> new Words("the group worked, but needed longer", " than " + timeout, TIMEOUT);
            case STALLED ->
                new Words(
                        needsMajority
                                ? "the protocol did not answer, although a majority was working"
                                : "the node that was asked was running, but did not answer",
                        more,
                        detail.key());
            case RECOVERY ->
                new Words(
                        "a command that a node left unfinished held up others",
                        " until " + takeover(),
                        tuning.timeoutKey());
            case BANDWIDTH -> keyed("the nodes had more to send than their links carry", detail);
            case THROTTLED -> lack("the nodes were throttled", cause, more, detail);
            case CORES_SHARED -> lack("the nodes were short of cores", cause, more, detail);
            case SLOW_PROCESSOR -> slowed("processors", detail);
            case SLOW_DISK -> slowed("disks", detail);
            case SLOW_NETWORK -> slowed("the network", detail);
            case PROCESSOR -> keyed("the processors of the nodes were too busy", detail);
            case DISK -> keyed("the disks of the nodes were too slow", detail);
            case REPLICATION, CLIENT_NETWORK, UNCONTROLLED -> keyed("the answer was still under way", detail);
            case ANSWER -> new Words("a running node did not answer", " within " + timeout, TIMEOUT);
            case NO_FREE_CLIENT -> new Words("the load generator was late or had no free client", "", "");
            case FAULT -> new Words("a node did not answer during the fault '" + detail.text() + "'", waits, TIMEOUT);
            case NO_CONNECTION -> new Words("the connection to the node was refused or reset", waits, TIMEOUT);
        };
    }

    private Words election() {
        Optional<Tuning.Delay> delay = lostSilently ? Optional.empty() : tuning.afterCrash();
        return new Words(
                "the leader " + String.join(" or ", leaderLosses),
                ", and the others elect a new one only after "
                        + delay.map(each -> setting(each.key(), each.nanos())).orElse(takeover()),
                delay.map(Tuning.Delay::key).orElse(tuning.timeoutKey()));
    }

    private Words lack(String what, OperationCause cause, String more, Detail detail) {
        return new Words(what, (elects[cause.number()] ? ", which caused elections" : "") + more, detail.key());
    }

    private static Words slowed(String what, Detail detail) {
        return new Words("a fault slowed " + (detail.text().isEmpty() ? what : detail.text()), "", "faults");
    }

    private static Words keyed(String what, Detail detail) {
        return new Words(what, detail.text().isEmpty() ? "" : " (" + detail.text() + ")", detail.key());
    }

    private static String off(String key) {
        return key.isEmpty() ? "" : " (" + key + " is off)";
    }

    private static String setting(String key, long nanos) {
        return key + " (" + time(nanos) + ")";
    }

    private static String time(long nanos) {
        return nanos < 1_000_000_000 && nanos % 1_000_000 == 0 ? TimeText.millis(nanos) : TimeText.seconds(nanos);
    }
}
