package dev.drydock.scenario.run;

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
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates what differs between scenarios into lines for the files of their services' proxies. */
public final class ProxyChanges {
    private static final String POLICY = "balancer.policy";
    private static final String OF_PROXIES =
            "(caller|servers.overprovisioning|balancer.(health|connections|maxconn|queueTimeout|hashPreserveAffinity)).*";

    private final ServiceSpec service;
    private final Proxy proxy;
    private final ProxyTable table;
    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> lines = new TreeSet<>();
    private final Set<String> lacking = new TreeSet<>();

    private ProxyChanges(ServiceSpec service, Scenario scenario, Protocols protocols) {
        this.service = service;
        this.proxy = Proxy.named(service.proxy().orElseThrow());
        this.table = proxy.table();
        Map<?, ?> printed = (Map<?, ?>) ScenarioKeys.form(protocols).print(scenario);
        Map<?, ?> own = (Map<?, ?>) ((Map<?, ?>) printed.get("services")).get(service.name());
        List.of("balancer", "caller", "servers").forEach(part -> flatten(part, own.get(part), values));
        values.keySet().removeIf(key -> !key.matches(OF_PROXIES));
        service.balancer().policies().forEach(policy -> values.put(POLICY, policy.toString()));
    }

    /** Returns for each scenario what sets it apart from the others. */
    public static List<List<ProxyLines>> among(List<Scenario> scenarios, Protocols protocols) {
        List<List<ProxyChanges>> all = scenarios.stream()
                .map(scenario -> scenario.services().stream()
                        .filter(service -> service.proxy().isPresent())
                        .map(service -> new ProxyChanges(service, scenario, protocols))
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

    static List<ProxyLines.OfVariant> of(List<Variant> variants, Comparing terms, Protocols protocols) {
        Map<Map<String, String>, List<Variant>> contests = new LinkedHashMap<>();
        for (Variant variant : variants) {
            Map<String, String> shared = new TreeMap<>(variant.settings());
            shared.keySet().removeAll(terms.keys());
            contests.computeIfAbsent(shared, any -> new ArrayList<>()).add(variant);
        }
        List<ProxyLines.OfVariant> found = new ArrayList<>();
        for (List<Variant> contest : contests.values()) {
            List<List<ProxyLines>> all =
                    among(contest.stream().map(Variant::scenario).toList(), protocols);
            for (int i = 0; i < all.size(); i++) {
                found.add(new ProxyLines.OfVariant(contest.get(i).settings(), all.get(i)));
            }
        }
        return found.stream().filter(each -> !each.services().isEmpty()).toList();
    }

    private static void flatten(String path, Object value, Map<String, String> into) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, part) -> flatten(path + "." + key, part, into));
        } else if (value != null) {
            into.put(path, value instanceof String text ? text : YamlPrinter.flow(value));
        }
    }

    private ProxyLines against(List<ProxyChanges> all) {
        Set<String> changed = new TreeSet<>();
        for (ProxyChanges other : all) {
            if (other.service.name().equals(service.name())) {
                values.keySet().stream()
                        .filter(key -> !values.get(key).equals(other.values.get(key)))
                        .forEach(changed::add);
                other.values.keySet().stream()
                        .filter(key -> !values.containsKey(key))
                        .forEach(changed::add);
            }
        }
        for (String key : changed) {
            if (!values.containsKey(key)) {
                table.directiveFor(key).ifPresent(this::remove);
            } else if (key.equals(POLICY)) {
                policy(service.balancer().policy());
            } else {
                set(key, values.get(key));
            }
        }
        return new ProxyLines(service.name(), proxy.title(), merged(), List.copyOf(lacking));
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
        // A proxy's line cannot ask to retry what found no server, but it covers the other outcomes.
        String routed = value.replace(", unrouted]", "]");
        Optional<String> line = table.directiveFor(key).flatMap(row -> row.line(routed));
        String always = table.implied(key).get(key);
        if (line.isPresent()) {
            add(line.get());
            if (!routed.equals(value)) {
                lacking.add(key + "=unrouted");
            }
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
        Method method = table.methodFor(name).orElse(null);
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

    /** Joins lines of YAML that begin with the same map, which a file may have only once. */
    private List<String> merged() {
        Map<Boolean, List<String>> isYaml =
                lines.stream().collect(Collectors.partitioningBy(line -> line.matches("\\w+: .*")));
        Stream<YamlValue> maps = isYaml.get(true).stream()
                .map(line ->
                        new ScenarioText("line.yaml", line).document(List.of()).root());
        return Stream.concat(isYaml.get(false).stream(), entries(maps)).toList();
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
            return "["
                    + joined(same.stream()
                            .map(list -> list.elements().getFirst())
                            .toList()) + "]";
        }
        return same.getFirst()
                .text()
                .orElseGet(() -> entries(same.stream()).collect(Collectors.joining(", ", "{ ", " }")));
    }
}
