package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.plan.Plans;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A connection to a Docker engine. Errors of the engine become a {@link FleetException} with a message of one sentence.
 */
public final class DockerEngine implements AutoCloseable {
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final int CONNECTIONS = 1_000;
    private static final String MISSING =
            "Docker is not running: install docker.io and start dockerd, or set DOCKER_HOST";

    private final DockerClient client;
    private final DockerHttpClient http;

    private DockerEngine(DockerClient client, DockerHttpClient http) {
        this.client = client;
        this.http = http;
    }

    /**
     * Connects to the engine selected by {@code DOCKER_HOST}, the current Docker context or the default socket.
     *
     * @throws FleetException when no engine answers; the message suggests a solution
     */
    public static DockerEngine connect() {
        return connect(EngineSettings.ofEnvironment().read());
    }

    /** Connects to the engine at an address such as {@code unix:///var/run/docker.sock}. */
    static DockerEngine connect(String host) {
        return connect(DefaultDockerClientConfig.createDefaultConfigBuilder()
                .withDockerHost(host)
                .build());
    }

    private static DockerEngine connect(DefaultDockerClientConfig config) {
        requireSocket(config.getDockerHost());
        DockerHttpClient http = new LateErrors(new TimedHttpClient(new ZerodepDockerHttpClient.Builder()
                .dockerHost(config.getDockerHost())
                .maxConnections(CONNECTIONS)
                .connectionTimeout(CONNECT)
                .build()));
        DockerEngine engine = new DockerEngine(DockerClientImpl.getInstance(config, http), http);
        try {
            engine.client.pingCmd().exec();
            return engine;
        } catch (FleetException e) {
            engine.close();
            throw e;
        } catch (RuntimeException e) {
            engine.close();
            throw new FleetException(MISSING + " (no answer from " + config.getDockerHost() + ")", e);
        }
    }

    private static void requireSocket(URI host) {
        if (!"unix".equals(host.getScheme())) {
            return;
        }
        Path socket = Path.of(host.getPath());
        if (!Files.exists(socket)) {
            throw new FleetException(MISSING + " (" + socket + " does not exist)");
        }
        if (!Files.isWritable(socket)) {
            throw new FleetException("no permission to use Docker at " + socket
                    + ": add yourself to the group docker and log in again, or use sudo");
        }
    }

    /** Returns the client. Calls belong into {@link #call}, which converts errors. */
    public DockerClient client() {
        return client;
    }

    /**
     * Sends a request to the engine.
     *
     * @param what the request in words, such as {@code start container n3}, for error messages
     */
    public <T> T call(String what, Supplier<T> question) {
        try {
            return question.get();
        } catch (FleetException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new FleetException("Docker could not " + what + ": " + errorMessage(e), e);
        }
    }

    /** Extracts the engine's error message from an exception. */
    static String errorMessage(RuntimeException problem) {
        String text = String.valueOf(problem.getMessage()).strip();
        int brace = text.indexOf('{');
        if (problem instanceof DockerException && brace >= 0) {
            try {
                JsonNode message = Plans.json().readTree(text.substring(brace)).get("message");
                return message == null ? text : message.asString();
            } catch (JacksonException e) {
                return text;
            }
        }
        return text;
    }

    /** Gets JSON from a path for which the client has no command. */
    public JsonNode get(String path) {
        return answer("GET", path, new byte[0]);
    }

    /**
     * Posts JSON to a path for which the client has no command.
     *
     * @param body any object that can be converted to JSON
     */
    public JsonNode post(String path, Object body) {
        return answer("POST", path, Plans.json().writeValueAsBytes(body));
    }

    private JsonNode answer(String method, String path, byte[] content) {
        DockerHttpClient.Request request = DockerHttpClient.Request.builder()
                .method(DockerHttpClient.Request.Method.valueOf(method))
                .path(path)
                .putHeader("Content-Type", "application/json")
                .body(content.length == 0 ? null : new ByteArrayInputStream(content))
                .build();
        try (DockerHttpClient.Response response = http.execute(request);
                InputStream body = response.getBody()) {
            JsonNode json = Plans.json().readTree(body);
            if (response.getStatusCode() / 100 != 2) {
                throw new FleetException(
                        "Docker refused " + path + ": " + json.path("message").asString(""));
            }
            return json;
        } catch (IOException | JacksonException e) {
            throw new FleetException("no valid answer from Docker to " + path + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (IOException e) {
            throw new FleetException("cannot close the connection to Docker: " + e.getMessage(), e);
        }
    }
}
