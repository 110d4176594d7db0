package dev.drydock.balance.proxy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings and balancing methods of one proxy. Where several rows fit, the first counts. */
public final class ProxyTable {
    private final List<Directive> directives = new ArrayList<>();
    private final List<Method> methods = new ArrayList<>();
    private final List<List<String>> implied;

    /**
     * Reads rows whose cells are separated by {@code |}; empty cells at the end may be left out.
     *
     * @param form the usual form of a line, with {@code NAME} and {@code %s}; empty for nested YAML
     * @param directives name, key, unit, default (or {@code e.g.} and an example), form if it is not the usual one
     *     ({@code -} for none), note
     * @param methods name, policy, match, line
     * @param implied a key or a map of a service; then another key and its value, which the proxy always has with it
     */
    public ProxyTable(String form, String directives, String methods, String implied) {
        for (List<String> row : rows(directives)) {
            String usual = form.isEmpty() ? nested(row.get(0), "%s") : form.replace("NAME", row.get(0));
            this.directives.add(new Directive(
                    row.get(0),
                    row.get(1),
                    Unit.valueOf(row.get(2)),
                    Optional.of(row.get(3)).filter(value -> !value.isEmpty() && !value.startsWith("e.g. ")),
                    row.get(3).replace("e.g. ", ""),
                    row.get(4).isEmpty() ? usual : row.get(4).equals("-") ? "" : row.get(4),
                    row.get(5)));
        }
        for (List<String> row : rows(methods)) {
            this.methods.add(new Method(row.get(0), row.get(1), Method.Match.valueOf(row.get(2)), row.get(3)));
        }
        this.implied = rows(implied);
    }

    private static List<List<String>> rows(String text) {
        return Arrays.stream(text.split("\n", -1))
                .filter(line -> !line.isBlank())
                .map(line -> Arrays.stream((line + "|||||").split("\\|", -1))
                        .map(String::strip)
                        .toList())
                .toList();
    }

    private static String nested(String path, String value) {
        int dot = path.indexOf('.');
        return dot < 0
                ? path + ": " + value
                : path.substring(0, dot) + ": { " + nested(path.substring(dot + 1), value) + " }";
    }

    public List<Directive> directives() {
        return List.copyOf(directives);
    }

    public List<Method> methods() {
        return List.copyOf(methods);
    }

    /** Finds a directive by the proxy's name for it. */
    public Optional<Directive> directive(String name) {
        return directives.stream().filter(row -> row.name().equals(name)).findFirst();
    }

    /** Finds the directive that sets a key of a service. */
    public Optional<Directive> directiveFor(String key) {
        return directives.stream().filter(row -> row.key().equals(key)).findFirst();
    }

    /** Finds a method by the proxy's name for it. */
    public Optional<Method> method(String name) {
        return methods.stream().filter(row -> row.name().equals(name)).findFirst();
    }

    /** Finds the method that a policy models. */
    public Optional<Method> methodFor(String policy) {
        return methods.stream().filter(row -> row.policy().equals(policy)).findFirst();
    }

    /** Returns the settings that a service needs beside this key to behave like the proxy. */
    public Map<String, String> implied(String key) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (List<String> row : implied) {
            if ((key + ".").startsWith(row.get(0) + ".")) {
                settings.putIfAbsent(row.get(1), row.get(2));
            }
        }
        return settings;
    }
}
