package dev.drydock.live.conduct;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A client for the control ports of a run's processes. */
final class Control implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration LONG_PATIENCE = Duration.ofMinutes(2);
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT)
            .build();
    private final String token;

    /** A process refused a command, failed to execute it, or did not answer. */
    static final class ControlException extends Exception {
        private static final long serialVersionUID = 1;

        ControlException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    Control(String token) {
        this.token = token;
    }

    /** Sends a command and returns the answer. A null body makes it a GET, otherwise it is a POST. */
    JsonNode call(Address at, String path, Object body) throws ControlException {
        HttpRequest.Builder request = request(at, path);
        if (body != null) {
            request.POST(json(body));
        }
        try (InputStream answer = send(request.build())) {
            return Plans.json().readTree(answer);
        } catch (IOException | JacksonException e) {
            throw new ControlException(at + path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Posts a JSON body without waiting for the answer.
     *
     * @param answered receives the answer, if there is one, on another thread
     */
    void post(Address at, String path, Object body, Consumer<HttpResponse<byte[]>> answered) {
        HttpRequest request = request(at, path).POST(json(body)).build();
        var unused = client.sendAsync(request, BodyHandlers.ofByteArray()).thenAccept(answered);
    }

    private static HttpRequest.BodyPublisher json(Object body) {
        return HttpRequest.BodyPublishers.ofByteArray(Plans.json().writeValueAsBytes(body));
    }

    /** Returns the body of the answer as a stream. */
    InputStream stream(Address at, String path, boolean post) throws ControlException {
        HttpRequest.Builder request = request(at, path).timeout(LONG_PATIENCE);
        return send((post ? request.POST(HttpRequest.BodyPublishers.noBody()) : request).build());
    }

    private HttpRequest.Builder request(Address at, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + at + path))
                .timeout(PATIENCE)
                .header("Authorization", "Bearer " + token);
    }

    private InputStream send(HttpRequest request) throws ControlException {
        try {
            HttpResponse<InputStream> answer = client.send(request, BodyHandlers.ofInputStream());
            if (answer.statusCode() != 200) {
                try (InputStream body = answer.body()) {
                    throw new ControlException(
                            request.uri() + " answered " + answer.statusCode() + ": "
                                    + new String(body.readNBytes(500), java.nio.charset.StandardCharsets.UTF_8),
                            null);
                }
            }
            return answer.body();
        } catch (IOException e) {
            throw new ControlException(request.uri() + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ControlException(request.uri() + ": interrupted", e);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
