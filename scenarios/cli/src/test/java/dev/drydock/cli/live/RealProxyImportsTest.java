package dev.drydock.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.cli.Done;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.plan.Plans;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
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
    private static final int SECONDS = 30;
    private static final int FAILS_AT = 5;
    private static final int FAILS_FOR = 15;
    private static final int SLOWER = 5;

    private final RealProxy proxy = new RealProxy();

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
        proxy.close();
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
        String text = proxy.startServers(Files.readString(original));
        Path file = Files.writeString(folder.resolve(original.getFileName()), text);

        double[] simulated = simulated(file, Faults.of(text));
        double[] real = real(file, Faults.of(text));

        System.out.printf(
                "%s: shares and errors in %%: real %s, simulated %s; sent %.1f ms late%n",
                file.getFileName(),
                rounded(real),
                rounded(simulated),
                proxy.lateNanos.sum() / 1e6 / RealProxy.PER_SECOND / SECONDS);
        assertThat(simulated).containsExactly(real, within(3.0));
    }

    private static List<String> rounded(double[] values) {
        return Arrays.stream(values)
                .mapToObj(value -> String.format(Locale.ROOT, "%.1f", value))
                .toList();
    }

    private Path imported(Path file) {
        Path scenario = folder.resolve("imported.yaml");
        Done imported = Done.drydock(
                "import",
                file,
                "--scenario",
                scenario,
                "--rate",
                RealProxy.PER_SECOND + "/s",
                "--set",
                "services.api.servers.cores=" + RealProxy.CORES);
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
                        "services.api.work={ exponential: " + RealProxy.WORK_MILLIS + "ms }",
                        "services.api.servers.faults=[{ at: 0s, slow: s%d, factor: %d }, { at: %ds, for: %ds, %s }]"
                                .formatted(faults.slow(), SLOWER, FAILS_AT, FAILS_FOR, faults.yaml()))
                .forEach(setting -> command.addAll(List.of("--set", setting)));
        Done run = Done.drydock(command.toArray());
        assertThat(run.status()).as(run.out() + run.err()).isZero();
        JsonNode trials = Plans.json()
                .readTree(Files.readString(folder.resolve("run/run.json")))
                .at("/variants/0/trials");
        double[] requests = new double[proxy.servers.size()];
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

    private double[] real(Path file, Faults faults) throws Exception {
        proxy.set(faults.slow(), new Trouble.Slow(SLOWER));
        double errors = proxy.errors(
                file, SECONDS, new RealProxy.Fault(faults.failing(), faults.failure(), FAILS_AT, FAILS_FOR));
        return percentages(proxy.requests(), errors);
    }
}
