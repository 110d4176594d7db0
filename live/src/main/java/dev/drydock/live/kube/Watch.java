package dev.drydock.live.kube;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/**
 * Follows a collection on a thread of its own. The server may end a watch at any time; it is resumed from the last
 * version, or from a new list if the server has forgotten that version.
 */
public final class Watch implements AutoCloseable {
    private static final long RETRY_MILLIS = 50;

    private final KubeApi api;
    private final String path;
    private final BiConsumer<Change, JsonNode> listener;
    private final Thread thread = Thread.ofPlatform().daemon().name("watch").unstarted(this::run);
    /** By UID. */
    private final Map<String, JsonNode> known = new LinkedHashMap<>();

    private String version = "";
    private volatile boolean closed;
    private volatile RuntimeException failure;

    /** What happened to an object. */
    public enum Change {
        ADDED,
        MODIFIED,
        DELETED
    }

    Watch(KubeApi api, String path, BiConsumer<Change, JsonNode> listener) {
        this.api = api;
        this.path = path;
        this.listener = listener;
    }

    void start() {
        list();
        thread.start();
    }

    private void list() {
        JsonNode list = api.get(path);
        Map<String, JsonNode> gone = new LinkedHashMap<>(known);
        list.path("items").forEach(each -> gone.remove(Pods.uid(each)));
        gone.values().forEach(each -> tell(Change.DELETED, each));
        for (JsonNode each : list.path("items")) {
            JsonNode before = known.get(Pods.uid(each));
            if (before == null || !version(before).equals(version(each))) {
                tell(before == null ? Change.ADDED : Change.MODIFIED, each);
            }
        }
        version = version(list);
    }

    private void run() {
        try {
            while (!closed) {
                if (!follow() && !closed) {
                    Thread.sleep(RETRY_MILLIS);
                    list();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Returns true if the stream ended without an error. */
    private boolean follow() throws InterruptedException {
        String query = (path.contains("?") ? "&" : "?") + "watch=1&timeoutSeconds=30&resourceVersion=" + version;
        try (var lines = new BufferedReader(new InputStreamReader(api.stream(path + query), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null && !closed; line = lines.readLine()) {
                JsonNode event = KubeApi.JSON.readTree(line);
                String type = event.path("type").asString("ERROR");
                if (type.equals("ERROR")) {
                    return false;
                }
                version = version(event.path("object"));
                tell(Change.valueOf(type), event.path("object"));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void tell(Change change, JsonNode object) {
        if (change == Change.DELETED) {
            known.remove(Pods.uid(object));
        } else {
            known.put(Pods.uid(object), object);
        }
        listener.accept(change, object);
    }

    private static String version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asString("");
    }

    /** Throws what ended the watch before it was closed. */
    void check() {
        if (failure != null && !closed) {
            throw failure;
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
