package dev.drydock.live.load;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.HttpPeer;

/**
 * An HTTP request that receives its result: an answer, or a failure if the server cannot be reached, the connection
 * breaks, the answer is not valid HTTP, or it takes too long.
 */
abstract class OutgoingRequest implements HttpPeer.Listener {
    static final byte[] NOTHING = {};

    final String method;
    final String path;
    final HeaderText headers;
    final byte[] body;

    /** By {@link System#nanoTime}; at this time the connection is closed if there is no answer. */
    final long deadline;

    /** The request in progress; null while it waits for a connection. */
    HttpPeer.Call call;

    OutgoingRequest(String method, String path, HeaderText headers, byte[] body, long deadline) {
        this.method = method;
        this.path = path;
        this.headers = headers;
        this.body = body;
        this.deadline = deadline;
    }

    /** Returns its deadline while requests wait for a connection to its address. */
    long crowdedDeadline() {
        return deadline;
    }

    /** Ends it at a deadline. */
    void givenUp() {
        failed(call == null);
    }
}
