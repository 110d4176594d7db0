package dev.drydock.live.balancer;

import dev.drydock.engine.balance.PendingRequest;
import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.Headers;
import dev.drydock.live.outcome.Symptom;
import dev.drydock.protocol.balance.Policy;
import java.util.ArrayList;
import java.util.List;

/** A client's request in progress. */
final class ProxyRequest extends PendingRequest {
    final Exchange exchange;
    final AttemptWork attemptWork;
    long waited;

    /** True during the balancer's first step for it. */
    boolean arriving;

    /** The server of the attempt that was sent or broke last; {@link Policy#NOBODY} if there is none. */
    int tried = Policy.NOBODY;

    /** How the connection of that attempt failed; null if it did not. */
    Symptom.Broken broken;

    /** The servers that were chosen for it; recorded only with a registry. */
    List<Unserved.Pick> picks = List.of();
    /** The last answer of a server; null if there is none. */
    Answer answer;

    /** The answer of a server. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Answer(int server, int status, Headers headers, byte[] body) {
        /**
         * Returns the length of the body. For a HEAD request it is the server's Content-Length, negative if missing.
         */
        long length(String method) {
            if (!method.equals("HEAD")) {
                return body.length;
            }
            String said = headers.value("content-length");
            return said != null && said.matches("[0-9]{1,18}") ? Long.parseLong(said) : -1;
        }
    }

    ProxyRequest(int number, Exchange exchange, long key, int priority, AttemptWork attemptWork) {
        super(number);
        this.exchange = exchange;
        about(key, priority);
        this.attemptWork = attemptWork;
    }

    /** Records a choice. The list is only created here, because most runs have no registry. */
    void picked(Unserved.Pick pick) {
        if (picks.isEmpty()) {
            picks = new ArrayList<>(1);
        }
        picks.add(pick);
    }

    @Override
    public long work() {
        return attemptWork.at(attempts());
    }
}
