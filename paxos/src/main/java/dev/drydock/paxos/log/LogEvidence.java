package dev.drydock.paxos.log;

import dev.drydock.paxos.invariant.News;
import dev.drydock.protocol.ClientRequest;
import java.util.Optional;

/** Shows the invariants what they need from a replicated log. */
public final class LogEvidence {
    private LogEvidence() {}

    /** Adds all that a node has learned, and all its client requests. */
    public static void started(ReplicatedLog log, News<?, Value> news) {
        stepped(new ReplicatedLog(DecidedLog.EMPTY, Pending.NONE, 0, 0), log, news);
    }

    /** Adds what a node has newly learned, and its new client requests. */
    @SuppressWarnings("ReferenceEquality") // what is the same object has not changed
    public static void stepped(ReplicatedLog before, ReplicatedLog after, News<?, Value> news) {
        if (after.decided() != before.decided()) {
            after.decided().forEachSince(before.decided(), news::learn);
        }
        if (after.pending().sessions() != before.pending().sessions()) {
            after.pending()
                    .sessions()
                    .forEachChange(before.pending().sessions(), (session, waiting) -> news.ask(waiting.request()));
        }
    }

    /** Returns the client request in a value, if any. */
    public static Optional<ClientRequest> request(Value value) {
        return value instanceof Value.Asked(ClientRequest request) ? Optional.of(request) : Optional.empty();
    }
}
