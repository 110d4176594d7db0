package dev.drydock.imports.haproxy;

import dev.drydock.imports.draft.Ignored;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The directives of a section, with those of its defaults. Of two with the same name, the later one counts. */
final class Section {
    /** Keys of the settings that several directives compete for. */
    static final String CHECK = "kind of check";

    static final String CLOSE = "closes connections";

    static final int MOST_SERVERS = 10_000;

    final Line header;
    final Map<String, Line> settings = new HashMap<>();
    final List<Ignored> ignored = new ArrayList<>();

    /** Names after {@code use_backend}. */
    final Set<String> routes = new LinkedHashSet<>();

    /** The options of each server, with its own line as {@code server}. */
    final List<Map<String, Line>> servers = new ArrayList<>();

    private final Map<String, Line> defaultServer = new LinkedHashMap<>();

    Section(Line header) {
        this.header = header;
    }

    void inherit(Section defaults) {
        settings.putAll(defaults.settings);
        defaultServer.putAll(defaults.defaultServer);
        ignored.addAll(defaults.ignored);
    }

    boolean is(String kind) {
        return header.name().equals(kind);
    }

    /** Returns the first argument of a directive; empty if there is none. */
    String word(String name) {
        return settings.containsKey(name) ? settings.get(name).word(0) : "";
    }

    void add(Line written) {
        boolean negated = written.name().equals("no");
        Line line = negated ? written.shifted(written.word(0)) : written;
        if (Keywords.HARMLESS.has(line.name() + " " + line.word(0) + " " + line.word(1) + " ")
                || expectsSuccess(line)
                || (line.name().equals("bind") && !line.arguments().contains("maxconn"))) {
            return;
        }
        if (line.lacksVariable()) {
            ignored.add(new Ignored("variable without --env", line.place(), "its default, or nothing"));
        }
        line = Keywords.TWO_WORDS.has(line.name()) ? line.shifted(line.name() + " " + line.word(0)) : line;
        String key = key(line.name());
        if (negated) {
            String name = line.name();
            settings.computeIfPresent(key, (same, old) -> old.name().equals(name) ? null : old);
        } else if (Keywords.READ.has(key) || !key.equals(line.name())) {
            settings.put(key, line);
        } else {
            other(line);
        }
    }

    /** Returns true for a rule that error answers fail, as they fail a simulated check. */
    private static boolean expectsSuccess(Line line) {
        return (line.name() + " " + line.word(0) + " " + line.word(1)).equals("http-check expect status")
                && line.word(2).matches("([23]\\d\\d[-,]?){1,20}");
    }

    private static String key(String name) {
        return switch (name) {
            case "contimeout" -> "timeout connect";
            case "srvtimeout" -> "timeout server";
            case "redispatch" -> "option redispatch";
            case "option httpclose", "option forceclose", "option http-server-close" -> CLOSE;
            default -> Keywords.CHECK.has(name) ? CHECK : name;
        };
    }

    private void other(Line line) {
        switch (line.name()) {
            case "enabled" -> settings.remove("disabled");
            case "option http-keep-alive" -> settings.remove(CLOSE);
            case "default_backend" -> settings.put(line.name(), line);
            case "default-server" -> options(line, 0, defaultServer);
            case "server" -> servers(line, 2, 1);
            case "server-template" -> {
                String[] range = (line.word(1).contains("-") ? line.word(1) : "1-" + line.word(1)).split("-", 2);
                int first = line.with(line.name(), List.of(range[0])).number(0, MOST_SERVERS);
                servers(line, 3, line.with(line.name(), List.of(range[1])).number(first, MOST_SERVERS) - first + 1);
                ignored.add(new Ignored(line.name(), line.place(), "a server in every slot"));
            }
            case "use_backend" -> {
                routes.add(line.word(0));
                ignored.add(new Ignored(line.name(), line.place(), "separate traffic for each backend"));
            }
            default ->
                ignored.add(new Ignored(
                        Keywords.LISTED.has(line.name()) ? line.name() : "unknown directive", line.place()));
        }
    }

    private void servers(Line line, int firstOption, int count) {
        if (line.arguments().size() < firstOption || !(is("backend") || is("listen"))) {
            throw line.needs("a name and an address, in a backend or listen section");
        }
        Map<String, Line> options = new LinkedHashMap<>(defaultServer);
        options.put("server", line);
        options(line, firstOption, options);
        servers.addAll(Collections.nCopies(count, options));
    }

    private void options(Line line, int first, Map<String, Line> options) {
        boolean unknown = false;
        // An empty word ends the options, as it does for HAProxy.
        for (int at = first; !line.word(at).isEmpty(); at++) {
            String name = line.word(at).equals("enabled") ? "no-disabled" : line.word(at);
            if (Keywords.SERVER_FLAG.has(name)) {
                options.put(name, line.with(name, List.of()));
            } else if (name.startsWith("no-") && Keywords.SERVER_FLAG.has(name.substring(3))) {
                options.remove(name.substring(3));
            } else if (Keywords.SERVER_READ.has(name) || Keywords.SERVER_LISTED.has(name)) {
                options.put(name, line.with(name, List.of(line.word(++at))));
            } else if (Keywords.SERVER_HARMLESS.has(name)) {
                at++;
            } else {
                unknown |= !Keywords.SERVER_HARMLESS_FLAG.has(name);
            }
        }
        if (unknown) {
            ignored.add(new Ignored("unknown server option", line.place()));
        }
    }
}
