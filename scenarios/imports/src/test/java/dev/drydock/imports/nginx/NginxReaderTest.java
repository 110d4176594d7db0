package dev.drydock.imports.nginx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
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
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NginxReaderTest {
    private static final String USUAL = """
            events {}
            http {
              upstream api {
                least_conn;
                server 127.0.0.1:9001 weight=2 max_fails=3 fail_timeout=10s;
                server 127.0.0.1:9002 max_fails=3 fail_timeout=10s;
                keepalive 16;
              }
              server { location / { proxy_pass http://api; proxy_read_timeout 2s; proxy_next_upstream_tries 2; } }
            }
            """;
    private static final String THREE = "server a; server b; server c;";

    @TempDir
    Path folder;

    @Test
    void readsAUsualFile() throws IOException {
        assertThat(facts(read(USUAL)))
                .contains("proxy=nginx", "policy=nginx-least-conn", "weight=2", "timeout=2s", "most=1")
                .contains("on=[rejected, timed-out]", "deep=false", "timeout=1000ms", "threshold=0%")
                .contains("healthyThreshold=6", "keepalive:7", "max_fails:5")
                .noneMatch(fact -> fact.startsWith("maxIdle"));
    }

    @Test
    void aGrpcCallThatWasSentIsRepeatedOnlyOnRequest() throws IOException {
        String grpc = USUAL.replace("proxy_pass http:", "grpc_next_upstream error timeout http_500; grpc_pass grpc:");

        assertThat(facts(read(grpc))).contains("on=[rejected]", "deep=false");
        assertThat(facts(read(grpc.replace("http_500", "non_idempotent")))).contains("on=[rejected, timed-out]");
    }

    /** A row has an upstream (line 2), a location (line 3), and facts; those after ! must be absent. */
    @Test
    void followsTheRulesOfNginx() throws IOException {
        String rows = """
                THREE | | policy=weighted-round-robin timeout=60s most=2 deep=false count=3
                THREE zone z 64k; random two; | | policy=two-choices !count
                THREE random; | proxy_next_upstream_tries 9; | policy=weighted-random most=2
                THREE hash $uri; sticky cookie x; | | policy=ring-hash hash:2 sticky:2
                server a max_fails=2; | | !deep !most count=1?
                server a; server b down; | | deep=false !most
                server a; server b backup; | | deep=false most=1 backup=true
                server a max_fails=0; server b max_fails=0; server c; | | !deep max_fails:2
                server a max_conns=4; server b max_conns=4; | proxy_connect_timeout 1; | maxconn=4 queueTimeout=0s !mode
                THREE | proxy_next_upstream off; | !most deep=false max_fails:2
                THREE | proxy_next_upstream http_500; | on=[failed] !max_fails !deep consecutiveErrors=1 maxEjectionTime=10s
                THREE | proxy_next_upstream_timeout 5s; | on=[rejected] !deadline proxy_next_upstream_timeout:3
                THREE | proxy_read_timeout "1m 30s"; | timeout=90s connectTimeout=60s maxIdle=0 mode=http-proxy
                THREE keepalive 7; | proxy_http_version 1.1; | maxIdle=3 maxRequests=1000 idleTimeout=60s
                THREE keepalive 7; | proxy_http_version 1.1; proxy_set_header Host h; | !maxIdle keepalive:2
                THREE | limit_req zone=z; limit_conn z 1; proxy_cache z; new_thing; | limit_req:3 limit_conn:3 proxy_cache:3 new_thing:3
                THREE | proxy_cache off; gzip on; ssl_ciphers x; | !proxy_cache !gzip !ssl
                THREE | health_check interval=7 fails=2; | health_check:3
                """;
        for (String row : rows.replace("THREE", THREE).lines().toList()) {
            String[] cells = row.split("\\|", -1);
            List<String> facts =
                    facts(read("worker_processes 3; http { proxy_set_header connection '';\nupstream api { " + cells[0]
                            + "}\nserver { location / { proxy_pass http://API/x; " + cells[1] + "} } }"));
            for (String fact : cells[2].strip().split(" ", -1)) {
                if (fact.startsWith("!")) {
                    assertThat(facts).as(row).noneMatch(each -> each.startsWith(fact.substring(1)));
                } else {
                    assertThat(facts).as(row).contains(fact);
                }
            }
        }
    }

    @Test
    void inheritsByModuleAndListsLocationsThatDisagree() throws IOException {
        Draft draft = read("""
                http {
                  upstream api { server a; }
                  server {
                    location /slow { proxy_pass http://api; proxy_read_timeout 9s; }
                    location / { proxy_pass http://api; }
                    location /php { fastcgi_pass unix:/run/php.sock; }
                    location /rpc { grpc_pass grpc://10.0.0.1:1; }
                    proxy_read_timeout 3s;
                  }
                  proxy_read_timeout 4s; grpc_read_timeout 5s;
                }
                stream {
                  upstream api { server a:1; server b:1; }
                  server { proxy_pass api; }
                  server { listen 53 udp; proxy_pass c:53; }
                }
                """);
        assertThat(draft.services()).map(DraftService::name).containsExactly("api", "api-2", "backend", "backend-3");
        assertThat(facts(draft))
                .containsSubsequence("timeout=3s", "timeout=600s", "timeout=60s", "timeout=5s")
                .contains("proxy_read_timeout:4", "on=[rejected]", "stream:14", "listen udp:15");
    }

    @Test
    void followsVariablesAndSkipsLua() throws IOException {
        Draft draft = read("""
                upstream api { server a; } upstream blue { server b; }
                server {
                  access_by_lua_block { t = { "}\\"", '}', [=[ ]] }
                    ]=] } -- it's }
                    --[[ }
                    ]] }
                  location / { proxy_pass http://${colour}$request_uri; add_header a#b "};\\"#"; }
                  location /a { set $to api; if ($x = "y") { return 200; } proxy_pass http://$to; }
                }
                """);
        assertThat(draft.services()).map(DraftService::name).containsExactly("blue", "api");
        assertThat(facts(draft)).contains("access_by_lua_block:3", "proxy_pass:7", "proxy_pass:8");
    }

    @Test
    void readsACopiedTreeOrAFragmentOfIt() throws IOException {
        Path main = write("nginx.conf", """
                http { include /etc/nginx/mime.types; include /etc/nginx/sites-enabled/*;
                  include conf.d/*.conf;
                  include gone/*.conf; }
                """);
        Path upstream = write("conf.d/a.conf", "\uFEFFupstream api {\r\n" + THREE + "}\r\n");
        write("conf.d/.hidden.conf", "}");
        write("times", "proxy_read_timeout 7s;");
        Path site = write("sites-available/shop", "server { location / { include times; proxy_pass http://api; } }");
        Path link = Files.createDirectory(folder.resolve("sites-enabled")).resolve("shop");
        Files.createSymbolicLink(link, Path.of("/etc/nginx/sites-available/shop"));

        assertThat(facts(read(main)))
                .contains("timeout=7s", "most=2", "include:3")
                .doesNotContain("include:1", "include:2")
                .isEqualTo(facts(read(upstream, main)));
        assertThat(facts(read(site, upstream))).contains("timeout=7s", "most=2");
        assertThat(facts(read(site))).contains("timeout=7s", "count=1?");
        assertThat(facts(read(upstream))).contains("timeout=60s", "upstream:1");
    }

    @Test
    void readsADumpWithItsOwnLines() throws IOException {
        assertThat(facts(read("""
                nginx: configuration file /srv/nginx.conf test is successful
                # configuration file /srv/nginx.conf:
                http { include conf.d/*.conf; }

                # configuration file /srv/conf.d/a.conf:
                server { location / { uwsgi_pass a:1; uwsgi_read_timeout 8; mirror /m; } }
                """))).contains("timeout=8s", "mirror:6");
    }

    @Test
    void refusesBrokenFilesWithTheirLine() {
        String rows = """
                least_conn; | least_conn | :4: the number of arguments
                weight=2 | weight=0 | :5: weight must be at least 1
                10s; | 10s | :5: a server must have parameters
                2s; | secret; | :9: proxy_read_timeout must be a time
                2s; | 2s; proxy_read_timeout 3s; | :9: proxy_read_timeout must be given once
                api; | api; gzip on | :9: a directive must end with ;
                16; | "secret; | :7: this quotation mark must be closed
                events {} | events { | :1: this block must end
                events {} | include *.conf; | :1: a file must not include itself
                events {} | ${secret}; | :1: a directive must begin with its name
                http { | mail { | : it must pass HTTP or TCP
                """;
        rows.lines()
                .map(row -> row.split(" \\| ", -1))
                .forEach(row -> assertThatThrownBy(() -> read(USUAL.replace(row[0], row[1])))
                        .hasMessageContaining("nginx.conf" + row[2])
                        .hasMessageNotContaining("secret"));
        assertThatThrownBy(() -> read("http {".repeat(10_000))).hasMessageContaining("at most 64 deep");
    }

    @Test
    void damagedFilesAreReadOrRefusedWithoutShowingAnAddress() throws IOException {
        Random random = new Random(1);
        String noise = "{};\"'\\#$= \n0";
        for (int i = 0; i < 200; i++) {
            int at = random.nextInt(USUAL.length() - 8);
            String text = USUAL.substring(0, at)
                    + noise.charAt(random.nextInt(noise.length()))
                    + USUAL.substring(at + random.nextInt(8));
            String shown;
            try {
                shown = facts(read(write("nginx.conf", text))).toString();
            } catch (InputException refused) {
                shown = refused.getMessage();
            }
            assertThat(shown).as(text).doesNotContain(".0.0.");
        }
    }

    @Test
    void leavesOtherFormatsAlone() {
        assertThat(List.of(
                        "kind: ConfigMap\ndata: |\n" + USUAL, "backend a\n server s a:1 # b;", "x_bucket{le=\"1\"} 2"))
                .noneMatch(text -> new NginxReader().recognises(new InputFile(folder, text)));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Draft read(String text) throws IOException {
        Path file = write("nginx.conf", text);
        Draft draft = read(file);
        assertThat(new NginxReader().recognises(InputFile.of(file))).isTrue();
        return draft;
    }

    private static Draft read(Path... files) {
        return new NginxReader().read(Stream.of(files).map(InputFile::of).toList(), Load.UNKNOWN);
    }

    /** Returns settings as key=value, with ? after a guess, and listed directives as name:line. */
    private static List<String> facts(Draft draft) {
        List<Settings> settings = new ArrayList<>();
        List<Ignored> ignored = new ArrayList<>(draft.ignored());
        for (DraftService service : draft.services()) {
            settings.add(service.settings());
            settings.addAll(service.servers());
            ignored.addAll(service.ignored());
        }
        List<String> facts = new ArrayList<>();
        settings.forEach(each -> each.all()
                .forEach((key, value) -> facts.add(key.replaceAll(".*\\.", "") + "=" + value.yaml()
                        + (value.source().kind() == Source.Kind.GUESS ? "?" : ""))));
        ignored.forEach(each -> facts.add(each.directive() + ":" + each.place().line()));
        return facts;
    }
}
