package dev.drydock.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.cli.Done;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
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
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Gives each file in {@code proxies} both to the real proxy and to {@code drydock import}, and compares the errors and
 * each server's share of the accepted requests. {@code -Ddrydock.proxies=TEXT} selects files by name.
 *
 * <p>A file listens on 127.0.0.1:18080, and its service {@code api} has servers from 127.0.0.1:9001 on; reserved ports
 * replace these. A comment names the faults, as in {@code # s1 is slow; s2 crashes}.
 */
class RealProxyImportsTest {
    private static final Pattern FAULTS =
            Pattern.compile("# s(\\d) is slow; s(\\d) (crashes|hangs|fails)(?: (\\d+) %)?");
    private static final int PER_SECOND = 100;
    private static final int SECONDS = 30;
    private static final int FAILS_AT = 5;
    private static final int FAILS_FOR = 15;
    private static final int WORK_MILLIS = 40;
    private static final int CORES = 8;
    private static final int SLOWER = 5;

    private final TestServers harbour = new TestServers();
    private final List<TestProcess> servers = new ArrayList<>();

    /** How late requests were sent, which tells a busy machine from a wrong import. */
    private final LongAdder lateNanos = new LongAdder();

    @TempDir
    private Path folder;

    /** The faults of two servers, counted from 1; {@code yaml} is the failure as a scenario writes it. */
    private record Faults(int slow, int failing, Trouble failure, String yaml) {
        static Faults of(String text) {
            Matcher found = FAULTS.matcher(text);
            assertThat(found.find()).as("a comment names the faults").isTrue();
            int slow = Integer.parseInt(found.group(1));
            int failing = Integer.parseInt(found.group(2));
            int percent = found.group(4) == null ? 100 : Integer.parseInt(found.group(4));
            return switch (found.group(3)) {
                case "crashes" -> new Faults(slow, failing, new Trouble.Crash(false), "crash: s" + failing);
                case "hangs" -> new Faults(slow, failing, new Trouble.BlackHole(), "blackHole: s" + failing);
                default ->
                    new Faults(
                            slow,
                            failing,
                            new Trouble.Errors(percent / 100.0),
                            "errors: s" + failing + ", share: " + percent + "%");
            };
        }
    }

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/proxies"))) {
            return files.filter(
                            file -> file.getFileName().toString().contains(System.getProperty("drydock.proxies", "")))
                    .sorted()
                    .toList();
        }
    }

    @AfterEach
    void close() throws Exception {
        harbour.close();
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("files")
    void aFileIsImportedWithoutItsAddresses(Path file) {
        assertThat(imported(file)).content().contains("api:").doesNotContain("127.0.0.1");
    }

    @Tag("timed")
    @ParameterizedTest
    @MethodSource("files")
    void sharesAndErrorsAreWithinThreePointsOfTheRealProxy(Path original) throws Exception {
        Address front = TestPorts.next();
        String text = Files.readString(original).replace("127.0.0.1:18080", front.toString());
        for (int i = 0; text.contains("127.0.0.1:" + (9001 + i)); i++) {
            servers.add(harbour.start(server(i)));
            text = text.replace(
                    "127.0.0.1:" + (9001 + i), servers.getLast().at().toString());
        }
        Path file = Files.writeString(folder.resolve(original.getFileName()), text);

        double[] simulated = simulated(file, Faults.of(text));
        double[] real = real(file, front, Faults.of(text));

        System.out.printf(
                "%s: shares and errors in %%: real %s, simulated %s; sent %.1f ms late%n",
                file.getFileName(), rounded(real), rounded(simulated), lateNanos.sum() / 1e6 / PER_SECOND / SECONDS);
        assertThat(simulated).containsExactly(real, within(3.0));
    }

    private static List<String> rounded(double[] values) {
        return Arrays.stream(values)
                .mapToObj(value -> String.format(Locale.ROOT, "%.1f", value))
                .toList();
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
                usual.seed());
    }

    private Path imported(Path file) {
        Path scenario = folder.resolve("imported.yaml");
        Done imported = Done.drydock(
                "import",
                file,
                "--scenario",
                scenario,
                "--rate",
                PER_SECOND + "/s",
                "--set",
                "services.api.servers.cores=" + CORES);
        assertThat(imported.status()).as(imported.err()).isZero();
        return scenario;
    }

    private double[] simulated(Path file, Faults faults) throws IOException {
        Path scenario = imported(file);
        List<Object> command = new ArrayList<>(
                List.of("run", scenario, "--trials", 10, "--jobs", 1, "--no-report", "--out", folder.resolve("run")));
        Stream.of(
                        "duration=" + SECONDS + "s",
                        "measure.warmup=0s",
                        "services.api.work={ exponential: " + WORK_MILLIS + "ms }",
                        "services.api.servers.faults=[{ at: 0s, slow: s%d, factor: %d }, { at: %ds, for: %ds, %s }]"
                                .formatted(faults.slow(), SLOWER, FAILS_AT, FAILS_FOR, faults.yaml()))
                .forEach(setting -> command.addAll(List.of("--set", setting)));
        Done run = Done.drydock(command.toArray());
        assertThat(run.status()).as(run.out() + run.err()).isZero();
        JsonNode trials = Plans.json()
                .readTree(Files.readString(folder.resolve("run/run.json")))
                .at("/variants/0/trials");
        double[] requests = new double[servers.size()];
        double errors = 0;
        for (JsonNode trial : trials) {
            errors += trial.required("measures").required("errors").asDouble() / trials.size();
            for (JsonNode load : trial.path("loads")) {
                requests[Integer.parseInt(load.required("server").asString().substring(1)) - 1] +=
                        load.required("requests").asDouble();
            }
        }
        return percentages(requests, errors);
    }

    private static double[] percentages(double[] requests, double errors) {
        double all = Arrays.stream(requests).sum();
        assertThat(all).isPositive();
        return IntStream.rangeClosed(0, requests.length)
                .mapToDouble(i -> 100 * (i < requests.length ? requests[i] / all : errors))
                .toArray();
    }

    private double[] real(Path file, Address front, Faults faults) throws Exception {
        // A cold JVM would make the first requests late.
        for (int i = 0; i < 300; i++) {
            harbour.work(servers.get(i % servers.size()).at(), 0).get();
        }
        set(faults.slow(), new Trouble.Slow(SLOWER));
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
            double errors = load(front, faults);
            // A simulated server also counts the requests that a fault fails at once.
            return percentages(
                    servers.stream()
                            .mapToDouble(server ->
                                    harbour.counter(server, "requests") + harbour.counter(server, "requests.failed"))
                            .toArray(),
                    errors);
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
    private double load(Address front, Faults faults) throws Exception {
        List<Future<Boolean>> answers = new ArrayList<>();
        double[] times = new SplittableRandom(1)
                .doubles((long) PER_SECOND * SECONDS, 0, SECONDS)
                .sorted()
                .toArray();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            long start = System.nanoTime();
            Future<?> failure = clients.submit(() -> {
                sleepUntil(start, FAILS_AT);
                set(faults.failing(), faults.failure());
                sleepUntil(start, FAILS_AT + FAILS_FOR);
                set(faults.failing());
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

    private void set(int server, Trouble... troubles) throws Exception {
        harbour.control(
                servers.get(server - 1),
                "/control/server",
                Plans.json().writeValueAsString(Condition.of(List.of(troubles))));
    }
}
