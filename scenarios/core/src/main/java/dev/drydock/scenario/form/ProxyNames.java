package dev.drydock.scenario.form;

import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.balance.proxy.Unit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what to write for a setting of a proxy or a client library that was pasted into a service. */
final class ProxyNames {
    private static final String UNKNOWN = "unknown key; in a service, ";
    private static final String IMPORT = "; drydock import FILE reads a proxy's whole file";

    /** Keys without which their map is invalid. */
    private static final List<String> REQUIRED =
            List.of("caller.limit.requests", "balancer.connections.keepalive.time");

    private ProxyNames() {}

    /** A directive with the value that was given to it. */
    private record Pasted(Directive row, String text) {
        boolean isOff() {
            return row.unit() == Unit.LIMIT
                    ? text.equals("0")
                    : !row.key().startsWith("caller.hedge") && row.read(text).equals(Optional.of("0s"));
        }

        Optional<String> value() {
            return row.read(text).filter(any -> !isOff());
        }
    }

    static List<ProxyTable> tables() {
        return Stream.concat(Stream.of(Proxy.values()).map(Proxy::table), Stream.of(LibraryTable.TABLE))
                .toList();
    }

    /** Returns the error about an unknown key of the map at this path, if a table has its name, in any spelling. */
    static Optional<String> error(String path, String key, GivenValue given, Map<String, GivenValue> siblings) {
        if (!(path.isEmpty() || (path.startsWith("services.") && !path.contains(".discovery")))) {
            return Optional.empty();
        }
        return ProxyPolicies.advice(plain(key), given.text())
                .map(advice -> advice + IMPORT)
                .or(() -> tableWith(key::equals, given)
                        .or(() -> tableWith(name -> plain(name).equals(plain(key)), given))
                        .flatMap(table -> advice(table, key, given, siblings)))
                .map(advice -> UNKNOWN + advice);
    }

    /** Returns the advice for a number at this path, if it is nginx's {@code keepalive}; ours is a map about pings. */
    static Optional<String> keepalive(String path, GivenValue given) {
        return path.startsWith("services.")
                        && path.endsWith(".keepalive")
                        && given.text().matches("\\d+")
                ? advice(Proxy.NGINX.table(), "keepalive", given, Map.of())
                        .map(advice -> "for nginx's keepalive, " + advice)
                : Optional.empty();
    }

    /** A plain word such as {@code timeout} could be anybody's. It counts only as a whole directive with one value. */
    private static Optional<ProxyTable> tableWith(Predicate<String> name, GivenValue given) {
        return tables().stream()
                .filter(table -> table.directives().stream()
                        .anyMatch(row -> Stream.of(row.name().split("\\.", -1))
                                .filter(step -> !step.matches("[a-z]+")
                                        || (isFlat(table) && given.parts().isEmpty()))
                                .anyMatch(name)))
                .findFirst();
    }

    private static boolean isFlat(ProxyTable table) {
        return table.equals(Proxy.HAPROXY.table()) || table.equals(Proxy.NGINX.table());
    }

    /** Returns the directives that a key sets: its own, or those in its block. */
    private static Stream<Pasted> pasted(ProxyTable table, String path, GivenValue given) {
        if (!given.parts().isEmpty()) {
            return given.parts().entrySet().stream()
                    .flatMap(part -> pasted(table, path + "." + part.getKey(), part.getValue()));
        }
        // Blocks on the way may be left out.
        List<String> steps = steps(path);
        return table.directives().stream()
                .map(Directive::name)
                .filter(name ->
                        steps(name).containsAll(steps) && steps(name).getLast().equals(steps.getLast()))
                .limit(1)
                .flatMap(name ->
                        table.directives().stream().filter(row -> row.name().equals(name)))
                .map(row -> new Pasted(row, given.text()));
    }

    private static Optional<String> advice(
            ProxyTable table, String key, GivenValue given, Map<String, GivenValue> siblings) {
        List<Pasted> found = pasted(table, key, given).toList();
        String end = table.equals(LibraryTable.TABLE) ? "" : IMPORT;
        if (!found.isEmpty() && found.stream().allMatch(Pasted::isOff)) {
            return Optional.of("leave it out, because 0 switches it off" + end);
        }
        Stream<Pasted> example = table.directives().stream()
                .filter(row -> found.isEmpty() && steps(row.name()).contains(plain(key)))
                .limit(1)
                .map(row -> new Pasted(row, ""));
        List<Pasted> own = Stream.concat(found.stream(), example)
                .filter(each -> !each.isOff()
                        && !each.value().orElse(each.row().example()).isEmpty())
                .toList();
        String notes = own.stream()
                .map(each -> each.row().note())
                .filter(note -> !note.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        return Optional.of((own.stream().allMatch(each -> each.value().isPresent()) ? "write " : "write, for example, ")
                        + nested(settings(table, own, siblings))
                        + (notes.isEmpty() ? "" : " (" + notes + ")")
                        + end)
                .filter(any -> !own.isEmpty());
    }

    /** Neighbours for the same part of a service are included, so that the advice for all of them agrees. */
    private static Map<String, String> settings(ProxyTable table, List<Pasted> own, Map<String, GivenValue> siblings) {
        Map<String, String> settings = new LinkedHashMap<>();
        List<String> parts = own.stream().map(each -> part(each.row())).toList();
        Stream<Pasted> neighbours = siblings.entrySet().stream()
                .flatMap(sibling -> pasted(table, sibling.getKey(), sibling.getValue()))
                .filter(each -> each.value().isPresent() && parts.contains(part(each.row())));
        Stream.concat(neighbours, own.stream()).forEach(each -> {
            String key = each.row().key();
            String map = key.substring(0, key.lastIndexOf('.') + 1);
            REQUIRED.stream()
                    .filter(other -> other.matches(map + "\\w+"))
                    .flatMap(other -> table.directiveFor(other).stream())
                    .forEach(row -> settings.putIfAbsent(row.key(), row.example()));
            // The defaults of health are Envoy's, whose names are paths; others bring their own.
            table.directives().stream()
                    .filter(row -> map.startsWith("balancer.health.")
                            && row.key().startsWith(map)
                            && !row.name().contains("."))
                    .forEach(row -> row.byDefault().ifPresent(value -> settings.putIfAbsent(row.key(), value)));
            settings.put(
                    key,
                    each.value().orElse(settings.getOrDefault(key, each.row().example())));
        });

        List.copyOf(settings.keySet()).forEach(key -> table.implied(key).forEach(settings::putIfAbsent));
        return settings;
    }

    private static String part(Directive row) {
        return row.key().replaceFirst("^(\\w+\\.\\w+).*", "$1");
    }

    /** Turns {@code a.b: 1} and {@code a.c: 2} into <code>a: { b: 1, c: 2 }</code>. */
    private static String nested(Map<String, String> settings) {
        Map<String, Map<String, String>> maps = new LinkedHashMap<>();
        settings.forEach((key, value) -> {
            String[] steps = key.split("\\.", 2);
            maps.computeIfAbsent(steps[0], any -> new LinkedHashMap<>()).put(steps.length > 1 ? steps[1] : "", value);
        });
        return maps.entrySet().stream()
                .map(map -> map.getKey() + ": "
                        + (map.getValue().containsKey("")
                                ? map.getValue().get("")
                                : "{ " + nested(map.getValue()) + " }"))
                .collect(Collectors.joining(", "));
    }

    private static List<String> steps(String path) {
        return List.of(plain(path).split("\\.", -1));
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replace("option ", "")
                .replace("_", "")
                .replace("-", "")
                .replace(" ", "");
    }
}
