package dev.drydock.live.balancer;

import dev.drydock.engine.balance.Attempt;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPeer;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.outcome.Symptom;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;

/** One attempt of a request at a server. */
final class ProxyAttempt extends Attempt implements Upstream.Listener {
    private static final long MOST_WAIT = Long.MAX_VALUE / 4;

    /** TCP asks again after this time if a server takes no connection. That wait is no overhead of the balancer. */
    private static final long RECONNECT_NANOS = 1_000_000_000;

    private final Proxy proxy;
    private final ProxyRequest request;
    private final long deadline;

    /** False if its request has waited on purpose, as for a backoff or in a queue. */
    private final boolean prompt;

    private HttpPeer.Call call;
    private boolean awaited = true;
    private long added;

    /** See {@link WorkHeaders#HEDGED}; 0 if it has none. */
    long hedgeId;

    ProxyAttempt(Proxy proxy, ProxyRequest request, int server, long deadline) {
        this.proxy = proxy;
        this.request = request;
        identify(request.attempts(), server, proxy.now());
        this.deadline = deadline;
        this.prompt = request.arriving;
    }

    /** Returns when the caller stops waiting; {@link Long#MAX_VALUE} for never. */
    long deadline() {
        return deadline;
    }

    boolean isAwaited() {
        return awaited;
    }

    void calls(HttpPeer.Call made) {
        call = made;
    }

    /** Stops waiting for the attempt, and cancels it at the server if requested. */
    void giveUp(boolean tell) {
        awaited = false;
        if (tell && call != null) {
            call.cancel();
            proxy.left(server());
        }
    }

    @Override
    public void added(long nanos) {
        added = nanos;
    }

    @Override
    public void sent() {
        if (prompt && number() == 0 && proxy.now() - sentAt() - added < RECONNECT_NANOS) {
            proxy.measures().proxied(System.nanoTime() - request.exchange.arrived() - added);
        }
    }

    @Override
    public void begun() {
        if (awaited) {
            proxy.begun(request, this);
        }
    }

    @Override
    public void answered(int status, Headers headers, byte[] body) {
        proxy.left(server());
        if (awaited) {
            Load load = null;
            try {
                load = WorkHeaders.readLoad(headers);
                request.waited += headers.number(WorkHeaders.WAITED, 0, 0, MOST_WAIT);
            } catch (HttpException e) {
                proxy.measures().malformed();
            }
            request.answer = new ProxyRequest.Answer(server(), status, headers, body);
            proxy.ended(request, this, ended(status), load);
        } else {
            discarded(headers);
        }
    }

    @Override
    public void discarded(Headers headers) {
        try {
            proxy.measures().wasted(headers.number(WorkHeaders.WORKED, 0, 0, MOST_WAIT));
        } catch (HttpException e) {
            proxy.measures().malformed();
        }
    }

    /** Derives the outcome from a status. A client's error, such as 404, is not a failure of the server. */
    static Ended ended(int status) {
        if (status == 429 || status == 503) {
            return Ended.REJECTED;
        }
        return status < 500 ? Ended.OK : Ended.FAILED;
    }

    @Override
    public void failed(boolean refused) {
        proxy.left(server());
        if (awaited) {
            request.tried = server();
            request.broken = Symptom.Broken.of(refused);
            proxy.ended(request, this, refused ? Ended.REJECTED : Ended.FAILED, null);
        }
    }
}
