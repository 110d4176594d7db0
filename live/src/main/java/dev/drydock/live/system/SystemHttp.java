package dev.drydock.live.system;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Blocking requests to the HTTP interface of a real system, in JSON. */
public final class SystemHttp {
    private static final int CONNECT_MILLIS = 2_000;

    private final HttpURLConnection connection;

    /** The system answered with an error. */
    public static final class ErrorAnswer extends IOException {
        private static final long serialVersionUID = 1;

        private ErrorAnswer(String message) {
            super(message);
        }
    }

    private SystemHttp(HttpURLConnection connection) {
        this.connection = connection;
    }

    /**
     * Prepares a request.
     *
     * @param patienceNanos the longest silence of the other side; 0 for no limit
     */
    public static SystemHttp request(String method, Address at, String path, long patienceNanos) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://" + at + path).toURL().openConnection(Proxy.NO_PROXY);
        int millis = (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(patienceNanos, 1_000_000));
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(millis == 0 ? CONNECT_MILLIS : Math.min(millis, CONNECT_MILLIS));
        connection.setReadTimeout(millis);
        return new SystemHttp(connection);
    }

    /** Adds a header to the request. */
    public SystemHttp with(String header, String value) {
        connection.setRequestProperty(header, value);
        return this;
    }

    /** Sends a request with a body; the answer is read with {@link #json} or {@link #stream}. */
    public SystemHttp send(Object body) throws IOException {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream out = connection.getOutputStream()) {
            out.write(Plans.json().writeValueAsBytes(body));
        }
        return this;
    }

    /** Waits for the whole answer. */
    public JsonNode json() throws IOException {
        try (InputStream in = stream()) {
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /**
     * Waits for the beginning of the answer.
     *
     * @throws ErrorAnswer if its status is not 200
     */
    public InputStream stream() throws IOException {
        int status = connection.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            try (InputStream in = connection.getErrorStream()) {
                String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
                throw new ErrorAnswer(connection.getURL().getPath() + " answered " + status + ": " + text);
            }
        }
        return connection.getInputStream();
    }

    /** Returns a header of the answer that is a number; 0 if there is none. */
    public long number(String header) {
        return connection.getHeaderFieldLong(header, 0);
    }

    /** Closes the connection, also in the middle of an answer. */
    public void disconnect() {
        connection.disconnect();
    }

    /** Parses an answer; an empty one is a missing node. */
    public static JsonNode parse(String text) throws IOException {
        try {
            return Plans.json().readTree(text);
        } catch (JacksonException e) {
            throw new IOException("the answer is not JSON", e);
        }
    }
}
