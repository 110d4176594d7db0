package dev.drydock.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.cli.Done;
import dev.drydock.cli.ProxyFile;
import dev.drydock.engine.server.Trouble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Imports a failing configuration, applies the lines of its first cure, and compares the real proxy with the promise. */
class RealProxyAdviceTest {
    private static final double POINTS = 3;

    @TempDir
    private Path folder;

    /** These have no short timeout, which a busy machine could reach. */
    @Tag("process")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx   | FAILS   | least_conn;
            haproxy | CRASHES | retries 0
            """)
    void theAdviceWorks(String proxy, Mishap mishap, String lines) throws Exception {
        check(new ProxyFile(proxy, lines), mishap, 3);
    }

    @Tag("timed")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx   | CRASHES | proxy_next_upstream off;, server ... max_fails=0;
            nginx   | HANGS   | proxy_read_timeout 1s;, proxy_next_upstream error;, server ... max_fails=0;
            nginx   | HANGS   | proxy_read_timeout 3s;, proxy_next_upstream_tries 1;
            nginx   | FLAKY   | server ... max_fails=3 fail_timeout=30s;
            nginx   | SLOW    | proxy_read_timeout 500ms;, proxy_next_upstream off;, server ... max_fails=0;
            haproxy | CRASHES | timeout connect 100ms, timeout server 5s
            haproxy | HANGS   | timeout server 1s, option redispatch, server ... check
            haproxy | FAILS   | balance leastconn, timeout server 5s, server ... check
            haproxy | FLAKY   | timeout server 5s, option redispatch, server ... check inter 5s
            haproxy | SLOW    | timeout server 500ms
            """)
    void theAdviceWorksWhereTimesMatter(String proxy, Mishap mishap, String lines) throws Exception {
        check(new ProxyFile(proxy, lines), mishap, 12);
    }

    /** What happens to the second server, from the first second on. */
    enum Mishap {
        CRASHES("crash: s2"),
        HANGS("blackHole: s2"),
        FAILS("sinkhole: s2"),
        FLAKY("errors: s2, share: 50%"),
        SLOW("slow: s2, factor: 20");

        private final String yaml;

        Mishap(String yaml) {
            this.yaml = yaml;
        }

        Trouble trouble() {
            return switch (this) {
                case CRASHES -> new Trouble.Crash(false);
                case HANGS -> new Trouble.BlackHole();
                case FAILS -> new Trouble.Errors(1);
                case FLAKY -> new Trouble.Errors(0.5);
                case SLOW -> new Trouble.Slow(20);
            };
        }
    }

    private void check(ProxyFile file, Mishap mishap, int seconds) throws Exception {
        JsonNode cure = cure(file, mishap, seconds);
        double promised = 100 * cure.required("effect").required("after").asDouble();
        JsonNode lines = cure.at("/proxyLines/0/lines");
        assertThat(lines.size()).as("lines in %s", cure).isPositive();
        assertThat(cure.required("capacity").asBoolean())
                .as("more servers in %s", cure)
                .isFalse();

        double before = real(file, mishap, seconds);
        lines.forEach(line -> file.apply(line.asString()));
        double after = real(file, mishap, seconds);

        System.out.printf(
                "%s, %s: errors in %%: real %.1f before and %.1f after, promised %.1f; %s%n",
                file.name(), mishap, before, after, promised, lines);
        assertThat(before).as("errors without the lines").isGreaterThan(promised + POINTS);
        assertThat(after).as("errors with %s", lines).isCloseTo(promised, within(POINTS));
    }

    private JsonNode cure(ProxyFile file, Mishap mishap, int seconds) throws Exception {
        Path scenario = folder.resolve("imported.yaml");
        Path written = Files.writeString(folder.resolve(file.name()), file.text());
        Done imported = Done.drydock("import", written, "--scenario", scenario, "--rate", RealProxy.PER_SECOND + "/s");
        assertThat(imported.status()).as(imported.err()).isZero();
        List<Object> command = new ArrayList<>(List.of(
                "run", scenario, "--trials", 5, "--jobs", 1, "--no-report", "--json", "--out", folder.resolve("run")));
        List.of(
                        "duration=" + seconds + "s",
                        "measure.warmup=0s",
                        "services.api.servers.cores=" + RealProxy.CORES,
                        "services.api.work={ exponential: " + RealProxy.WORK_MILLIS + "ms }",
                        "services.api.servers.faults=[{ at: 1s, " + mishap.yaml + " }]",
                        "expect=[errors < 1%]")
                .forEach(setting -> command.addAll(List.of("--set", setting)));
        Done run = Done.drydock(command.toArray());
        JsonNode cures = run.json().path("cures");
        assertThat(cures.size())
                .as("cures: %s %s", run.json().path("cureSearch"), run.err())
                .isPositive();
        return cures.get(0);
    }

    private double real(ProxyFile file, Mishap mishap, int seconds) throws Exception {
        RealProxy proxy = new RealProxy();
        try {
            Path written = Files.writeString(folder.resolve(file.name()), proxy.startServers(file.text()));
            return 100 * proxy.errors(written, seconds, new RealProxy.Fault(2, mishap.trouble(), 1, seconds - 1));
        } finally {
            proxy.close();
        }
    }
}
