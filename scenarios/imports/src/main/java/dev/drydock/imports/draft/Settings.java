package dev.drydock.imports.draft;

import dev.drydock.balance.proxy.ProxyTable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Values by the path of their key, such as {@code caller.retries.most}, in the order in which they were first set. */
public final class Settings {
    private final Map<String, Value> values = new LinkedHashMap<>();

    /**
     * A value and its source.
     *
     * @param yaml on one line, such as {@code 2s} or {@code { exponential: 5ms }}; users' names must be {@link #quoted}
     */
    public record Value(String yaml, Source source) {}

    /** Sets a value, unless the user gave one with an option. */
    public Settings set(String path, String yaml, Source source) {
        if (source.equals(Source.OPTION)) {
            values.keySet().removeIf(key -> key.startsWith(path + "."));
        } else if (isGiven(path)) {
            return this;
        }
        values.put(path, new Value(yaml, source));
        return this;
    }

    /** Sets a value, and those that it implies in a proxy. */
    public void set(ProxyTable table, String path, String yaml, Source source) {
        set(path, yaml, source);
        table.implied(path).forEach((other, its) -> setIfAbsent(other, its, Source.PROXY_DEFAULT));
    }

    /** Sets a value unless the key, or one below it, has one. */
    public Settings setIfAbsent(String path, String yaml, Source source) {
        return has(path) ? this : set(path, yaml, source);
    }

    public Optional<Value> get(String path) {
        return Optional.ofNullable(values.get(path));
    }

    /** Returns true if the key, or one below it, has a value. */
    public boolean has(String path) {
        return values.keySet().stream().anyMatch(key -> isWithin(key, path));
    }

    /** Returns true if an option has set the key, or one above or below it. */
    public boolean isGiven(String path) {
        return values.entrySet().stream()
                .anyMatch(each -> each.getValue().source().equals(Source.OPTION)
                        && (isWithin(each.getKey(), path) || isWithin(path, each.getKey())));
    }

    public Map<String, Value> all() {
        return Collections.unmodifiableMap(values);
    }

    /** Returns a number with this many significant digits. */
    public static String digits(double value, int digits) {
        return new BigDecimal(value, new MathContext(digits))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Returns any text as a string of YAML. */
    public static String quoted(String text) {
        return '"'
                + text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?")
                        .replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                + '"';
    }

    private static boolean isWithin(String key, String path) {
        return key.equals(path) || key.startsWith(path + ".");
    }
}
