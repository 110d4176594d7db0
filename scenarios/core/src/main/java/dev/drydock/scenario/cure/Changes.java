package dev.drydock.scenario.cure;

import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.protocol.KeyRole;
import dev.drydock.record.Amount;
import dev.drydock.record.Cures;
import dev.drydock.scenario.cure.Candidate.Direction;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.search.RoundValues;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.Brokers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a key or one of the {@link Remedies} into candidates, as far as the roles of keys allow. */
final class Changes {
    private static final String GROUP = "nodes.group.";
    private static final List<String> HASHING = List.of("ring-hash", "maglev", "rendezvous", "bounded-ring-hash");

    private final VariantKeys keys;
    private final Map<String, Cures.Edit> edits = new LinkedHashMap<>();

    Changes(VariantKeys keys) {
        this.keys = keys;
    }

    /** Returns the candidates of a remedy at a service, a queue, a workload or the group. */
    List<Candidate> of(String owner, String remedy) {
        int condition = remedy.indexOf("? ");
        if (remedy.startsWith("!")) {
            return of(owner, remedy.substring(1));
        } else if (condition > 0) {
            String[] sides = remedy.substring(0, condition).split("=", 2);
            boolean holds = keys.path(owner, sides[0])
                    .filter(path -> sides.length == 1 || keys.word(path).matches(sides[1]))
                    .flatMap(path -> keys.value(path).or(() -> keys.written(path)))
                    .filter(value -> !List.of().equals(value))
                    .isPresent();
            return holds ? of(owner, remedy.substring(condition + 2)) : List.of();
        } else if (remedy.contains("=")) {
            return settings(owner, remedy);
        }
        String[] words = remedy.split(" ", -1);
        String start = words.length > 2 ? words[2] : "";
        return keys.path(owner, words[0])
                .map(path -> switch (words.length > 1 ? words[1] : "") {
                    case "up" -> number(path, Direction.UP, start);
                    case "down" -> number(path, Direction.DOWN, start);
                    case "below" -> beyond(path, keys.path(owner, start), 0.7);
                    case "above" -> beyond(path, keys.path(owner, start), 1.5);
                    case "off" -> removal(path);
                    default -> named(path);
                })
                .orElse(List.of());
    }

    /** Sets a key to a round multiple of another one. */
    private List<Candidate> beyond(String path, Optional<String> other, double factor) {
        return other.map(keys::word)
                .filter(value -> amount(value) > 0)
                .map(value -> fixed(Map.of(path, new RoundValues(value, false).times(factor))))
                .orElse(List.of());
    }

    Optional<Cures.Edit> edit(String setting) {
        return Optional.ofNullable(edits.get(setting));
    }

    private void note(String setting, Cures.Action action, String key) {
        edits.put(setting, new Cures.Edit(setting, action, key));
    }

    private List<String> keeping(String path) {
        List<String> kept = keys.keeping(path);
        kept.forEach(setting -> note(setting, Cures.Action.KEEPS, setting.substring(0, setting.indexOf('='))));
        return kept;
    }

    /** A block means all keys that are written in it. */
    private List<Candidate> named(String path) {
        return Stream.concat(Stream.of(path), keys.allWritten().stream().filter(each -> each.startsWith(path + ".")))
                .flatMap(each -> otherValues(each).stream())
                .toList();
    }

    /** Returns the other values of a setting, or more of a capacity; nothing for any other key. */
    List<Candidate> otherValues(String path) {
        KeyRole role = keys.role(path);
        if (role == KeyRole.CAPACITY) {
            return more(path);
        } else if (role != KeyRole.SETTING) {
            return List.of();
        }
        List<?> words = words(path);
        return words.isEmpty()
                ? number(path, evadesLimits(path) ? Direction.DOWN : Direction.EITHER, "")
                : words.stream()
                        .filter(word -> !word.equals(keys.word(path)))
                        .flatMap(word -> fixed(Map.of(path, word.toString())).stream())
                        .toList();
    }

    /** A queue's limits spare prefetched messages, and the model has no cost for a backlog in the consumers' memory. */
    private boolean evadesLimits(String path) {
        String broker = VariantKeys.parent(VariantKeys.parent(path)) + ".rabbitmq.";
        return path.endsWith(".prefetch")
                && Stream.of("max-length", "message-ttl", "expiration")
                        .anyMatch(limit -> keys.written(broker + limit).isPresent());
    }

    /** Returns policies that avoid busy servers: those of the proxy, if the service names one. */
    private static List<String> byLoad(String proxy) {
        return proxy.isEmpty()
                ? List.of("least-outstanding", "peak-ewma")
                : Proxy.named(proxy).table().methods().stream()
                        .filter(method -> method.match() == Method.Match.SAME)
                        .map(Method::policy)
                        .filter(policy ->
                                !HASHING.contains(policy) && !policy.matches("(weighted-)?(random|round-robin)"))
                        .distinct()
                        .toList();
    }

    /** Returns what some arguments for {@code --set} cost beyond what a run measures. */
    List<Cures.Caveat> caveats(List<String> set) {
        List<Cures.Caveat> caveats = new ArrayList<>();
        if (Approach.TUNES.with(set) == Approach.REWRITES) {
            caveats.add(Cures.Caveat.NEEDS_CODE);
        }
        if (set.stream().anyMatch(this::endsAffinity)) {
            caveats.add(Cures.Caveat.ENDS_AFFINITY);
        }
        return caveats;
    }

    private boolean endsAffinity(String setting) {
        String[] sides = setting.split("=", 2);
        return HASHING.contains(keys.word(sides[0].replaceFirst("\\.balancer$", "$0.policy")))
                && HASHING.stream().noneMatch(sides[1]::contains);
    }

    private List<?> words(String path) {
        if (path.endsWith(".balancer.policy")) {
            if (keys.word(path.replace(".balancer.policy", ".servers.count")).equals("1")
                    || Brokers.ALL.stream().anyMatch(broker -> broker.name().equals(keys.word(path)))) {
                return List.of();
            }
            // The model has no caches, so it cannot see what giving up affinity would cost. It stays if the proxy can
            // bound it.
            String proxy = keys.word(path.replace(".balancer.policy", ".proxy"));
            boolean bounds = proxy.isEmpty()
                    || Proxy.named(proxy).table().methodFor("bounded-ring-hash").isPresent();
            return HASHING.contains(keys.word(path)) && bounds ? List.of("bounded-ring-hash") : byLoad(proxy);
        } else if (path.equals(GROUP + "shards.leaders.policy")) {
            return List.of("by-load", "near-clients", "equal-counts");
        } else if (path.equals(GROUP + "leader")) {
            if (!keys.below("faults").isEmpty()
                    || !keys.below("machines.faults").isEmpty()) {
                return List.of(); // Another leader might only dodge them.
            }
            // One node at each place.
            List<?> places = keys.value(GROUP + "place").orElse(null) instanceof List<?> list ? list : List.of();
            return places.stream()
                    .distinct()
                    .map(place -> "n" + (places.indexOf(place) + 1))
                    .toList();
        } else if (keys.value(path).orElse(null) instanceof Boolean on) {
            return List.of(String.valueOf(!on));
        } else if (path.endsWith(".metric")) {
            return List.of("outstanding", "peak-ewma"); // Any real balancer can know these.
        } else if (path.endsWith(".discipline")) {
            return List.of("fifo", "lifo"); // The others need to know the work, or to interrupt it.
        }
        return keys.value(path).orElse(null) instanceof String && schema(path).get("enum") instanceof List<?> all
                ? all
                : List.of();
    }

    private Map<String, Object> schema(String path) {
        return keys.key(path)
                .map(key -> key.form().schema(new SchemaDefinitions()))
                .orElse(Map.of());
    }

    /** Raises a capacity where the scenario decides it. */
    private List<Candidate> more(String path) {
        if (path.startsWith("machines.") && keys.usesNodes()) {
            return List.of(); // The key would replace the Nodes, not enlarge them.
        }
        String block = VariantKeys.parent(path);
        String name = path.substring(block.length());
        if (path.equals(GROUP + "count")) {
            return keys.below(GROUP + "place").isEmpty()
                    ? keys.value(path)
                            .flatMap(count -> Amount.parse(count.toString()))
                            .map(count -> fixed(Map.of(path, String.valueOf(((int) count.value() + 1) | 1))))
                            .orElse(List.of())
                    : List.of();
        } else if (name.equals(".count") && keys.written(block + ".containers").isPresent()) {
            return more(VariantKeys.CONTAINERS + keys.word(block + ".containers") + ".replicas");
        } else if (name.equals(".replicas") && keys.value(block + ".autoscale").isPresent()) {
            return more(block + ".autoscale.min");
        }
        List<String> groups = keys.below(block + ".groups");
        return groups.isEmpty()
                ? number(path, Direction.UP, "")
                : groups.reversed().stream()
                        .flatMap(group -> more(group + name).stream())
                        .toList();
    }

    private List<Candidate> number(String path, Direction direction, String start) {
        String[] ends = Amount.unambiguous(
                        path, keys.value(path).map(String::valueOf).orElse(""))
                .split("\\.\\.", -1);
        double now = amount(ends[0]);
        boolean off = keys.value(path).isEmpty() || now == 0;
        String from = off ? start : ends[0];
        if (!(amount(from) > 0)) {
            return List.of();
        }
        boolean whole = from.matches("\\d+") && !mayHaveFraction(schema(path).get("type"));
        double spread = off || ends.length == 1 ? 1 : amount(ends[1]) / now;
        return List.of(new Candidate(
                path, keys.role(path) == KeyRole.CAPACITY, keeping(path), from, direction, whole, spread, off));
    }

    private static boolean mayHaveFraction(Object type) {
        return "number".equals(type) || (type instanceof List<?> several && several.contains("number"));
    }

    private static double amount(String text) {
        return Amount.parse(text).map(Amount::value).orElse(Double.NaN);
    }

    private List<Candidate> settings(String owner, String remedy) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String setting : remedy.split(" & ", -1)) {
            String[] sides = setting.split("=", 2);
            Optional<String> path = keys.path(owner, sides[0]);
            if (path.isEmpty()) {
                return List.of();
            }
            Optional<Object> now = keys.value(path.get());
            if (!(now.orElse(null) instanceof Map && sides[1].startsWith("{"))
                    && !now.map(YamlPrinter::flow).equals(Optional.of(sides[1]))) {
                values.put(path.get(), sides[1]);
            }
        }
        return values.isEmpty() ? List.of() : fixed(values);
    }

    private List<Candidate> fixed(Map<String, String> values) {
        String first = values.keySet().iterator().next();
        List<String> set = new ArrayList<>(keeping(first));
        values.forEach((path, value) -> {
            set.add(path + "=" + value);
            String block = VariantKeys.parent(path);
            if (VariantKeys.parent(block).equals("queues")
                    && keys.written(block).isEmpty()) {
                note(set.getLast(), Cures.Action.ADDS_QUEUE, block);
            }
        });
        return List.of(Candidate.fixed(first, keys.role(first) == KeyRole.CAPACITY, set));
    }

    /** Sets the block around a key to its other keys. */
    private List<Candidate> removal(String path) {
        if (keys.written(path).isEmpty()) {
            return List.of();
        }
        YamlValue block = keys.written(VariantKeys.parent(path)).orElseThrow();
        Map<String, Object> rest = new LinkedHashMap<>();
        block.entries().forEach((name, value) -> {
            if (!value.path().equals(path)) {
                rest.put(name, value.isNothing() ? Map.of() : value.plain());
            }
        });
        List<Candidate> removal = fixed(Map.of(block.path(), YamlPrinter.flow(rest)));
        note(removal.getFirst().set().getLast(), Cures.Action.REMOVES, path);
        return removal;
    }
}
