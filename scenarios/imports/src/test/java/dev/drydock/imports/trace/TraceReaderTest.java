package dev.drydock.imports.trace;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.ImportReader.Load;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.protocol.InputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceReaderTest {
    private static final int INTERNAL = 1;
    private static final int SERVER = 2;
    private static final int CLIENT = 3;
    private static final int PRODUCER = 4;
    private static final int CONSUMER = 5;
    private static final Load TENTH = new Load(OptionalDouble.of(0.1), false);
    private static final Load RATE = new Load(OptionalDouble.empty(), true);
    private static final String JAEGER = """
            {"data": [{"spans": [
              {"spanID": "1", "references": [], "startTime": 1700000000000000, "duration": 30000, "processID": "p1",
               "tags": [{"key": "http.url", "value": "hunter2"}]},
              {"spanID": "2", "references": [{"refType": "CHILD_OF", "spanID": "1"}],
               "startTime": 1700000000005000, "duration": 20000, "processID": "p2"},
              {"spanID": "3", "references": [{"refType": "FOLLOWS_FROM", "spanID": "1"}],
               "startTime": 1700000000001000, "duration": 1000, "process": {"serviceName": "mail"}}],
              "traceID": "a0", "processes": {"p1": {"serviceName": "api"}, "p2": {"serviceName": "db", "tags": null}}}]}
            """;

    @TempDir
    Path folder;

    private final List<String> lines = new ArrayList<>();
    private int trace;
    private String pod = "";
    private Draft draft;

    /** Adds a line as the collector writes it. Times are milliseconds; a trace starts every second. */
    private void span(String service, int kind, int id, int parent, int from, int to, String... tag) {
        long zero = 1_700_000_000_000L + 1000L * trace;
        lines.add(("{'resourceSpans':[{'scopeSpans':[{'spans':[{'traceId':'f" + trace + "','spanId':'" + id
                        + "','parentSpanId':'"
                        + parent + "','name':'op" + id + "','kind':" + kind + ",'startTimeUnixNano':'" + (zero + from)
                        + "000000','endTimeUnixNano':" + (zero + to) + "000000,'attributes':["
                        + (tag.length == 0 ? "" : attribute(tag[0], tag[1])) + "]}]}],'resource':{'attributes':["
                        + attribute("service.name", service) + "," + attribute("k8s.pod.name", pod) + "]}}]}")
                .replace('\'', '"'));
    }

    private static String attribute(String key, String value) {
        return "{'key':'" + key + "','value':{'stringValue':'" + value + "'}}";
    }

    /** Adds a client span, and a server span with the next id, 1 ms away. */
    private void call(String caller, String callee, int id, int parent, int from, int to) {
        span(caller, CLIENT, id, parent, from, to);
        span(callee, SERVER, id + 1, id, from + 1, to - 1);
    }

    /** Imports traces in which web takes 100 ms, shuffled. */
    private void traces(int count, IntConsumer below) throws IOException {
        for (trace = 0; trace < count; trace++) {
            below.accept(trace);
            span("web", SERVER, 1, 0, 0, 100);
        }
        Collections.shuffle(lines, new Random(1));
        read(TENTH, String.join("\n", lines));
        lines.clear();
    }

    private void read(Load load, String text) throws IOException {
        draft = new TraceReader().read(List.of(file("t.json", text.getBytes(UTF_8))), load);
    }

    private InputFile file(String name, byte[] bytes) throws IOException {
        return InputFile.of(Files.write(folder.resolve(name), bytes));
    }

    private DraftService service(String name) {
        return draft.find(name).orElseThrow();
    }

    private String setting(String service, String key) {
        return service(service).settings().get(key).map(value -> value.yaml()).orElse("");
    }

    private List<String> calls(String service) {
        return service(service).calls().stream()
                .map(call -> call.service()
                        + call.settings()
                                .get("fanOut")
                                .map(value -> "*" + value.yaml())
                                .orElse(""))
                .toList();
    }

    private List<String> listed(String service) {
        return service(service).ignored().stream().map(Ignored::directive).toList();
    }

    private void assertService(String name, double rate, double ownMillis, double wholeMillis) {
        assertThat(service(name).rate().orElse(0)).isCloseTo(rate, within(1e-6));
        assertThat(service(name).ownTime().orElseThrow().mean() * 1000).isCloseTo(ownMillis, within(1e-6));
        assertThat(service(name).latency().orElseThrow().mean() * 1000).isCloseTo(wholeMillis, within(1e-6));
    }

    @Test
    void aKindMayHaveADecimalPoint() throws IOException {
        span("web", SERVER, 1, 0, 0, 100);
        span("web", CLIENT, 2, 1, 10, 20, "db.system", "redis");
        read(RATE, String.join("\n", lines).replace("\"kind\":3", "\"kind\":3.0"));
        assertThat(calls("web")).containsExactly("redis");
    }

    @Test
    void backgroundCallsAreSpreadOverTheTimeThatTheyCover() throws IOException {
        traces(5, n -> {
            for (int i = 0; n == 0 && i < 20; i++) {
                span("web", CLIENT, 10 + i, 1, 200 + 10_000 * i, 201 + 10_000 * i, "db.system", "redis");
            }
        });
        assertService("web", 10, 100, 100);
        assertService("redis", 1, 1, 1);
    }

    @Test
    void anEntryThatCoversLittleOfTheTimeIsNoted() throws IOException {
        for (trace = 5; trace < 200; trace += 5) {
            span("cron", SERVER, 1, 0, 0, 100);
        }
        traces(5, n -> {});
        assertThat(draft.notes())
                .filteredOn(note -> note.contains("may be too low"))
                .singleElement()
                .asString()
                .contains("at web");
    }

    @Test
    void aDatabaseMayBeNamedWithItsVendor() throws IOException {
        traces(2, n -> {
            span("web", CLIENT, 2, 1, 10, 20, "db.system.name", "microsoft.sql_server");
            span("web", CLIENT, 3, 1, 20, 30, "db.system.name", "aws.dynamodb");
            span("web", CLIENT, 4, 1, 30, 40, "peer.service", "vault.invalid");
        });
        assertThat(calls("web")).containsExactly("microsoft.sql_server", "aws.dynamodb", "web-remote");
    }

    @Test
    void findsThreeTiers() throws IOException {
        traces(6, n -> {
            pod = "pod" + n % 3;
            span("web", INTERNAL, 2, 1, 5, 95);
            call("web", "api", 3, 2, 10, 70);
            span("api", CLIENT, 5, 4, 20, 30, "db.system", "redis");
            span("api", CLIENT, 6, 4, 30, 40, "db.system", "redis");
        });
        assertThat(draft.services()).extracting(DraftService::name).containsExactly("web", "api", "redis");
        assertService("web", 10, 40, 100);
        assertService("api", 0, 38, 60);
        assertService("redis", 0, 10, 10);
        assertThat(calls("api")).containsExactly("redis", "redis");
        assertThat(setting("api", "callOrder")).isEqualTo("in-turn");
        assertThat(setting("api", "balancer.latency")).isEqualTo("1ms");
        assertThat(setting("api", "servers.count")).isEqualTo("3");
        assertThat(draft.notes()).hasSize(1);
        assertThat(listed("api")).isEmpty();
    }

    @Test
    void tellsCallsSideBySideFromRoundsAndMixes() throws IOException {
        traces(2, n -> {
            call("web", "a", 2, 1, 10, 50);
            call("web", "b", 4, 1, 11, 40);
        });
        assertThat(setting("web", "callOrder")).isEmpty();
        assertService("web", 10, 60, 100);
        traces(2, n -> {
            call("web", "b", 2, 1, 0, 10);
            for (int i = 0; i < 5; i++) {
                call("web", "a", 4 + 2 * i, 1, 10 + i / 3 * 20, 30 + i / 3 * 20);
            }
        });
        assertThat(calls("web")).containsExactly("b", "a*3", "a*2");
        assertThat(listed("web")).isEmpty();
        traces(2, n -> {
            call("web", "a", 2, 1, 0, 30);
            call("web", "b", 4, 1, 30, 60);
            call("web", "c", 6, 1, 30, 50);
        });
        assertThat(listed("web")).containsExactly("calls that partly overlap");
    }

    @Test
    void fractionsKeepTheLoadAndTheMeanLatency() throws IOException {
        traces(4, n -> {
            call("web", "a", 2, 1, 0, 10);
            if (n % 2 == 0) {
                call("web", "a", 4, 1, 10, 20);
                call("web", "b", 6, 1, 20, 60);
            }
        });
        assertThat(calls("web")).containsExactly("a");
        assertService("web", 10, 90, 100);
        assertService("a", 5, 8, 10);
        assertService("b", 5, 38, 40);
        assertThat(listed("web")).containsExactly("1.5 calls to a per request", "0.5 calls to b per request");
        assertThat(draft.notes().getLast()).contains("from web to b (50 %)", "will not affect its caller");
    }

    @Test
    void healthChecksDoNotHideTheCallsOfOtherRequests() throws IOException {
        traces(4, n -> {
            call("web", "a", 2, 1, 0, 10);
            span("web", SERVER, 4, 0, 500, 501);
        });
        assertThat(calls("web")).containsExactly("a");
        assertService("web", 10, 90, 100);
        assertThat(draft.notes()).contains(Flaw.PROBE.words + ": 4 of web.");
    }

    @Test
    void listsCyclesSelfCallsAndAsynchronousCalls() throws IOException {
        traces(2, n -> {
            call("web", "web", 2, 1, 0, 10);
            span("web", PRODUCER, 4, 1, 10, 11);
            span("mail", CONSUMER, 5, 4, 20, 30);
            call("web", "audit", 6, 1, 90, 150);
        });
        assertService("web", 10, 100, 100);
        assertService("mail", 10, 10, 10);
        assertThat(listed("web"))
                .containsExactly("asynchronous calls to audit", "asynchronous calls to mail", "calls to itself");
        traces(2, n -> {
            call("web", "a", 2, 1, 10, 60);
            call("a", "web", 4, 3, 20, 30);
        });
        assertThat(calls("a")).isEmpty();
        assertThat(listed("a")).containsExactly("calls to web in a cycle");
        assertThat(service("a").rate()).hasValue(10);
    }

    @Test
    void countsFlawsAndKeepsThemOutOfTheTimes() throws IOException {
        traces(8, n -> {
            if (n != 0) {
                span("web", CLIENT, 2, 1, 10, 50);
            }
            switch (n) {
                case 1 -> span("web", INTERNAL, 9, 1, 5, 4);
                case 2 -> span("api", SERVER, 3, 2, -489, -451);
                case 3 -> span("api", SERVER, 3, 2, 11, 49, "error", "true");
                case 4 -> call("web", "api", 2, 1, 10, 50);
                case 5 -> span("api", SERVER, 2, 1, 11, 49);
                default -> span("api", SERVER, 3, 2, 11, 49);
            }
            span("odd", INTERNAL, 8, 8, 0, 1);
        });
        assertService("web", 10, 60, 100);
        assertService("api", 0, 38, 40);
        assertThat(draft.notes().stream().skip(1))
                .containsExactly(
                        Flaw.DUPLICATE.words + ": 1 of web.",
                        Flaw.UNTIMED.words + ": 1 of web.",
                        Flaw.CIRCULAR.words + ": 8 of odd.",
                        Flaw.ORPHAN.words + ": 1 of api.",
                        Flaw.MISSING.words + ": 1 of api.",
                        Flaw.SKEWED.words + ": 1 of api.",
                        Flaw.FAILED.words + ": 1 of api.");
    }

    @Test
    void failuresAreTimedOnlyIfTheCallerSucceeded() throws IOException {
        traces(2, n -> {
            span("db", SERVER, 2, 1, 0, 30, "error", "true");
            span("db", SERVER, 3, 1, 30, 40);
            span("web", SERVER, 4, 0, 500, 501, "error", "true");
        });
        assertService("db", 0, 20, 20);
        assertService("web", 20, 60, 100);
    }

    @Test
    void skewWithoutClientSpansDoesNotMakeCallsOverlap() throws IOException {
        traces(2, n -> {
            span("db", SERVER, 2, 1, 10 - 300 * n, 30 - 300 * n);
            span("db", SERVER, 3, 1, 30 - 300 * n, 50 - 300 * n);
        });
        assertService("web", 10, 60, 100);
    }

    @Test
    void countsReplacedInstancesOnceAndThreadsByOvertaking() throws IOException {
        traces(60, n -> {
            pod = "pod" + n / 30;
            for (int i = 0; i < 3; i++) {
                span("wide", SERVER, 2 + i, 1, 10 + i, 50 - i);
                span("narrow", SERVER, 5 + i, 1, 10 + i, 50 + i);
            }
        });
        assertThat(setting("web", "servers.count")).isEqualTo("1");
        assertThat(setting("wide", "servers.cores")).isEqualTo("3");
        assertThat(setting("narrow", "servers.cores")).isEmpty();
    }

    @Test
    void anAddressNamesNoService() throws IOException {
        traces(2, n -> span("web", CLIENT, 2, 1, 10, 20, "peer.service", "user:hunter2@db.example"));
        assertThat(calls("web")).containsExactly("web-remote");
    }

    @Test
    void spansWithOneIdAtDifferentTimesAreDifferentRequests() throws IOException {
        traces(1, n -> span("web", SERVER, 1, 0, 500, 600));
        assertService("web", 20, 100, 100);
        assertThat(draft.notes()).contains(Flaw.REUSED_ID.words + ": 1 of web.");
    }

    @Test
    void joinsJaegerAndTempoAcrossFilesAndEncodings() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write("""
                    {"batches": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "disk"}}]},
                      "instrumentationLibrarySpans": [{"spans": [{"traceId": "AAAAAAAAAAAAAAAAAAAAoA==", "spanId": "AAAAAAAAAAk=",
                        "parentSpanId": "AAAAAAAAAAI=", "kind": "SPAN_KIND_SERVER", "status": {"code": "STATUS_CODE_ERROR"},
                        "startTimeUnixNano": "1700000000006000000", "endTimeUnixNano": "1700000000011000000"}]}]}]}
                    """.getBytes(UTF_8));
        }
        List<InputFile> files = List.of(file("a.gz", packed.toByteArray()), file("b.json", JAEGER.getBytes(UTF_16)));
        assertThat(files).allMatch(new TraceReader()::recognises);
        draft = new TraceReader().read(files, RATE);
        assertService("api", 1, 10, 30);
        assertService("db", 0, 15, 20);
        assertThat(listed("api")).containsExactly("asynchronous calls to mail");
        assertThat(draft.notes()).contains(Flaw.FAILED.words + ": 1 of disk.");
    }

    @Test
    void followsADeepTrace() {
        Spans spans = new Spans();
        for (int depth = 50_000; depth > 0; depth--) {
            int span = spans.add();
            spans.id[span] = depth;
            spans.parentId[span] = depth - 1L;
            spans.start[span] = 1;
            spans.end[span] = 2;
            spans.service[span] = spans.named(depth % 2 == 0 ? "a" : "b");
        }
        assertThat(Requests.find(spans)).hasSize(1);
        assertThat(spans.named("a").requests).hasSize(25_000);
    }

    @Test
    void refusesWithLineAndReason() {
        assertThatThrownBy(() -> read(Load.UNKNOWN, JAEGER)).hasMessageContaining("--sampling");
        assertThatThrownBy(() -> read(TENTH, JAEGER)).hasMessageContaining("two moments");
        assertThatThrownBy(() -> read(RATE, "{\"resourceSpans\": []}")).hasMessageContaining("0 spans");
        assertThatThrownBy(() -> read(RATE, JAEGER.substring(0, 60)))
                .hasMessageContaining("t.json:2: the JSON must be complete");
        assertThatThrownBy(() -> read(RATE, JAEGER.replace("20000", "\"soon\"")))
                .hasMessageContaining("t.json:5: duration must be");
        assertThatThrownBy(() -> read(RATE, JAEGER.replace("\"hunter2\"", "hunter2")))
                .hasMessageContaining("t.json:3: traces must be valid JSON")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> read(RATE, "{\"data\":".repeat(200))).hasMessageContaining("100 levels");
        assertThatThrownBy(() -> traces(500, n -> span("s" + n, SERVER, 2, 1, 0, 1)))
                .hasMessageContaining("at most 500 services");
    }

    @Test
    void damagedFilesAreReadOrRefused() throws IOException {
        Random random = new Random(2);
        List<String> pieces = List.of("", "null", "[]", "{}", "-1", "1e99", "\"1\"", "\"2\"", "0", "[");
        for (int i = 0; i < 200; i++) {
            String[] parts = JAEGER.split("(?<=: )|(?=[,}])", -1);
            parts[random.nextInt(parts.length)] = pieces.get(random.nextInt(pieces.size()));
            try {
                read(RATE, String.join("", parts));
                assertThat(draft.services().getFirst().rate()).isPresent();
            } catch (InputException e) {
                assertThat(e).hasMessageContaining("t.json").hasMessageNotContaining("hunter2");
            }
        }
    }
}
