package dev.drydock.imports.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.imports.ImportChoices;
import dev.drydock.imports.Importer;
import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.ImportReader.Load;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these tests, a semicolon stands for the end of a line. */
class HaproxyReaderTest {
    private static final String USUAL = """
            defaults
              mode http
              timeout connect 1s
              timeout client 30s
              timeout server 2s
            frontend in
              bind 127.0.0.1:18080
              default_backend api
            backend api
              balance leastconn
              retries 2
              option redispatch
              default-server check inter 2s fall 3 rise 2 maxconn 20
              server a 127.0.0.1:9001 weight 2
              server b 127.0.0.1:9002
            """;

    @TempDir
    private Path folder;

    private Draft draft;

    /** Returns the settings, servers and listed directives of the first service. */
    private String read(Map<String, String> variables, String... texts) throws IOException {
        List<InputFile> files = new ArrayList<>();
        for (String text : texts) {
            files.add(InputFile.of(Files.writeString(folder.resolve(files.size() + ".cfg"), text.replace(';', '\n'))));
        }
        draft = new HaproxyReader().read(files, new Load(OptionalDouble.empty(), false, variables));
        var service = draft.services().getFirst();
        return service.name() + ": " + text(service.settings()) + " "
                + service.servers().stream().map(HaproxyReaderTest::text).toList()
                + Stream.concat(draft.ignored().stream(), service.ignored().stream())
                        .map(each -> each.directive() + "@" + each.place().line())
                        .toList();
    }

    private static String text(Settings settings) {
        return settings.all().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue().yaml())
                .collect(Collectors.joining(" "));
    }

    private static String backend(String lines) {
        return "backend api; mode http; " + lines + "; server a secret:1; server b secret:2";
    }

    @Test
    void aUsualFileGetsTheDefaultsOfHaproxy() throws IOException {
        assertThat(read(Map.of(), "\uFEFF" + USUAL.replace("\n", "\r\n")))
                .contains(
                        "policy=haproxy-leastconn",
                        "caller.timeout=2s",
                        "maxconn=20",
                        "queueTimeout=1s",
                        "most=2",
                        "on=[rejected]",
                        "deep=false",
                        "panic.threshold=0%",
                        "[weight=2, weight=1][timeout connect@3, timeout server@5, check@13]");
        assertThat(Importer.read(List.of(folder.resolve("0.cfg")), ImportChoices.NONE)
                        .text())
                .contains("proxy: haproxy")
                .doesNotContain("127.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            timeout connect 1500us | connectTimeout=2ms balancer.connections.mode=http-proxy | retries.most
            timeout server 5s; timeout server 0 | weighted-round-robin | timeout
            mode tcp; timeout server 1s; timeout tunnel 1m | timeout=60s | =1s
            mode tcp; option redispatch; retry-on 500 | most=3 caller.retries.on=[rejected] | failed
            option redispatch; retry-on 500 response-timeout | on=[failed, timed-out] | rejected
            option redispatch; no option redispatch | [retries@1] | retries.most
            option redispatch; retry-on none | [] | retries
            balance random(3) | draws=3 | rate
            balance hdr(secret) | policy=maglev | ring
            balance uri; hash-type consistent; hash-balance-factor 150 | balanceFactor=1.5 | maglev
            balance leastconn | on=[rejected] [weight=1, weight=1][retries@1] | backoff
            retries 0; option httpchk; http-check expect status 200-599 | [http-check expect@5] | unknown
            retries 0; option httpchk; http-check expect status 200-299,302 | [] | expect
            balance first | balance@3 | round-robin
            option httpchk GET /secret; default-server check inter 300 | timeout=300ms | deep=false
            option httpchk; default-server check; default-server no-check | proxy=haproxy | health
            default-server check observe layer7 slowstart 5s | consecutiveErrors=30 | deep=true
            default-server check observe layer7 on-error mark-down rise 1 | consecutiveErrors=10 | observe@
            server c x backup; server d x backup | [weight=1 priority=1, weight=1 priority=2, | backup
            option allbackups; server c x backup; server d x backup | backup=true, weight=1 backup=true | priority
            default-server backup | priority=0, weight=1 priority=1] | backup
            server c x disabled; server d x weight 0; server e x cookie backup | [weight=1, weight=1, weight=1] | backup
            server-template s 3-4 x; default-server weight 2 | [weight=1, weight=1, weight=2, weight=2] | unknown
            server c x maxconn 5 maxqueue 1 | maxqueue@3, maxconn@4, maxconn@5 | connections
            default-server max-reuse 9 pool-max-conn 4 | maxRequests=10 | maxconn
            cookie secret; secret; option secret | cookie@3, unknown directive@4, unknown directive@5 | option
            server c x secret; http-request deny | unknown server option@3, http-request@4 | deny
            retries 0; stats auth a:secret; http-request set-header A "#'" '$"' \\" # " | [] | @
            timeout server "${PATH-7}"'s' | timeout=7s | unknown
            """)
    void directivesBecomeAValidScenario(String lines, String present, String absent) throws IOException {
        assertThat(read(Map.of(), backend(lines))).contains(present).doesNotContain(absent, "secret");
        draft.services().getFirst().settings().set("traffic.load", "50%", Source.OPTION);
        draft.settings().set("scenario", "imported", Source.OPTION);
        assertThatCode(() -> DraftText.load(draft)).doesNotThrowAnyException();
    }

    @Test
    void defaultsStartAfreshUnlessTheyNameOthersAndReachLaterFiles() throws IOException {
        String defaults =
                "defaults a; balance leastconn; defaults b from a; timeout server 1s; defaults; timeout connect 2s";
        assertThat(read(Map.of(), defaults, "backend x from b; server s x"))
                .contains("leastconn", "timeout=1s")
                .doesNotContain("=2s");
        assertThat(read(Map.of(), defaults, "backend x; server s x; peers p; server t y"))
                .contains("round-robin", "connectTimeout=2s", "[weight=1]")
                .doesNotContain("timeout=1s");
    }

    @Test
    void theDefaultBackendComesFirstWithTheRulesOfItsFrontend() throws IOException {
        assertThat(read(
                        Map.of(),
                        "global; maxconn 90; frontend f; maxconn 50; option httpclose; use_backend x if y; default_backend api; backend x; server s x",
                        backend("")))
                .contains("api:", "limit.requests=50", "maxRequests=1", "use_backend@6");
    }

    @Test
    void variablesAndTheVersionDecideConditions() throws IOException {
        String text = backend(
                ".if !defined(A) || 1 && (0); .if 0; .else; timeout server 1; .endif; .elif streq(\"$A\",x) && version_atleast(3.3-dev1); default-server \"${B[*]}\"; .else; .alert no; .endif");
        assertThat(read(Map.of(), text)).contains("timeout=1ms", ".if@3", "round-robin");
        assertThat(read(Map.of("A", "x", "B", "weight 4", "HAPROXY_BRANCH", "3.4"), text))
                .contains("weight=4", "ties=rate")
                .doesNotContain("timeout", "if@");
        assertThatThrownBy(() -> read(Map.of("A", "x"), text)).hasMessageContaining(":11: HAProxy would stop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log "secret | a quote must be closed
            timeout server 1.5s | a time without decimals
            retries "$secret" | --env
            balance secret | an algorithm
            server c x weight 257 | 0 to 256
            server secret | a name and an address
            server-template s 99999 x | 1 to 10000
            .if 1 | an .endif
            .else | an .if
            .if secret | a condition
            {% secret %} | a template
            backend b from secret | an earlier defaults
            """)
    void aBrokenLineIsNamedButNotQuoted(String line, String reason) {
        assertThatThrownBy(() -> read(Map.of(), backend(line)))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("0.cfg:3: ", reason)
                .hasMessageNotContaining("secret");
    }

    @Test
    void variablesCannotGrowWithoutBound() {
        assertThatThrownBy(() -> read(Map.of("A", "x"), "global" + "; setenv A \"$A$A\"".repeat(40)))
                .hasMessageContaining("at most 4 MiB");
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithItsName() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<String> pieces =
                List.of("", " ", "\"", "\\", "\n", "\"${", "\n.if ", "(", "-", "0", "99999999999", "\nno ");
        for (int i = 0; i < 300; i++) {
            int at = random.nextInt(USUAL.length());
            String text = new StringBuilder(USUAL)
                    .replace(at, at + random.nextInt(9), pieces.get(random.nextInt(pieces.size())))
                    .toString();
            try {
                assertThat(read(Map.of(), text)).doesNotContain("127.0");
            } catch (InputException e) {
                assertThat(e).hasMessageContaining("0.cfg").hasMessageNotContaining("127.0");
            }
        }
    }
}
