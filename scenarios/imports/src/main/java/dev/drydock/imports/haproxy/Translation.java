package dev.drydock.imports.haproxy;

import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.balance.proxy.Unit;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.Source;
import dev.drydock.protocol.text.TimeText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Carries the directives of a section over to a service, by HAProxy's table.
 *
 * @param servers the options of those that take requests
 */
record Translation(Section section, List<Map<String, Line>> servers, DraftService service) {
    static final ProxyTable TABLE = Proxy.HAPROXY.table();

    Optional<Line> directive(String name) {
        return Optional.ofNullable(section.settings.get(name));
    }

    /** Returns a timeout, unless it is 0, which means none. */
    Optional<Line> timeout(String name) {
        return directive("timeout " + name).filter(line -> line.millis() > 0);
    }

    /** Returns an option that a scenario has once for all servers, and lists the servers that differ in it. */
    Optional<Line> option(String name) {
        Optional<Line> first = servers.stream()
                .filter(each -> each.containsKey(name))
                .map(each -> each.get(name))
                .findFirst();
        first.ifPresent(line -> servers.stream()
                .filter(each ->
                        !each.containsKey(name) || !each.get(name).word(0).equals(line.word(0)))
                .forEach(each -> list(
                        name, each.get("server"), "as on line " + line.place().line())));
        return first;
    }

    /** Sets the key of a row to the value of a line, or else to HAProxy's default, and returns that value. */
    String copy(String name, Optional<Line> line) {
        Directive row = TABLE.directive(name).orElseThrow();
        Optional<String> value = line.map(given -> read(row, given)).or(row::byDefault);
        value.ifPresent(yaml -> set(row.key(), yaml, line));
        return value.orElse("");
    }

    private static String read(Directive row, Line line) {
        String theirs = switch (row.unit()) {
            case MILLIS -> Long.toString(line.millis());
            case AFFINITY -> line.word(0);
            default -> Integer.toString(line.number(row.unit() == Unit.LIMIT ? 1 : 0, Integer.MAX_VALUE));
        };
        return row.read(theirs)
                .filter(value -> !value.equals("0s"))
                .orElseThrow(() -> line.needs("a value such as " + row.example()));
    }

    /** Sets a key because of a line, or without one as HAProxy's default. */
    void set(String key, String yaml, Optional<Line> line) {
        service.settings().set(TABLE, key, yaml, Source.of(line.map(Line::place)));
    }

    static String time(long millis) {
        return TimeText.whole(1_000_000 * millis, "s", "ms");
    }

    void list(Line line, String instead) {
        list(line.name(), line, instead);
    }

    /** Lists a directive, at the start of the section if it applies by default. */
    void list(String name, String instead) {
        list(name, directive(name).orElse(section.header), instead);
    }

    private void list(String name, Line at, String instead) {
        service.ignored().add(new Ignored(name, at.place(), instead));
    }
}
