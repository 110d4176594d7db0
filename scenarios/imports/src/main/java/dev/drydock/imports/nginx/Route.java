package dev.drydock.imports.nginx;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A directive such as {@code proxy_pass}, with the settings that apply there. */
record Route(Statement pass, Scope scope) {
    /** The settings that are read, without the name of their module. */
    static final List<String> SETTINGS = List.of(
            "read_timeout",
            "timeout",
            "connect_timeout",
            "next_upstream",
            "next_upstream_tries",
            "next_upstream_timeout");

    private static final Pattern VARIABLE = Pattern.compile("^(\\w+://)?\\$\\{?(\\w+)}?");

    String name(String setting) {
        return pass.name().replace("pass", setting);
    }

    Optional<Statement> find(String setting) {
        return scope.find(name(setting));
    }

    /** Returns true for TCP. Even in a fragment, only a server of a stream passes on without a location. */
    boolean isStream() {
        return scope.isIn("stream") || scope.block.is("server");
    }

    /** Returns a lower number for a location that probably gets more requests. */
    int rank() {
        List<String> path = scope.block.arguments();
        boolean rare = path.contains("=") || !scope.own("health_check").isEmpty();
        return path.contains("/") && !path.contains("=") ? 0 : rare ? 2 : 1;
    }

    /** Returns the upstream or address in lower case; it has a $ if a variable chooses it that no {@code set} gives. */
    String target() {
        String target = pass.value().toLowerCase(Locale.ROOT);
        Matcher variable = VARIABLE.matcher(target);
        if (variable.find()) {
            String set = "set $" + variable.group(2);
            List<Statement> values = scope.having(set).own(set);
            target = values.isEmpty()
                    ? target
                    : values.getLast().arguments().getLast() + target.substring(variable.end());
        }
        return host(target);
    }

    boolean isVariable() {
        return host(pass.value()).contains("$");
    }

    private static String host(String url) {
        String rest = url.toLowerCase(Locale.ROOT).replaceFirst("^\\w+://", "");
        return rest.split(rest.startsWith("unix:") ? "(?<!^unix):" : "/|\\$(request_)?uri\\b", 2)[0];
    }

    /** Returns true if requests leave their connection open. A block that sets any header inherits none. */
    boolean keepsConnections() {
        return switch (pass.name()) {
            case "proxy_pass" ->
                find("http_version")
                                .filter(version -> !version.value().equals("1.0"))
                                .isPresent()
                        && scope.having("proxy_set_header").own("proxy_set_header connection").stream()
                                .limit(1)
                                .anyMatch(header -> header.arguments().getLast().matches("(?i)|keep-alive|upgrade"));
            case "fastcgi_pass" ->
                find("keep_conn")
                        .filter(flag -> flag.value().equalsIgnoreCase("on"))
                        .isPresent();
            default -> pass.is("grpc_pass") || pass.is("memcached_pass");
        };
    }
}
