package dev.drydock.bench.live;

import dev.drydock.engine.server.Discipline;
import dev.drydock.live.fleet.local.ReservedPorts;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ServerPart.Manner;
import dev.drydock.live.plan.ServerPart.PacePlan;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.process.Watchdog;
import dev.drydock.live.server.ServerProcess;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * Measures how much longer a live server works on a request than the request asks for, when it sleeps and when it
 * spins. Argument: the number of requests for each amount of work (default: 300).
 */
public final class ServerPrecision {
    private static final long MICRO = 1_000;
    private static final long SECOND = 1_000_000 * MICRO;
    private static final long[] WORKS = {200 * MICRO, 2_000 * MICRO, 20_000 * MICRO};
    private static final int WARM_UP = 30;
    private static final String TOKEN = "0123456789abcdef";

    private ServerPrecision() {}

    /** Prints a line for each manner and amount of work. */
    @SuppressWarnings("try") // The server answers until it is closed.
    public static void main(String[] args) throws IOException, InterruptedException {
        int requests = args.length == 0 ? 300 : Integer.parseInt(args[0]);
        System.out.println("How much longer a server works than it is asked to:");
        for (Manner manner : Manner.values()) {
            try (ReservedPorts ports = new ReservedPorts()) {
                ServerPart part = part(ports.next(), manner);
                ProcessPlan plan = new ProcessPlan("precision", "s1", TOKEN, ports.next(), SECOND, part);
                try (Events events = new Events("s1", new PrintStream(OutputStream.nullOutputStream()));
                        ControlPort control =
                                new ControlPort(plan.control(), TOKEN, new Watchdog(SECOND, () -> {}), events);
                        ServerProcess server = ServerProcess.start(
                                new ProcessContext(
                                        plan, events, control, new PrometheusRegistry(), (status, why) -> {}),
                                part)) {
                    for (long work : WORKS) {
                        Histogram excess = measure(part.address(), work, requests);
                        System.out.printf(
                                Locale.ROOT,
                                "%-5s %6d us of work: p50 %7.1f, p99 %7.1f us%n",
                                manner,
                                work / MICRO,
                                excess.getValueAtPercentile(50) / 1e3,
                                excess.getValueAtPercentile(99) / 1e3);
                    }
                }
            }
        }
    }

    private static ServerPart part(Address at, Manner manner) {
        return new ServerPart(
                "api",
                0,
                at,
                1,
                1,
                Optional.empty(),
                Discipline.FIFO,
                manner,
                PacePlan.STEADY,
                Delays.NONE,
                Optional.empty(),
                SECOND,
                List.of(),
                HttpLimits.DEFAULT,
                1);
    }

    private static Histogram measure(Address at, long work, int requests) throws IOException, InterruptedException {
        Histogram excess = new Histogram(3);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + at + "/work"))
                .POST(HttpRequest.BodyPublishers.noBody())
                .header(WorkHeaders.WORK, Long.toString(work))
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (int i = -WARM_UP; i < requests; i++) {
                long worked = client.send(request, HttpResponse.BodyHandlers.discarding())
                        .headers()
                        .firstValueAsLong(WorkHeaders.WORKED)
                        .orElseThrow();
                if (i >= 0) {
                    excess.recordValue(Math.max(0, worked - work));
                }
            }
        }
        return excess;
    }
}
