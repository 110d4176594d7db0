package dev.drydock.manifest.mesh;

import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.Unit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Collects the keys of one service by a proxy's table, and by the rules of Envoy that no row can express. */
public final class Upstream {
    public static final String CONNECTIONS = "balancer.connections";
    public static final String OUTLIERS = "balancer.health.outliers";
    public static final String POLICY = "balancer.policy";
    public static final String RETRIES = "caller.retries";

    private final Proxy proxy;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, Field> sources = new LinkedHashMap<>();
    private final List<Gap> gaps = new ArrayList<>();

    /** A field that is approximated as {@code instead} says, or left out if that is empty. */
    public record Gap(Field field, String instead) {}

    public Upstream(Proxy proxy) {
        this.proxy = proxy;
        values.put("proxy", proxy.name().toLowerCase(Locale.ROOT));
    }

    /** Returns YAML by the path of its key, with what the table says that these keys imply. */
    public Map<String, String> values() {
        Map<String, String> all = new LinkedHashMap<>(values);
        values.keySet().forEach(key -> proxy.table().implied(key).forEach(all::putIfAbsent));
        return all;
    }

    /** Returns the field that states a key; empty for a default. */
    public Optional<Field> source(String key) {
        return Optional.ofNullable(sources.get(key)).filter(Field::isPresent);
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** Lists a field, if it is present. */
    public void gap(Field field, String instead) {
        if (field.settle().isPresent()) {
            gaps.add(new Gap(field, instead));
        }
    }

    public void set(String key, Object value, Field source) {
        if (key.startsWith(POLICY + ".")) {
            values.remove(POLICY);
        }
        values.put(key, value.toString());
        sources.put(key, source);
    }

    /** Removes the keys that begin like this. */
    public void remove(String start) {
        values.keySet().removeIf(key -> key.startsWith(start));
    }

    /** Applies the rows directly below a path of the table. Absent fields get their default, and 0 switches one off. */
    public void rows(String prefix, Field block) {
        Set<String> keys = new HashSet<>();
        for (Directive row : proxy.table().directives()) {
            boolean isBelow = row.name().startsWith(prefix) && row.name().indexOf('.', prefix.length()) < 0;
            if (isBelow && row.unit() != Unit.OTHER && keys.add(row.key())) {
                Field field = block.at(row.name().substring(prefix.length()));
                String value = field.isPresent() ? field.as(row.unit()) : "";
                if (value.isEmpty()) {
                    row.byDefault().ifPresent(usual -> values.putIfAbsent(row.key(), usual));
                } else if (!value.equals(row.unit() == Unit.LIMIT ? "0" : "0s")) {
                    set(row.key(), value, field);
                } else if (row.key().endsWith(".idleTimeout")) {
                    // A scenario has no word for never.
                    set(row.key(), "8760h", field);
                }
            }
        }
    }

    /** Like {@link #rows}, for a block whose absence switches its feature off. */
    public void rowsIfPresent(String prefix, Field block) {
        if (block.isPresent()) {
            rows(prefix, block);
        }
    }

    /** Sets the policy, unless its options already name it. The first method of the table is the default. */
    public void policy(String name, Field source) {
        Optional<Method> known = proxy.table().method(name);
        Method method = known.orElse(proxy.table().methods().getFirst());
        if (known.isEmpty()) {
            gap(source, method.name());
        }
        if (values.keySet().stream().noneMatch(key -> key.startsWith(POLICY))) {
            set(POLICY, method.policy(), source);
        }
    }

    /** Applies the first route, and lists the others that would give other values. */
    public void routes(List<Field> routes, BiConsumer<Upstream, Field> reader) {
        Upstream first = new Upstream(proxy);
        reader.accept(first, routes.getFirst());
        reader.accept(this, routes.getFirst());
        for (Field route : routes.subList(1, routes.size())) {
            Upstream other = new Upstream(proxy);
            reader.accept(other, route);
            if (!other.values.equals(first.values)) {
                gap(
                        route,
                        "the timeouts and retries of line "
                                + routes.getFirst().place().line());
            }
        }
    }

    /**
     * Completes the retries. An error of a server counts as a 500; a refused connection or request is {@code rejected}.
     *
     * @param usual the conditions if the field has none
     */
    public void retryOn(Field field, String usual) {
        Set<String> outcomes = new TreeSet<>();
        boolean isExact = true;
        for (String word : (field.text().isEmpty() ? usual : field.text()).split(",", -1)) {
            isExact &= word.strip().matches("|connect-failure|refused-stream|reset-before-request");
            outcomes.addAll(
                    switch (word.strip()) {
                        case "5xx" -> List.of("failed", "rejected", "timed-out");
                        case "gateway-error", "reset" -> List.of("rejected", "timed-out");
                        case "connect-failure", "refused-stream", "reset-before-request", "unavailable", "503" ->
                            List.of("rejected");
                        case "internal", "500" -> List.of("failed");
                        default -> List.<String>of();
                    });
        }
        if (!isExact && outcomes.size() < 3) {
            gap(
                    field,
                    outcomes.isEmpty() ? "no retries" : "retries of " + String.join(" and ", outcomes) + " attempts");
        }
        if (outcomes.isEmpty() || values.get(RETRIES + ".most").equals("0")) {
            remove(RETRIES);
        } else {
            set(RETRIES + ".on", outcomes, field);
            long base = Unit.DURATION
                    .nanos(values.getOrDefault(RETRIES + ".backoff.base", ""))
                    .orElse(0L);
            values.putIfAbsent(RETRIES + ".backoff.most", Math.max(10, base / 100_000) + "ms");
        }
    }

    /**
     * Sets the circuit breakers, after the routes. Requests wait only for a connection of HTTP/1.1; beyond the limit on
     * requests, Envoy rejects them at once.
     *
     * @param usual each limit that is not stated
     */
    public void limits(Field requests, Field connections, Field pending, boolean isHttp1, int usual) {
        remove("caller.limit");
        boolean waits = isHttp1 && limit(connections, usual) <= limit(requests, usual);
        Field binding = waits ? connections : requests;
        boolean isLimited = limit(binding, usual) < Integer.MAX_VALUE;
        if (isLimited) {
            set("caller.limit.requests", limit(binding, usual), binding);
            set("caller.limit.queue", waits ? limit(pending, usual) : 0, pending);
        }
        if (!waits || !isLimited) {
            gap(pending, "no queue, as connections never run out");
        } else if (limit(connections, usual) < limit(requests, usual)) {
            gap(connections, "a strict limit on requests, though Envoy allows each server one connection");
        }
        if (!values.containsKey(RETRIES + ".on")) {
            remove(RETRIES);
        } else if (values.containsKey(RETRIES + ".budget.underWay.share")) {
            remove(RETRIES + ".atOnce");
        }
    }

    private int limit(Field field, int usual) {
        if (field.count(usual) == 0 && proxy == Proxy.ENVOY) {
            throw field.error("must be at least 1, as 0 rejects requests instead of lifting the limit");
        }
        return field.count(0) == 0 ? usual : field.count(0);
    }

    /** Ejects a server after this many gateway errors, if that comes before the rule for all errors. */
    public void gatewayErrors(int count, Field source) {
        int all = Integer.parseInt(values.get(OUTLIERS + ".consecutiveErrors"));
        if (count > 0 && (all == 0 || count < all)) {
            set(OUTLIERS + ".consecutiveErrors", count, source);
            gap(source, "a count of all errors");
        }
    }
}
