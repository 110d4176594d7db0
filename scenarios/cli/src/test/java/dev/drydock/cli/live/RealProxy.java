package dev.drydock.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.service.TestServers;
import dev.drydock.live.service.TestServers.TestProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Test servers on loopback, behind the installed nginx or HAProxy. */
final class RealProxy {
    static final int PER_SECOND = 100;
    static final int WORK_MILLIS = 40;
    static final int CORES = 8;

    private final TestServers harbour = new TestServers();
    final List<TestProcess> servers = new ArrayList<>();

    /** How late requests were sent, which tells a busy machine from a wrong import. */
    final LongAdder lateNanos = new LongAdder();

    private Address front;

    /** A fault of a server, which is counted from 1. */
    record Fault(int server, Trouble trouble, int at, int seconds) {}

    /** Starts the servers of a configuration, and returns it with reserved ports in place of 18080 and of those from 9001 on. */
    String startServers(String original) throws Exception {
        front = TestPorts.next();
        String text = original.replace("127.0.0.1:18080", front.toString());
        for (int i = 0; text.contains("127.0.0.1:" + (9001 + i)); i++) {
            servers.add(harbour.start(server(i)));
            text = text.replace(
                    "127.0.0.1:" + (9001 + i), servers.getLast().at().toString());
        }
        // A cold JVM would make the first requests late.
        for (int i = 0; i < 300; i++) {
            harbour.work(servers.get(i % servers.size()).at(), 0).get();
        }
        return text;
    }

    /** Returns the requests of each server. A simulated server also counts those that a fault fails at once. */
    double[] requests() {
        return servers.stream()
                .mapToDouble(server -> harbour.counter(server, "requests") + harbour.counter(server, "requests.failed"))
                .toArray();
    }

    void close() throws Exception {
        harbour.close();
    }

    private static ServerPart server(int number) throws IOException {
        ServerPart usual = TestServers.server(number);
        Delays exponential = Delays.of(IntStream.range(0, 1000)
                .mapToLong(i -> Math.round(-1e6 * WORK_MILLIS * Math.log(1 - (i + 0.5) / 1000)))
                .toArray());
        return new ServerPart(
                usual.service(),
                number,
                usual.address(),
                CORES,
                1,
                usual.queue(),
                usual.discipline(),
                usual.manner(),
                usual.pace(),
                exponential,
                usual.admission(),
                usual.loadWindowNanos(),
                List.of(),
                usual.limits(),
                usual.seed(),
                Optional.empty(),
                CallsPlan.NONE);
    }

    /** Runs the proxy with a file under load, and returns the share of the requests that failed. */
    double errors(Path file, int seconds, Fault fault) throws Exception {
        Path folder = file.getParent();
        Path log = folder.resolve("proxy.log");
        List<String> command = file.toString().endsWith(".cfg")
                ? List.of(program("haproxy"), "-db", "-f", file.toString())
                : List.of(
                        program("nginx"),
                        "-p",
                        folder.toString(),
                        "-e",
                        "stderr",
                        "-g",
                        "daemon off;",
                        "-c",
                        file.toString());
        Process proxy = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            HangGuard.await("the proxy", () -> !proxy.isAlive() || succeeds(front));
            assertThat(proxy.isAlive()).as(Files.readString(log)).isTrue();
            for (TestProcess server : servers) {
                harbour.control(server, "/control/begin", "{\"at\": " + System.nanoTime() + "}");
            }
            return load(seconds, fault);
        } finally {
            proxy.destroy();
            proxy.waitFor(HangGuard.MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static String program(String name) {
        return Installation.ofServer(name, "install Debian's package")
                .files()
                .getFirst()
                .toString();
    }

    /** Sends requests at random times, whatever the answers, and returns the share that failed. */
    private double load(int seconds, Fault fault) throws Exception {
        List<Future<Boolean>> answers = new ArrayList<>();
        double[] times = new SplittableRandom(1)
                .doubles((long) PER_SECOND * seconds, 0, seconds)
                .sorted()
                .toArray();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            long start = System.nanoTime();
            Future<?> failure = clients.submit(() -> {
                sleepUntil(start, fault.at());
                set(fault.server(), fault.trouble());
                sleepUntil(start, fault.at() + fault.seconds());
                set(fault.server());
                return null;
            });
            for (double time : times) {
                sleepUntil(start, time);
                answers.add(clients.submit(() -> {
                    lateNanos.add(System.nanoTime() - start - (long) (time * 1e9));
                    return succeeds(front);
                }));
            }
            failure.get();
        }
        return answers.stream().filter(answer -> !answer.resultNow()).count() / (double) answers.size();
    }

    private static void sleepUntil(long start, double seconds) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(start + (long) (seconds * 1e9) - System.nanoTime());
    }

    /** Uses a plain socket, because Java's HTTP client repeats a GET whose connection breaks. */
    private static boolean succeeds(Address at) {
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.setSoTimeout(HangGuard.MILLIS);
            socket.getOutputStream()
                    .write("GET /work HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.1 200");
        } catch (IOException e) {
            return false;
        }
    }

    void set(int server, Trouble... troubles) throws Exception {
        harbour.control(
                servers.get(server - 1),
                "/control/server",
                Plans.json().writeValueAsString(Condition.of(List.of(troubles))));
    }
}
