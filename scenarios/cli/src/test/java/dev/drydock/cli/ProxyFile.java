package dev.drydock.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A configuration of nginx or HAProxy with four servers, to which lines are applied as the manual says. */
public final class ProxyFile {
    private static final String SERVER = "server ...";
    private static final String METHOD = "(least_conn|random).*";
    private static final String LOCATION = "(proxy|grpc|fastcgi|uwsgi|memcached)_.*";

    private final boolean nginx;
    private final List<String> directives = new ArrayList<>();
    private String options = "";
    private int count = 4;

    /** Starts with some lines, which commas separate. The line {@code stream} selects nginx's TCP proxy. */
    public ProxyFile(String proxy, String lines) {
        nginx = proxy.equals("nginx");
        apply(nginx ? "proxy_pass http://api;" : "mode http");
        Stream.of(lines.split(", ", -1)).filter(line -> !line.isEmpty()).forEach(this::apply);
    }

    /** Adds a line in place of the one for the same setting. The line {@code servers.count=N} sets the number of servers. */
    public void apply(String line) {
        if (line.startsWith("servers.count=")) {
            count = Integer.parseInt(line.split("=", 2)[1]);
        } else if (line.startsWith(SERVER)) {
            // In both proxies, the last value of an option counts; the import refuses repeated ones of nginx.
            for (String option :
                    line.substring(SERVER.length()).replace(";", "").strip().split(" ", -1)) {
                options = (nginx ? options.replaceAll(" " + option.split("=", 2)[0] + "=\\S+", "") : options) + " "
                        + option;
            }
        } else {
            directives.removeIf(old -> setting(old).equals(setting(line.replace("# remove ", ""))));
            directives.add(line.replace("/YOUR-HEALTH-PATH", "/healthz"));
        }
    }

    private static String setting(String line) {
        return line.matches(METHOD)
                ? "method"
                : line.replaceFirst("^((timeout |option )?\\S+).*", "$1").replaceFirst(".*_pass", "pass");
    }

    /** Returns the name of the file. */
    public String name() {
        return nginx ? "nginx.conf" : "haproxy.cfg";
    }

    /** Returns the text of the file. */
    public String text() {
        String servers = IntStream.rangeClosed(9001, 9000 + count)
                .mapToObj(port ->
                        "server " + (nginx ? "" : "s" + port) + " 127.0.0.1:" + port + options + (nginx ? ";\n" : "\n"))
                .collect(Collectors.joining());
        if (!nginx) {
            return "listen api\nbind 127.0.0.1:18080\n" + lines(".*") + servers;
        }
        String upstream = lines("(?!" + LOCATION + "|stream).*") + servers;
        if (directives.contains("stream")) {
            return "events {} stream { upstream api { %s } server { listen 127.0.0.1:18080; %s } }"
                    .formatted(upstream, lines(LOCATION).replace("http://", ""));
        }
        return """
                pid nginx.pid;
                events { worker_connections 1000; }
                http {
                  access_log off;
                  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                  upstream api { %s }
                  server { listen 127.0.0.1:18080; location / { %s } }
                }
                """.formatted(upstream, lines(LOCATION));
    }

    private String lines(String pattern) {
        return directives.stream().filter(line -> line.matches(pattern)).collect(Collectors.joining("\n", "", "\n"));
    }
}
