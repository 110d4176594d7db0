package dev.drydock.cli.manifest;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.RunRecord;
import dev.drydock.report.sweep.TableMeasures;
import dev.drydock.scenario.run.ComparisonChoices;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports proxies, traces and latency together. Every file holds a password, an address and a host name. */
class ImportSetupTest {
    private static final String[] SECRETS = {"hunter2", "198.18.7.7", "198-18-7-7", "vault.invalid", "vault-invalid"};
    private static final String HAPROXY = """
            defaults
              mode http
              timeout server 200ms
              option redispatch
            backend be_cart
              balance leastconn
              stats auth admin:hunter2
              cookie hunter2 insert
              http-request set-header Authorization hunter2
              server a 198.18.7.7:80 weight 3
              server vault.invalid vault.invalid:80
            backend static
              balance roundrobin
              server a 198.18.7.7:81
              server b 198.18.7.7:82
            """;
    private static final String NGINX = """
            events {}
            http {
              upstream web { hash hunter2; server 198.18.7.7; server vault.invalid; }
              server {
                location /hunter2 { proxy_pass http://web; proxy_set_header Authorization hunter2; odd hunter2; }
                location /b { proxy_pass http://vault.invalid/hunter2; }
              }
            }
            """;
    private static final String ENVOY = """
            static_resources:
              clusters:
                - name: edge
                  odd: { token: hunter2 }
                  load_assignment:
                    endpoints:
                      - lb_endpoints:
                          - endpoint: { address: { socket_address: { address: 198.18.7.7, port_value: 80 } } }
                          - endpoint: { address: { socket_address: { address: vault.invalid, port_value: 80 } } }
            """;
    private static final String OTLP = repeated("""
            {"resourceSpans": [{"resource": {"attributes": [
              {"key": "service.name", "value": {"stringValue": "CartService"}},
              {"key": "host.name", "value": {"stringValue": "vault.invalid"}}]},
             "scopeSpans": [{"spans": [{"traceId": "a#", "spanId": "1", "name": "GET /hunter2",
              "attributes": [{"key": "url.full", "value": {"stringValue": "http://198.18.7.7/hunter2"}}],
              "startTimeUnixNano": "170000000#000000000", "endTimeUnixNano": "170000000#030000000"}]}]}]}
            """, "");
    private static final String JAEGER = "{\"data\": [" + repeated("""
            {"traceID": "b#", "spans": [
              {"spanID": "1", "operationName": "hunter2", "startTime": 170000000#000000, "duration": 30000, "processID": "p"},
              {"spanID": "2", "operationName": "hunter2", "startTime": 170000000#001000, "duration": 9000, "processID": "p",
               "references": [{"refType": "CHILD_OF", "spanID": "1"}],
               "tags": [{"key": "span.kind", "value": "client"}, {"key": "server.address", "value": "vault.invalid"}]}],
             "processes": {"p": {"serviceName": "pay", "tags": [{"key": "ip", "value": "198.18.7.7"}]}}}
            """, ",") + "]}";
    private static final String HISTOGRAM =
            """
            # TYPE http_request_duration_seconds histogram
            http_request_duration_seconds_bucket{LABELS,le="0.01"} 500
            http_request_duration_seconds_bucket{LABELS,le="0.02"} 900
            http_request_duration_seconds_bucket{LABELS,le="0.04"} 1000
            http_request_duration_seconds_bucket{LABELS,le="+Inf"} 1000
            """.replace("LABELS", "instance=\"198.18.7.7\",url=\"vault.invalid/hunter2\"");
    private static final String LOG = repeated("""
            198.18.7.7 - hunter2 [01/Jan/2026:00:00:0# +0000] "GET /hunter2 HTTP/1.1" 200 5 "vault.invalid" "curl" rt=0.01#
            """, "");

    @TempDir
    private Path folder;

    private int files;

    private static String repeated(String text, String between) {
        return IntStream.range(0, 10)
                .mapToObj(i -> text.replace("#", String.valueOf(i)))
                .collect(Collectors.joining(between));
    }

    /** The name says nothing about the format. */
    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("file" + ++files), text);
    }

    private ScenarioText imported(Object... arguments) {
        Done done = drydock(Stream.concat(Stream.of("import", "--json"), Stream.of(arguments))
                .toArray());
        assertThat(done.status()).as(done.err()).isZero();
        assertThat(done.out()).doesNotContain(SECRETS);
        return new ScenarioText("shop.yaml", done.json().get("scenario").asString());
    }

    private static void refused(String message, Object... arguments) {
        Done done = drydock(arguments);
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err().replaceAll("\\s+", " ")).contains(message).doesNotContain(SECRETS);
    }

    @Test
    @Tag("simulation")
    void noSecretOrAddressReachesAnyOutput() throws IOException {
        Path out = Files.createDirectory(folder.resolve("out"));
        Path scenario = out.resolve("shop.yaml");
        List<Object> words = new ArrayList<>(List.of("import", "--scenario", scenario));
        for (String text : List.of(HAPROXY, NGINX, ENVOY, OTLP, JAEGER, HISTOGRAM, LOG)) {
            words.add(file(text));
            refused("'drydock import", "validate", words.getLast());
        }
        words.addAll(List.of(
                "--sampling=1", "--join=web=file6", "--join=edge=file7", "--rate=web=2/s", "--set=duration=2s"));
        Done done = drydock(words.toArray());
        assertThat(done.out()).as(done.err()).contains("Joined CartService with be_cart.", "file1:8:");
        Done run = drydock(
                "run", scenario, "--trials=1", "--no-report", "--set=duration=10s", "--out", out.resolve("run"));

        assertThat(run.status()).as(run.toString()).isZero();
        assertThat(run.out() + run.err()).contains("Guessed: ", "Ignored or approximated: ");
        assertThat(done + " " + run).doesNotContain(SECRETS);
        try (Stream<Path> all = Files.walk(out)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(each, StandardCharsets.ISO_8859_1)).doesNotContain(SECRETS);
            }
        }
    }

    @Test
    void guessesFitTheTimeoutAndWeightsAndYieldToOptions() throws IOException {
        assertThat(imported(file(HAPROXY), "--rate=static=6/min", "--set=static.servers={cores: 7}")
                        .text())
                .contains("work: { exponential: 10ms }  # guess:", "{ poisson: 370/s } }  # guess:")
                .contains(
                        "duration: 150s",
                        "{ poisson: 0.1/s } }\n",
                        "servers: { count: 2, cores: 7 }\n",
                        "# HAProxy's default")
                .doesNotContain("weight: 1", "most: 3");
    }

    @Test
    void aRarelyUsedServiceDoesNotStretchTheTrials() throws IOException {
        assertThat(imported(file(HAPROXY), "--rate=static=10/h", "--rate=be_cart=100/s")
                        .text())
                .contains("duration: 100s", "rarely used static")
                .doesNotContain("static:");
    }

    @Test
    void manyIgnoredDirectivesKeepTheScenarioShort() throws IOException {
        String odd =
                IntStream.range(0, 400).mapToObj(i -> "odd" + i % 100 + " a;\n").collect(Collectors.joining());
        String text = imported(file(NGINX.replace("odd hunter2;", odd))).text();
        assertThat(text).contains("odd0 (file1:5, file1:105, file1:205 and 1 more)", " others");
        assertThat(text.lines()).hasSizeLessThan(100);
    }

    @Test
    void runHasTheCurrentPolicyAndCompareThoseOfTheProxy() throws IOException {
        ScenarioRun run = ScenarioRun.of(imported(file(HAPROXY), "--set=duration=100ms", "--set=measure.trials=2"));
        assertThat(run.loaded().variants()).hasSize(1);
        ScenarioRun compared = run.compared(ComparisonChoices.USUAL);
        assertThat(compared.loaded().variants())
                .extracting(variant -> variant.settings().get("services.be_cart.balancer.policy"))
                .contains("haproxy-leastconn", "weighted-round-robin", "haproxy-random")
                .doesNotContain("ring-hash", "peak-ewma");
        assertThat(compared.comparing().orElseThrow().baseline()).isEqualTo("haproxy-leastconn");
        assertThat(compared.run().notes()).contains("The current policy of be_cart is haproxy-leastconn.");
        RunRecord other = run.compared(new ComparisonChoices("static", null, null, null, true, 2))
                .run();
        assertThat(other.comparing().measure()).isEqualTo("static.sojourn.p99");
        assertThat(TableMeasures.of(other).shown())
                .hasSizeGreaterThan(2)
                .allMatch(measure -> measure.owner().equals("static"));
        assertThat(other.warnings()).noneMatch(warning -> warning.contains("acts like"));
    }

    @Test
    @Tag("simulation")
    void onlyKeepsAServiceWithThoseThatItCalls() throws IOException {
        assertThat(ScenarioRun.of(imported(
                                file(HAPROXY),
                                file(JAEGER),
                                "--join=static=pay",
                                "--only=static",
                                "--rate=1/s",
                                "--set=duration=2s"))
                        .loaded()
                        .scenario()
                        .services())
                .extracting(ServiceSpec::name)
                .hasSize(2)
                .contains("static")
                .doesNotContain("be_cart");
    }

    @Test
    void whatIsUnclearIsRefused() throws IOException {
        Path proxy = file(HAPROXY);
        refused("say which with --join be_cart=", "import", proxy, file(HISTOGRAM));
        refused("--rate must name its service", "import", proxy, "--rate=5/s");
        refused("'pay' must be a traced service", "import", proxy, "--join=static=pay");
        refused("--set services.static.servers.cores", "import", proxy, "--set=static.servers.cores=0");
        refused("finite mean above 0", "import", proxy, "--set=static.work=0s");
        refused("import them separately", "import", proxy, file("services: { web: { image: nginx } }"));
    }

    @Test
    void anUnknownFileIsNotJudgedAsCompose() throws IOException {
        for (String text : List.of("[1, 2]", "hunter2: 7", "{\"hunter2\" 7", "a,b\n1,2\n")) {
            refused("looks like none of them", "import", file(text));
        }
        refused("OTLP or Jaeger, not of Zipkin", "import", file("[[{\"localEndpoint\":{\"ipv4\":\"198.18.7.7\"}}]]"));
        refused("services", "import", file("service:\n  web: { image: a }\n"));
        refused("it is a Dockerfile", "import", file("FROM scratch\n"));
    }

    /** Keys with default values are left out, but some defaults depend on other keys. */
    @Test
    void aBackendMeansTheSameAloneAndAmongOthers() throws IOException {
        List<String> options = List.of(
                "mode tcp",
                "option httpchk",
                "default-server inter 1s",
                "timeout check 1s",
                "balance leastconn",
                "http-reuse never");
        Path proxy = file("defaults\n mode http\n"
                + IntStream.range(0, options.size())
                        .mapToObj(i -> "backend b" + i + "\n " + options.get(i)
                                + "\n server-template s 2 127.0.0.1:81 check\n")
                        .collect(Collectors.joining()));
        for (ServiceSpec service :
                ScenarioRun.of(imported(proxy)).loaded().scenario().services()) {
            assertThat(ScenarioRun.of(imported(proxy, "--only", service.name()))
                            .loaded()
                            .scenario()
                            .services())
                    .singleElement()
                    .extracting(ServiceSpec::servers, ServiceSpec::balancer, ServiceSpec::caller)
                    .containsExactly(service.servers(), service.balancer(), service.caller());
        }
    }

    @Test
    void theUnitIsForLatencies() throws IOException {
        Path table = Files.writeString(folder.resolve("a.csv"), "latency\n18\n26\n");
        assertThat(imported(table, "--rate=1/s", "--unit=ms", "--set=work=22ms").text())
                .contains("mean: 22ms");
        refused("--unit must be s, ms, us or ns, not kg", "import", table, "--unit=kg");
        refused("--unit applies only to", "import", file(HAPROXY), "--unit=ms");
    }

    /** A high load makes a trial short, and a low one makes its warm-up long. */
    @ParameterizedTest
    @CsvSource({"12,--only=api", "2,--rate=30/s"})
    @Tag("simulation")
    void theExamplesOfTheManualWorkOnWhatIsWritten(int servers, String option) throws IOException {
        List<String> examples = Pattern.compile("(?m)^\\|.*`--set '?(.*?)'?`")
                .matcher(Files.readString(Path.of("../../docs/import.md")))
                .results()
                .map(each -> "--set=" + each.group(1))
                .toList();
        assertThat(examples).hasSize(3);
        Path scenario = Files.writeString(
                folder.resolve("shop.yaml"),
                imported(
                                file("listen api\n mode http\n balance roundrobin\n server-template s " + servers
                                        + " 127.0.0.1:81 check\n"),
                                option)
                        .text());
        assertThat(status(scenario, examples.get(0), "--set=duration=15s")).isZero();
        assertThat(status(scenario, examples.get(2))).isZero();
        assertThat(status(scenario, examples.get(1), examples.get(2))).isEqualTo(1);
    }

    private int status(Path scenario, String... settings) {
        List<Object> words = new ArrayList<>(List.of(
                "run", scenario, "--trials=1", "--no-report", "--no-cure", "--out", folder.resolve("run" + ++files)));
        words.addAll(List.of(settings));
        return drydock(words.toArray()).status();
    }

    @Test
    void aManifestThatEmbedsAProxyStaysAManifest() throws IOException {
        Path manifest =
                file("apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: |\n" + NGINX.indent(4));
        assertThat(drydock("import", manifest, "--json").json().get("origin").asString())
                .isEqualTo("kubernetes");
    }
}
