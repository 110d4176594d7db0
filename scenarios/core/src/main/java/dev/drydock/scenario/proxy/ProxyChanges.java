package dev.drydock.scenario.proxy;

import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.balance.proxy.ProxyTable;
import dev.drydock.record.Comparing;
import dev.drydock.record.ProxyLines;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TreeLeaves;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates what differs between scenarios into lines for the files of their services' proxies. */
public final class ProxyChanges {
    private static final String POLICY = ProxyRules.POLICY;
    private static final String ON = ProxyRules.RETRIES + "on";
    private static final String SERVER = "server ... ";

    private final ServiceSpec service;
    private final Proxy proxy;
    private final List<String> listed;
    private final ProxyTable table;
    private final Optional<ProxyRules> rules;
    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> lines = new TreeSet<>();
    private final Set<String> lacking = new TreeSet<>();

    private ProxyChanges(ServiceSpec service, Scenario scenario, List<String> listed, Protocols protocols) {
        this.service = service;
        this.proxy = Proxy.named(service.proxy().orElseThrow());
        this.listed = listed;
        this.table = proxy.table();
        Map<?, ?> printed = (Map<?, ?>) ScenarioKeys.form(protocols).print(scenario);
        Map<?, ?> own = (Map<?, ?>) ((Map<?, ?>) printed.get("services")).get(service.name());
        List.of("balancer", "caller", "servers").forEach(part -> flatten(part, own.get(part), values));
        values.keySet().removeIf(key -> !ProxyLines.isOfProxy(key) || key.startsWith(POLICY));
        // Defaults that come with a new block need no line.
        values.remove("caller.tell", "true");
        if ("0s".equals(values.get(ProxyRules.RETRIES + "backoff.base"))) {
            values.keySet().removeIf(key -> key.startsWith(ProxyRules.RETRIES + "backoff"));
        }
        service.balancer().policies().forEach(policy -> values.put(POLICY, policy.toString()));
        int servers = service.servers().containers().isPresent()
                ? Integer.MAX_VALUE
                : service.servers().servers().size();
        this.rules = switch (proxy) {
            case NGINX -> Optional.of(new NginxRules(values, servers, listed));
            case HAPROXY -> Optional.of(new HaproxyRules(values, servers, listed));
            case ENVOY ->
                "tcp-proxy".equals(values.get("balancer.connections.mode"))
                        ? Optional.empty()
                        : Optional.of(new EnvoyRules(values));
            case ISTIO -> Optional.empty();
        };
    }

    /**
     * A change as the proxies would make it.
     *
     * @param set gives the scenario that {@code import} makes of the files with these lines
     * @param lines of a service, either for its whole change or for none of it
     * @param possible false if a proxy cannot do it
     */
    public record Applied(List<String> set, List<ProxyLines> lines, boolean possible) {}

    /** Adds to some settings what else their lines would change, so that a rerun tries those lines. */
    public static Applied applied(
            Scenario original,
            Supplier<YamlValue> file,
            List<String> wanted,
            Function<List<String>, Scenario> load,
            Protocols protocols) {
        List<String> set = new ArrayList<>(wanted);
        List<ProxyLines> found = new ArrayList<>();
        boolean possible = true;
        for (ServiceSpec service : original.services()) {
            String path = "services." + service.name() + ".";
            if (service.proxy().isEmpty()
                    || wanted.stream()
                            .noneMatch(each ->
                                    ProxyLines.isOfProxy(service.name(), each) || each.startsWith(path + "servers"))) {
                continue;
            }
            List<String> listed = listed(Optional.of(file.get()), service);
            Function<Scenario, ProxyChanges> read = scenario -> new ProxyChanges(
                    scenario.services().get(original.services().indexOf(service)), scenario, listed, protocols);
            ProxyChanges before = read.apply(original);
            ProxyChanges after = read.apply(load.apply(set));
            Map<String, String> more = after.completed(before.values);
            more.forEach((key, value) -> {
                set.removeIf(each -> each.startsWith(path + key + "=") || each.startsWith(path + key + "."));
                set.add(path + key + "=" + value);
            });
            after = more.isEmpty() ? after : read.apply(load.apply(set));
            ProxyLines change = after.against(List.of(before));
            possible &= (more.isEmpty() || !after.values.equals(before.values))
                    && change.lacking().stream().allMatch(before::mayChangeWithoutLine);
            if (!change.lacking().isEmpty()) {
                found.add(new ProxyLines(change.service(), change.proxy(), List.of(), change.lacking()));
            } else if (!change.lines().isEmpty()) {
                found.add(change);
            }
        }
        return new Applied(set, found, possible);
    }

    private static List<String> listed(Optional<YamlValue> file, ServiceSpec service) {
        return file
                .flatMap(root -> root.under("services"))
                .flatMap(all -> all.under(service.name()))
                .flatMap(own -> own.under("ignored"))
                .stream()
                .flatMap(list -> list.elements().stream())
                .map(entry -> entry.text().orElse("").split(" \\(|\n", 2)[0])
                .toList();
    }

    /** Returns true if the rules know all that the proxy can do about retries and health. */
    private boolean hasAllRules() {
        return proxy == Proxy.NGINX || proxy == Proxy.HAPROXY;
    }

    /** Whatever a scenario has beyond the rules can be set somewhere. */
    private boolean mayChangeWithoutLine(String key) {
        return !hasAllRules()
                || (ProxyRules.any(values.keySet(), key)
                        && !key.startsWith(ProxyRules.RETRIES)
                        && !key.startsWith(ProxyRules.HEALTH));
    }

    /** Returns the further settings that come with the lines for a change. */
    private Map<String, String> completed(Map<String, String> before) {
        Map<String, String> wanted = new TreeMap<>(values);
        rules.ifPresent(own -> own.complete(differing(before), before));
        Set<String> changed = differing(before);
        for (String key : List.copyOf(values.keySet())) {
            table.implied(key).forEach((other, value) -> {
                if (hasAllRules()
                        && (changed.contains(other) || (changed.contains(key) && !before.containsKey(other)))) {
                    values.put(other, value);
                }
            });
        }
        Map<String, String> more = new TreeMap<>();
        for (String key : differing(wanted)) {
            // Only setting the whole block can remove a part of it.
            String whole = key.replaceFirst("^(balancer.health|caller.retries)\\..*", "$1");
            boolean alone = values.containsKey(key) && !key.startsWith(ProxyRules.HEALTH);
            more.put(alone ? key : whole, alone ? values.get(key) : block(whole + "."));
        }
        return more;
    }

    private String block(String path) {
        return values.keySet().stream()
                .filter(key -> key.startsWith(path))
                .map(key -> key.substring(path.length()).split("\\.", 2)[0])
                .distinct()
                .map(name -> name + ": " + values.getOrDefault(path + name, block(path + name + ".")))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private Set<String> differing(Map<String, String> other) {
        Set<String> keys = new TreeSet<>(values.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> Objects.equals(values.get(key), other.get(key)));
        return keys;
    }

    /** Returns for each scenario what sets it apart from the others. */
    public static List<List<ProxyLines>> among(
            List<Scenario> scenarios, Optional<YamlValue> file, Protocols protocols) {
        List<List<ProxyChanges>> all = scenarios.stream()
                .map(scenario -> scenario.services().stream()
                        .filter(service -> service.proxy().isPresent())
                        .map(service -> new ProxyChanges(service, scenario, listed(file, service), protocols))
                        .toList())
                .toList();
        List<ProxyChanges> others = all.stream().flatMap(List::stream).toList();
        return all.stream()
                .map(services -> services.stream()
                        .map(each -> each.against(others))
                        .filter(each ->
                                !each.lines().isEmpty() || !each.lacking().isEmpty())
                        .toList())
                .toList();
    }

    /** Returns for each variant the lines that set it apart from those that it is compared with. */
    public static List<ProxyLines.OfVariant> of(
            List<Variant> variants, Comparing terms, Optional<YamlValue> file, Protocols protocols) {
        Map<Map<String, String>, List<Variant>> contests = new LinkedHashMap<>();
        for (Variant variant : variants) {
            Map<String, String> shared = new TreeMap<>(variant.settings());
            shared.keySet().removeAll(terms.keys());
            contests.computeIfAbsent(shared, any -> new ArrayList<>()).add(variant);
        }
        List<ProxyLines.OfVariant> found = new ArrayList<>();
        for (List<Variant> contest : contests.values()) {
            List<List<ProxyLines>> all =
                    among(contest.stream().map(Variant::scenario).toList(), file, protocols);
            for (int i = 0; i < all.size(); i++) {
                found.add(new ProxyLines.OfVariant(contest.get(i).settings(), all.get(i)));
            }
        }
        return found.stream().filter(each -> !each.services().isEmpty()).toList();
    }

    private static void flatten(String path, Object value, Map<String, String> into) {
        TreeLeaves.of(path, value, TreeLeaves.WHOLE_LISTS).forEach((key, leaf) -> {
            if (leaf != null && !(leaf instanceof Map)) {
                into.put(key, leaf instanceof String text ? text : YamlPrinter.flow(leaf));
            }
        });
    }

    private ProxyLines against(List<ProxyChanges> all) {
        Set<String> changed = new TreeSet<>();
        boolean hashed = true;
        for (ProxyChanges other : all) {
            if (other.service.name().equals(service.name())) {
                changed.addAll(differing(other.values));
                hashed &= other.values.getOrDefault(POLICY, "").matches(".*(maglev|ring-hash).*");
            }
        }
        if (rules.isPresent()
                && changed.contains(ON)
                && values.getOrDefault(ON, "").contains("unrouted")) {
            lacking.add(ON + "=unrouted");
        }
        boolean resends = (changed.contains(ON) || changed.contains(ProxyRules.RETRIES + "most"))
                && rules.stream().flatMap(own -> own.retried().stream()).anyMatch(on -> !on.equals("rejected"));
        rules.ifPresent(own -> lines.addAll(own.take(changed)));
        for (String key : changed) {
            if (key.endsWith(".")) {
                lacking.add(parent(key));
            } else if (!values.containsKey(key)) {
                table.directiveFor(key).ifPresent(this::remove);
            } else if (key.equals(POLICY)) {
                policy(service.balancer().policy());
            } else {
                set(key, values.get(key));
            }
        }
        if (!lacking.isEmpty() && lines.size() == 1) {
            // Alone, it would make the proxy seem to have a part of the change.
            lines.remove("option redispatch");
        }
        if (hashed) {
            // The file already says what to hash.
            lines.remove("balance hdr(KEY)");
        }
        if (resends && !lines.isEmpty()) {
            lines.add("# assumes idempotent requests: a POST that is retried may take effect twice");
        }
        return new ProxyLines(service.name(), proxy.title(), withWarning(merged()), List.copyOf(lacking));
    }

    /** Names each directive that the import has listed, unless the lines replace it or allow for it. */
    private List<String> withWarning(List<String> written) {
        String others = listed.stream()
                .distinct()
                .filter(name -> rules.filter(own -> own.covers(name)).isEmpty()
                        && written.stream()
                                .noneMatch(line -> (line.replace("# remove ", "") + " ").startsWith(name + " ")))
                .collect(Collectors.joining(", "));
        return written.isEmpty() || others.isEmpty() || !hasAllRules()
                ? written
                : Stream.concat(
                                written.stream(),
                                Stream.of("# ignored or approximated, and may defeat these lines: " + others))
                        .toList();
    }

    /** Leaving out a directive that has a default would not switch it off. */
    private void remove(Directive row) {
        if (row.byDefault().isPresent()) {
            lacking.add(row.key());
        } else if (row.line(row.example()).isPresent()) {
            lines.add("# remove " + row.name());
        }
    }

    private void set(String key, String value) {
        Optional<String> line = table.directiveFor(key).flatMap(row -> row.line(value));
        String always = table.implied(key).get(key);
        if (line.isPresent()) {
            add(line.get());
        } else if (always != null ? !always.equals(value) : !value.matches("0[s%]?|false") || isKnown(key)) {
            // Names the whole feature if the proxy has no part of it.
            String feature = key;
            while (feature.indexOf('.') < feature.lastIndexOf('.')
                    && !key.startsWith(POLICY)
                    && !isKnown(parent(feature))) {
                feature = parent(feature);
            }
            lacking.add(feature);
        }
    }

    private static String parent(String key) {
        return key.substring(0, key.lastIndexOf('.'));
    }

    private boolean isKnown(String path) {
        return table.directives().stream().anyMatch(row -> row.key().startsWith(path));
    }

    private void add(String line) {
        // An argument, as in "balance random(3)", makes the line without it needless.
        lines.remove(line.replaceFirst("\\(.*", ""));
        lines.addAll(List.of(line.split(" \\+ ", -1)));
    }

    private void policy(PolicySpec<?> policy) {
        String name = policy.provider().name();
        boolean equal = service.servers().servers().stream()
                                .map(ServerSpec::weight)
                                .distinct()
                                .count()
                        <= 1
                && !values.containsKey("balancer.health.slowStart.window");
        Method method = table.methodFor(name)
                .filter(row -> rules.map(own -> own.allows(row, service)).orElse(true))
                .orElse(null);
        if (method == null || method.match() == Method.Match.NEAR || (method.match() != Method.Match.SAME && !equal)) {
            lacking.add(name);
            return;
        }
        add(method.line().isEmpty() ? "# name no method: " + method.name() + " is the default" : method.line());
        Map<String, String> usual = options(name, policy.provider().defaults());
        options(name, policy.options()).forEach((key, value) -> {
            if (!value.equals(usual.get(key))
                    || table.directiveFor(key)
                            .filter(row ->
                                    row.byDefault().isEmpty() && row.line(value).isPresent())
                            .isPresent()) {
                set(key, value);
            }
        });
    }

    private static Map<String, String> options(String policy, Record options) {
        Map<String, String> all = new TreeMap<>();
        flatten(POLICY + "." + policy, ScenarioKeys.printed(options), all);
        return all;
    }

    /** Joins the options of servers, and lines of YAML that begin with the same map, which a file may have only once. */
    private List<String> merged() {
        String options = lines.stream()
                .filter(line -> line.startsWith(SERVER))
                .map(line -> line.substring(SERVER.length()))
                .reduce((first, next) -> first.replace(";", "") + " " + next.replaceFirst("^check ", ""))
                .orElse("");
        if (lines.removeIf(line -> line.startsWith(SERVER))) {
            lines.add(SERVER + options);
        }
        Map<Boolean, List<String>> isYaml =
                lines.stream().collect(Collectors.partitioningBy(line -> line.matches("\\w+: .*")));
        Stream<YamlValue> maps = isYaml.get(true).stream()
                .map(line ->
                        new ScenarioText("line.yaml", line).document(List.of()).root());
        return Stream.concat(isYaml.get(false).stream(), entries(maps))
                .map(line -> rules.map(own -> own.spelled(line)).orElse(line))
                .toList();
    }

    private static Stream<String> entries(Stream<YamlValue> maps) {
        Map<String, List<YamlValue>> byKey = new LinkedHashMap<>();
        maps.forEach(map -> map.entries()
                .forEach((key, value) ->
                        byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(value)));
        return byKey.entrySet().stream().map(entry -> entry.getKey() + ": " + joined(entry.getValue()));
    }

    private static String joined(List<YamlValue> same) {
        if (same.getFirst().isList()) {
            return same.getFirst().elements().isEmpty()
                    ? "[]"
                    : "["
                            + joined(same.stream()
                                    .map(list -> list.elements().getFirst())
                                    .toList()) + "]";
        }
        return same.getFirst()
                .text()
                .orElseGet(() -> entries(same.stream()).collect(Collectors.joining(", ", "{ ", " }")));
    }
}
