package dev.drydock.live.process;

import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.NoAnswerException;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent.What;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;

/**
 * Receives commands from the run's controller: JSON over HTTP, with the run's token in each request. Requests without
 * it are refused before their body is read. Each request has its own thread.
 */
public final class ControlPort implements AutoCloseable {
    /** Path that a process under load answers from the thread that does its work, to show that it does not hang. */
    public static final String ALIVE = "/control/alive";

    /** Path of the metrics for Prometheus. */
    public static final String METRICS = "/metrics";

    /** Path that makes a process in a container of its own compile its code for requests; it answers when that is done. */
    public static final String REHEARSE = "/control/rehearse";

    /** Path that announces a kill. */
    public static final String DYING = "/control/dying";

    /** Path that announces a freeze. A node then waits for {@link #RELEASE}. */
    public static final String HOLD = "/control/hold";

    /** Path that lets a process act after a start or a freeze, once it has received the faults that it missed. */
    public static final String RELEASE = "/control/release";

    private static final HttpLimits LIMITS = new HttpLimits(256, 256, 8_192, 16 << 20, 30_000_000_000L);

    private final Loop loop;
    private final HttpPort port;
    private final byte[] authorization;
    private final byte[] metricsAuthorization;
    private final Watchdog watchdog;
    private final Map<String, Endpoint> endpoints = new ConcurrentHashMap<>();

    /** Handles a request's JSON (null if the body is empty) and returns an object to convert to JSON, or null. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Handles a request.
         *
         * @throws IllegalArgumentException when the request is invalid; the message is sent to the client
         */
        Object handle(JsonNode body) throws IOException;
    }

    /** Answers a request, on its own thread. */
    private interface Responder {
        void answer(Exchange exchange) throws IOException, HttpException;
    }

    private record Endpoint(String methods, Responder responder) {}

    /**
     * Opens a port that listens immediately.
     *
     * @throws IOException when it cannot listen
     */
    public ControlPort(Address at, String token, Watchdog watchdog, Events events) throws IOException {
        this.authorization = ("Bearer " + token).getBytes(StandardCharsets.UTF_8);
        this.metricsAuthorization = ("Bearer " + metricsToken(token)).getBytes(StandardCharsets.UTF_8);
        this.watchdog = watchdog;
        loop = new Loop("control", InternalErrors::report);
        register(DYING, body -> null);
        register(HOLD, body -> null);
        register(RELEASE, body -> null);
        try {
            port = HttpPort.open(
                    loop, at, LIMITS, new RequestHandler(), (who, why) -> events.emit(What.REFUSED, who + ": " + why));
        } catch (IOException e) {
            loop.close();
            throw e;
        }
    }

    /** Returns the token that only reads {@value #METRICS}. The run's token cannot be computed from it. */
    public static String metricsToken(String token) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest((METRICS + token).getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static boolean shows(Headers headers, byte[] expected) {
        String shown = headers.value("authorization");
        return shown != null && MessageDigest.isEqual(shown.getBytes(StandardCharsets.UTF_8), expected);
    }

    private final class RequestHandler implements HttpPort.Handler {
        @Override
        public void admit(Headers headers) throws HttpException {
            if (!shows(headers, authorization) && !shows(headers, metricsAuthorization)) {
                throw HttpException.unauthorized();
            }
        }

        @Override
        public void handle(Exchange exchange) throws HttpException {
            if (!exchange.path().equals(METRICS) && !shows(exchange.headers(), authorization)) {
                throw HttpException.unauthorized();
            }
            Endpoint endpoint = endpoints.get(exchange.path());
            if (endpoint == null) {
                throw new HttpException(404, "unknown path");
            }
            exchange.require(endpoint.methods());
            // Requests for /metrics may come from others than the controller.
            if (exchange.path().startsWith("/control/")) {
                watchdog.reset();
            }
            Thread.startVirtualThread(() -> answer(exchange, endpoint.responder()));
        }
    }

    private void answer(Exchange exchange, Responder responder) {
        try {
            responder.answer(exchange);
        } catch (HttpException e) {
            loop.execute(() -> exchange.answer(e));
        } catch (IOException | UncheckedIOException | JacksonIOException | NoAnswerException e) {
            loop.execute(() -> exchange.answer(new HttpException(500, String.valueOf(e))));
        } catch (RuntimeException e) {
            loop.execute(() -> exchange.answer(new HttpException(500, String.valueOf(e))));
            InternalErrors.report(e);
        }
    }

    /** Registers a path, such as {@code /control/links}. */
    public void register(String path, Handler handler) {
        endpoints.put(path, new Endpoint("POST, GET, HEAD", exchange -> {
            byte[] answer;
            try {
                byte[] body = exchange.body();
                Object result =
                        handler.handle(body.length == 0 ? null : Plans.json().readTree(body));
                answer = Plans.json().writeValueAsBytes(result == null ? Map.of() : result);
            } catch (IllegalArgumentException | JacksonException e) {
                throw new HttpException(400, e.getMessage());
            }
            loop.execute(() -> exchange.answer(200, HeaderText.json(), answer));
        }));
    }

    /** Registers a path whose answer is not JSON. */
    public void registerText(String path, String type, Exchange.Writer writer) {
        endpoints.put(
                path,
                new Endpoint(
                        "GET, HEAD", exchange -> exchange.stream(new HeaderText().with("Content-Type", type), writer)));
    }

    /** Serves these metrics at {@value #METRICS}. */
    public void registerMetrics(PrometheusRegistry metrics) {
        PrometheusTextFormatWriter format = PrometheusTextFormatWriter.builder()
                .setIncludeCreatedTimestamps(false)
                .build();
        registerText(METRICS, PrometheusTextFormatWriter.CONTENT_TYPE, out -> format.write(out, metrics.scrape()));
    }

    @Override
    public void close() {
        loop.call(() -> {
            port.close();
            return true;
        });
        loop.close();
    }
}
