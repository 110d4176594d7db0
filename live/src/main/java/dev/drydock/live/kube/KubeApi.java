package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Client of the API server. Bodies are anything that Jackson can write. Except for {@link #send}, a refusal is a {@link
 * FleetException}, but "not found" and "conflict" give a missing node, since controllers race with every caller.
 * Thread-safe.
 */
public final class KubeApi {
    public static final JsonMapper JSON = JsonMapper.builder().build();

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final HttpClient client;
    private final String root;
    private final String token;
    private final Runnable diagnosis;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();

    /** An answer of the server, with its HTTP status. */
    public record Reply(int status, JsonNode body, List<String> warnings) {
        public boolean isOk() {
            return status / 100 == 2;
        }

        /** Returns the server's reason for a refusal. */
        public String message() {
            return body.path("message").asString("status " + status);
        }
    }

    /** @param diagnosis runs when the server does not answer, and throws if it knows why */
    KubeApi(String root, String token, SSLContext trust, Runnable diagnosis) {
        this.root = root;
        this.token = token;
        this.diagnosis = diagnosis;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(trust)
                .build();
    }

    public JsonNode get(String path) {
        return body(path, send("GET", path, null));
    }

    /** Returns the objects of a collection. */
    public List<JsonNode> list(String path) {
        return get(path).path("items").valueStream().toList();
    }

    public JsonNode post(String path, Object body) {
        return body(path, send("POST", path, body));
    }

    /** Changes the given keys; null removes a key, and a list replaces a list. */
    public JsonNode patch(String path, Object keys) {
        return body(path, send("PATCH", path, keys));
    }

    /** Like {@link #patch}, but merges lists such as conditions by their keys. */
    public JsonNode strategicPatch(String path, Object keys) {
        return body(path, send("PATCH", path, keys, "strategic-merge-patch+json"));
    }

    /** Deletes an object, or all objects of a collection, without a grace period. */
    public void delete(String path) {
        delete(path, Map.of("gracePeriodSeconds", 0, "propagationPolicy", "Background"));
    }

    /** Deletes with the given DeleteOptions. */
    public void delete(String path, Object options) {
        body(path, send("DELETE", path, options));
    }

    /** Follows a collection. The listener has heard of all existing objects when this returns. */
    public Watch watch(String path, BiConsumer<Watch.Change, JsonNode> listener) {
        Watch watch = new Watch(this, path, listener);
        watches.add(watch);
        watch.start();
        return watch;
    }

    /**
     * Returns the answer, whatever its status.
     *
     * @param body null for none
     */
    public Reply send(String method, String path, Object body) {
        return send(method, path, body, method.equals("PATCH") ? "merge-patch+json" : "json");
    }

    private Reply send(String method, String path, Object body, String type) {
        HttpRequest request = request(path)
                .header("Content-Type", "application/" + type)
                .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : JSON.writeValueAsString(body)))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return new Reply(
                    response.statusCode(),
                    response.body().startsWith("{") ? JSON.readTree(response.body()) : MissingNode.getInstance(),
                    response.headers().allValues("Warning").stream()
                            .map(each -> each.replaceAll("^299 - \"|\"$", "").replaceAll("\\\\(.)", "$1"))
                            .toList());
        } catch (IOException e) {
            diagnosis.run();
            throw new FleetException("the API server did not answer " + method + " " + path + ": " + e, e);
        } catch (InterruptedException e) {
            throw Components.interrupted(e);
        }
    }

    InputStream stream(String path) throws IOException, InterruptedException {
        return client.send(request(path).build(), HttpResponse.BodyHandlers.ofInputStream())
                .body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(root + path))
                .timeout(PATIENCE)
                .header("Authorization", "Bearer " + token);
    }

    private JsonNode body(String path, Reply reply) {
        if (reply.isOk()) {
            return reply.body();
        }
        if (reply.status() == NOT_FOUND || reply.status() == CONFLICT) {
            return MissingNode.getInstance();
        }
        diagnosis.run();
        throw new FleetException("the API server refused a request for " + path + ": " + reply.message());
    }

    void checkWatches() {
        watches.forEach(Watch::check);
    }

    void closeWatches() {
        watches.forEach(Watch::close);
        watches.clear();
    }

    /** Also fails the requests in progress. */
    void close() {
        closeWatches();
        client.shutdownNow();
    }
}
