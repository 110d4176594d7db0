package dev.drydock.check.schedule;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Judges the replies to clients, in every kind of search and in scripts. Requests, answers, refusals and redirections form
 * a history for each key, which must be linearizable; the law is named after the request whose reply shows that it is not.
 * A replicated log must also keep its {@linkplain LogLaws own laws}.
 */
public final class ClientLaws {
    /** The law that the answer to a read can break. */
    public static final String READS = "Linearizable Reads";

    /** In place of {@link #READS} if reads may be stale: a read returns nothing, or a value that was written. */
    public static final String WRITTEN = "Reads Return Written Values";

    /** The law that the reply to a write or a compare-and-set can break. */
    public static final String WRITES = "Linearizable Writes";

    static final Comparator<RequestId> BY_ID =
            Comparator.comparingLong(RequestId::session).thenComparingLong(RequestId::sequence);

    private static final class Client {
        /** Scripts number their clients in the order in which they come. */
        final int number;

        /** Its latest request that the history shows; null if there is none. */
        ClientCall latest;

        /** Whether that has had neither a result nor a refusal. */
        boolean waits;

        Client(int number) {
            this.number = number;
        }
    }

    /** Null if the protocol is no log. */
    private final LogLaws log;

    private final Map<String, KeyCalls> keys = new TreeMap<>();
    private boolean unknownPast;

    // What follows from the fields above, or decides no verdict.
    private final transient Map<RequestId, ClientCall> calls = new TreeMap<>(BY_ID);
    private final transient Map<Long, Client> clients = new TreeMap<>();
    private final transient TreeSet<RequestId> acknowledgedWrites = new TreeSet<>(BY_ID);
    private final transient BiConsumer<String, String> violations;
    private final transient boolean staleReads;
    private transient long lastReader;
    private transient int answeredReads;
    private transient boolean refusedRead;
    private transient boolean skims;

    /**
     * Starts to watch a run, and reports each violation as an invariant and a sentence.
     *
     * @param staleReads whether reads stay out of the histories, and need only keep {@link #WRITTEN}
     */
    public ClientLaws(BiConsumer<String, String> violations, boolean isLog, boolean staleReads) {
        this.staleReads = staleReads;
        this.violations = violations;
        log = isLog ? new LogLaws(violations) : null;
    }

    /** Takes note that nodes may hold values that none of the requests here has written. */
    void hasUnknownPast() {
        unknownPast = true;
    }

    /**
     * From now on, a long history is judged only if its recent part is suspect. That can miss a violation, so it is for
     * repeating a run that is known to fail.
     */
    void skimLongHistories() {
        skims = true;
    }

    /** Number of acknowledged writes. */
    int acknowledgedWrites() {
        return acknowledgedWrites.size();
    }

    /** Number of answers to reads. */
    int answeredReads() {
        return answeredReads;
    }

    /** Whether a write of this client, or of one with a higher number, has been acknowledged. */
    boolean hasAcknowledged(long firstClient) {
        return !acknowledgedWrites.isEmpty() && acknowledgedWrites.last().session() >= firstClient;
    }

    /** Whether a read of this client, or of one with a higher number, has been answered. */
    boolean hasAnsweredRead(long firstClient) {
        return lastReader >= firstClient;
    }

    /** The keys that clients have asked about, in alphabetical order. */
    List<String> keys() {
        return List.copyOf(keys.keySet());
    }

    /** Whether the latest request of a client has been answered, so that it can send its next. */
    boolean isAnswered(long session) {
        Client client = clients.get(session);
        return client != null && client.latest != null && client.latest.isAnswered();
    }

    /** Whether a write that has been sent was turned away, so that it has no effect. */
    boolean hasFailed(RequestId write) {
        return calls.get(write).hasFailed();
    }

    /** The latest requests of clients, if they have had neither a result nor a refusal. A redirection is neither. */
    List<ClientRequest> waiting() {
        return clients.values().stream()
                .filter(client -> client.waits)
                .map(client -> client.latest.request)
                .toList();
    }

    /** Whether a request is among those that are {@link #waiting}. */
    boolean isWaiting(RequestId request) {
        Client client = clients.get(request.session());
        return client != null && client.waits && client.latest.request.id().equals(request);
    }

    boolean isNew(RequestId request) {
        return !calls.containsKey(request);
    }

    /** Number of different requests so far. */
    int requests() {
        return calls.size();
    }

    boolean hasRefusedRead() {
        return refusedRead;
    }

    /** Records a client's request, which may be a repeated one. */
    public void asked(ClientRequest request) {
        Client client = clients.computeIfAbsent(request.id().session(), any -> new Client(clients.size() + 1));
        if (request.command() instanceof Administration) {
            return;
        }
        if (log != null) {
            log.asked(request);
        }
        ClientCall earlier = calls.get(request.id());
        if (earlier != null && earlier.request.equals(request)) {
            earlier.askedAgain();
        } else if (earlier == null && RealCommands.of(request.command()) instanceof KeyValueCommand command) {
            int number = unknownPast ? (int) request.id().session() : client.number;
            KeyCalls history = keys.computeIfAbsent(command.key(), any -> new KeyCalls());
            client.latest = mayBeStale(request) ? new ClientCall(request, number, 0) : history.asked(request, number);
            client.waits = true;
            calls.put(request.id(), client.latest);
        } else {
            // The history cannot show what this request does.
            unknownPast = true;
        }
    }

    /** Records a request that a node is about to apply. */
    public void applying(ClientRequest request) {
        if (log == null) {
            return;
        }
        log.applying(request);
        ClientCall call = calls.get(request.id());
        if (call != null && call.hasFailed() && call.request.equals(request)) {
            violations.accept(WRITES, call.failure() + ", which promises that it has no effect, but it is applied");
        }
    }

    /** Checks the writes of a part in a node's state machine. Those before an index have been checked already. */
    public void applied(NodeId node, String part, List<String> held, int from) {
        if (log != null) {
            log.applied(node, part, held, from);
        }
    }

    /** Checks the answer of a node's state machine. */
    public void answered(ClientRequest request, Result result) {
        Command command = request.command();
        KeyValueResult told;
        if (result instanceof Ledger.Count(int writes, String text)) {
            told = command.readOnly()
                    ? new KeyValueResult.Found(Optional.of(text).filter(any -> writes > 0))
                    : command instanceof KeyValueCommand.Cas
                            ? new KeyValueResult.Compared(true)
                            : new KeyValueResult.Stored();
            if (log != null && command.readOnly() && !staleReads) {
                log.saw(request, client(request), writes);
            } else if (log != null && !command.readOnly()) {
                log.acknowledged(request, writes);
            }
        } else if (result instanceof Ledger.NotSwapped(int writes)) {
            told = new KeyValueResult.Compared(false);
            if (log != null) {
                log.saw(request, client(request), writes);
            }
        } else {
            replied(request.id(), new Reply.Answered(result));
            return;
        }
        told(request, told, log != null);
    }

    /** Checks a reply that the protocol has made itself. A result that trials do not know leaves the outcome open, as there. */
    public void replied(RequestId request, Reply reply) {
        ClientCall call = calls.get(request);
        if (call == null) {
            return;
        }
        if (!(reply instanceof Reply.NotLeader)) {
            endWait(call);
        }
        if (reply instanceof Reply.Answered(Result result)) {
            if (result instanceof KeyValueResult known) {
                told(call.request, known, false);
            }
            return;
        }
        refusedRead |= reply instanceof Reply.Refused && call.request.command().readOnly();
        if (!call.turnedAway(reply instanceof Reply.NotLeader)) {
            return;
        }
        if (log != null && !unknownPast && log.tookEffect(call.request)) {
            violations.accept(
                    WRITES, call.failure() + ", which promises that it has no effect, but it had been applied");
        } else {
            judge(call);
        }
    }

    private void endWait(ClientCall call) {
        Client client = clients.get(call.request.id().session());
        client.waits &= !call.equals(client.latest);
    }

    private int client(ClientRequest request) {
        ClientCall call = calls.get(request.id());
        return call == null ? (int) request.id().session() : call.client;
    }

    private void told(ClientRequest request, KeyValueResult result, boolean checkedByLog) {
        if (request.command().readOnly()) {
            answeredReads++;
            lastReader = Math.max(lastReader, request.id().session());
        } else {
            acknowledgedWrites.add(request.id());
        }
        ClientCall call = calls.get(request.id());
        if (call == null || call.knows(result) || isOver(call)) {
            return;
        }
        endWait(call);
        Optional<String> contradiction = contradiction(call, result);
        if (contradiction.isPresent()) {
            violations.accept(law(call), contradiction.get());
            return;
        }
        KeyCalls history = keys.get(call.request.command().touches());
        if (mayBeStale(call.request)) {
            call.answered(result, 0);
            ((KeyValueResult.Found) result)
                    .value()
                    .filter(value -> !unknownPast && !history.mayHold(value))
                    .ifPresent(value -> violations.accept(
                            WRITTEN,
                            "client " + call.client + " read " + CommandText.value(value)
                                    + ", which no write can have stored"));
            return;
        }
        history.answered(call, result, checkedByLog);
        // A write that has just ended can always be the last of all.
        if (!(result instanceof KeyValueResult.Stored)) {
            judge(call);
        }
    }

    /** Whether its client has had an answer and has sent its next request, so that it ignores further answers. */
    private boolean isOver(ClientCall call) {
        return call.isAnswered() && !call.equals(clients.get(call.request.id().session()).latest);
    }

    /** Returns what is wrong with an answer whatever the other clients have done. */
    private static Optional<String> contradiction(ClientCall call, KeyValueResult result) {
        Command command = RealCommands.of(call.request.command());
        String needed = command.readOnly() ? "Found" : command instanceof KeyValueCommand.Cas ? "Compared" : "Stored";
        String given = switch (result) {
            case KeyValueResult.Found found -> "Found";
            case KeyValueResult.Compared compared -> "Compared";
            case KeyValueResult.Stored stored -> "Stored";
        };
        if (!given.equals(needed)) {
            return Optional.of("the result of '" + CommandText.request(command) + "' must be KeyValueResult." + needed
                    + ", not " + given);
        } else if (call.hasFailed() && !result.equals(new KeyValueResult.Compared(false))) {
            return Optional.of(call.failure() + ", which promises that it has no effect, but it is acknowledged");
        } else if (call.isAnswered() && !command.readOnly()) {
            return Optional.of("'" + CommandText.request(command) + "' is answered both as swapped and as not swapped");
        }
        return Optional.empty();
    }

    private void judge(ClientCall call) {
        KeyCalls history = keys.get(call.request.command().touches());
        if (!skims || !history.looksRight(call)) {
            history.violation(unknownPast).ifPresent(sentence -> violations.accept(law(call), sentence));
        }
    }

    private boolean mayBeStale(ClientRequest request) {
        return staleReads && request.command().readOnly();
    }

    private String law(ClientCall call) {
        return mayBeStale(call.request) ? WRITTEN : call.request.command().readOnly() ? READS : WRITES;
    }
}
