package dev.drydock.live.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** One request and its answer. For the loop's thread. */
public final class Exchange {
    private static final byte[] NOTHING = {};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ServerConnection connection;
    private final ParsedRequest request;
    private final long arrived;
    private Runnable disconnected;
    private boolean answered;

    Exchange(ServerConnection connection, ParsedRequest request, long arrived) {
        this.connection = connection;
        this.request = request;
        this.arrived = arrived;
    }

    /** Returns the method, such as {@code POST}. */
    public String method() {
        return request.method();
    }

    /** Returns the target, such as {@code /work?x=1}. */
    public String target() {
        return request.target();
    }

    /** Returns the target without its query, such as {@code /work}. */
    public String path() {
        String target = request.target();
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    /**
     * Refuses all methods except these.
     *
     * @param allowed methods, separated by commas
     */
    public void require(String allowed) throws HttpException {
        if (!List.of(allowed.split(", ", -1)).contains(method())) {
            throw HttpException.wrongMethod(allowed);
        }
    }

    public Headers headers() {
        return request.headers();
    }

    public byte[] body() {
        return request.body();
    }

    /** Returns when the request had been read completely, by {@link System#nanoTime}. */
    public long arrived() {
        return arrived;
    }

    /** Sets an action for the case that the client disconnects before it is answered. */
    public void onDisconnect(Runnable action) {
        disconnected = action;
    }

    /** Answers the request. Does nothing if it has been answered or the client has disconnected. */
    public void answer(int status, HeaderText headers, byte[] body) {
        answer(status, headers, body, body.length);
    }

    /**
     * Answers the request.
     *
     * @param length of the body; for the answer to a HEAD request, that of the corresponding GET, negative if unknown
     */
    public void answer(int status, HeaderText headers, byte[] body, long length) {
        if (!answered) {
            answered = true;
            boolean bare = status == 204 || status == 304;
            connection.answer(
                    headers.message(
                            "HTTP/1.1 " + status + " " + reason(status),
                            (headers.isDated() ? "" : connection.date()) + persistence(),
                            bare ? -1 : length,
                            bare || "HEAD".equals(method()) ? NOTHING : body),
                    request.closes());
        }
    }

    /** Returns the Connection header. A client of HTTP/1.0 needs one if the connection stays open. */
    private String persistence() {
        if (request.closes()) {
            return "Connection: close\r\n";
        }
        return request.http10() ? "Connection: keep-alive\r\n" : "";
    }

    /** Answers an invalid request. */
    public void answer(HttpException wrong) {
        answer(wrong.status(), wrong.headers(), wrong.json());
    }

    /** Answers with an empty body. */
    public void answer(int status, HeaderText headers) {
        answer(status, headers, NOTHING);
    }

    /** Writes the body of an answer. */
    @FunctionalInterface
    public interface Writer {
        /** Writes the whole body. */
        void write(OutputStream out) throws IOException;
    }

    /**
     * Answers with a body that is sent while it is being written. For any thread except the loop's.
     *
     * @throws IOException when writing fails or the client has closed the connection
     */
    public void stream(HeaderText headers, Writer writer) throws IOException {
        if (request.http10() || request.method().equals("HEAD")) {
            // HTTP/1.0 has no chunked encoding.
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            writer.write(whole);
            connection.execute(() -> answer(200, headers, whole.toByteArray()));
            return;
        }
        connection.execute(() -> connection.write(new String(
                headers.message(
                        "HTTP/1.1 200 OK",
                        connection.date() + persistence() + "Transfer-Encoding: chunked\r\n",
                        -1,
                        NOTHING),
                StandardCharsets.ISO_8859_1)));
        try {
            ChunkedAnswer chunks = new ChunkedAnswer(connection.channel());
            writer.write(chunks);
            chunks.send();
        } catch (IOException | RuntimeException e) {
            // A truncated answer must not look complete.
            connection.execute(connection::close);
            throw e;
        }
        connection.execute(() -> {
            if (!answered) {
                answered = true;
                connection.answer(LAST_CHUNK, request.closes());
            }
        });
    }

    /** Tells the client that work on the request has begun, before its answer. */
    public void begun() {
        if (!answered && !request.http10()) {
            connection.write("HTTP/1.1 102 Processing\r\n\r\n");
        }
    }

    /** Closes the connection, unless the request has been answered or the client has disconnected. */
    public void hangUp() {
        if (!answered) {
            answered = true;
            connection.close();
        }
    }

    /** The client has disconnected. */
    void disconnected() {
        if (!answered) {
            answered = true;
            if (disconnected != null) {
                disconnected.run();
            }
        }
    }

    private static String reason(int status) {
        return HttpResponseStatus.valueOf(status).reasonPhrase();
    }
}
