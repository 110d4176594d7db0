package dev.drydock.imports.draft;

import dev.drydock.balance.proxy.Proxy;
import dev.drydock.imports.draft.Settings.Value;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlPrinter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes a draft, whose services must have valid names, as a scenario. */
public final class DraftText {
    public static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static final int MOST_IGNORED = 30;
    private static final List<String> ORDER =
            List.of("proxy", "traffic", "work", "measured", "servers", "balancer", "caller", "calls", "callOrder");
    private static final List<String> PRUNED = List.of("servers", "balancer", "caller", "callOrder", "holdsCore");
    private static final List<String> OF_EACH_SERVER =
            List.of("cores", "speed", "weight", "zone", "warmup", "drift", "noise", "pauses");
    private static final Map<String, String> USUAL_SERVER = Map.of("weight", "1", "priority", "0", "backup", "false");

    private final Map<String, Optional<Object>> meanings = new HashMap<>();
    private final Map<String, Boolean> needless = new HashMap<>();
    private String proxy = "";

    private DraftText() {}

    /** Returns the scenario with every key of the draft. */
    public static String of(Draft draft) {
        return new DraftText().text(draft, false);
    }

    /** Returns the same scenario without the keys that have Drydock's defaults; this takes longer. */
    public static String shortest(Draft draft) {
        return new DraftText().text(draft, true);
    }

    /** Loads the scenario, or throws {@link Mistakes} if it is not valid. */
    public static Scenario load(Draft draft) {
        return LOADER.load(new ScenarioText("import", of(draft)), List.of()).scenario();
    }

    private String text(Draft draft, boolean pruned) {
        Outline top = new Outline();
        top.at("scenario").set("Imported", "");
        fill(top, draft.settings().all());
        StringBuilder text = new StringBuilder(top.block("")).append("services:\n");
        for (DraftService service : draft.services()) {
            Outline keys = pruned ? pruned(service) : outline(service);
            text.append("  ")
                    .append(YamlPrinter.flow(service.name()))
                    .append(":\n")
                    .append(keys.block("    "));
        }
        return text.toString();
    }

    /** Reuses what was needless in earlier services, because asking the loader is slow. Starts over if that changes this one. */
    private Outline pruned(DraftService service) {
        Outline keys = outline(service);
        Outline part = keys.only(PRUNED);
        Optional<Object> whole = meaning(part);
        if (whole.isPresent()) {
            part.prune(
                    "",
                    setting -> needless.computeIfAbsent(
                            setting, any -> meaning(part).equals(whole)));
        }
        if (meaning(part).equals(whole)) {
            return keys;
        }
        needless.clear();
        return pruned(service);
    }

    /** Asks the loader, because some defaults depend on other keys. Empty if the keys are not valid. */
    private Optional<Object> meaning(Outline service) {
        String text = "scenario: x\nservices:\n api:\n  traffic: { load: 1% }\n" + service.block("  ");
        return meanings.computeIfAbsent(text, any -> {
            try {
                return Optional.of(LOADER.tree(new ScenarioText("import", text), List.of()));
            } catch (Mistakes e) {
                return Optional.empty();
            }
        });
    }

    private Outline outline(DraftService service) {
        Map<String, Value> values = new LinkedHashMap<>(service.settings().all());
        proxy = Stream.of(Proxy.values())
                .map(Proxy::title)
                .filter(title -> values.containsKey("proxy")
                        && title.equalsIgnoreCase(values.get("proxy").yaml()))
                .findFirst()
                .orElse("the proxy");
        Outline keys = new Outline();
        if (!service.servers().isEmpty()) {
            servers(service.servers(), values, keys.at("servers"));
        }
        if (service.settings().has("balancer.policy")) {
            keys.at("balancer.policy");
        }
        for (DraftService.Call call : service.calls()) {
            Outline entry = keys.at("calls").add();
            entry.at("service").set(Settings.quoted(call.service()), "");
            fill(entry, call.settings().all());
        }
        fill(keys, values);
        ignored(service.ignored(), keys);
        List<String> order = new ArrayList<>(ORDER);
        values.keySet().forEach(path -> order.add(KeyPath.steps(path).getFirst()));
        order.add("ignored");
        return keys.only(order);
    }

    /** Names each directive once, with its first places; those that are left out come before approximations. */
    private static void ignored(List<Ignored> all, Outline keys) {
        Map<List<String>, List<Place>> places = new LinkedHashMap<>();
        all.stream()
                .sorted(Comparator.comparing(each -> !each.instead().isEmpty()))
                .distinct()
                .forEach(each -> places.computeIfAbsent(
                                List.of(each.directive(), each.instead()), any -> new ArrayList<>())
                        .add(each.place()));
        places.keySet().stream().limit(MOST_IGNORED).forEach(what -> {
            String where = Words.few(
                    places.get(what).stream().map(Place::withoutFolder).toList());
            keys.at("ignored")
                    .add()
                    .set(Settings.quoted(what.getFirst() + " (" + where + ")"), oneLine(what.getLast()));
        });
        if (places.size() > MOST_IGNORED) {
            keys.at("ignored")
                    .add()
                    .set((places.size() - MOST_IGNORED) + " others", "drydock import --json lists them all");
        }
    }

    /** Groups equal neighbours, so that s1 stays the first server. Takes what each group must repeat out of the values. */
    private void servers(List<Settings> servers, Map<String, Value> values, Outline target) {
        Map<String, Value> shared = new LinkedHashMap<>();
        for (String path : List.copyOf(values.keySet())) {
            if (path.startsWith("servers.")
                    && OF_EACH_SERVER.contains(KeyPath.steps(path).get(1))) {
                shared.put(path.substring("servers.".length()), values.remove(path));
            }
        }
        List<Map<String, Value>> each = new ArrayList<>();
        for (Settings server : servers) {
            Map<String, Value> own = new LinkedHashMap<>();
            server.all()
                    .forEach((key, value) -> own.put(
                            key,
                            value.source().kind() == Source.Kind.GUESS
                                    ? value
                                    : new Value(value.yaml(), Source.OPTION)));
            own.entrySet().removeIf(entry -> entry.getValue().yaml().equals(USUAL_SERVER.get(entry.getKey())));
            own.putAll(shared);
            each.add(own);
        }
        for (int from = 0, to = 1; to <= each.size(); to++) {
            Map<String, Value> own = each.get(from);
            if (to == each.size() || !each.get(to).equals(own)) {
                boolean alone = to - from == each.size() && !own.containsKey("backup") && !own.containsKey("priority");
                Outline group = alone ? target : target.at("groups").add();
                group.at("count").set(String.valueOf(to - from), "");
                fill(group, own);
                from = to;
            }
        }
    }

    private void fill(Outline map, Map<String, Value> values) {
        values.forEach((path, value) -> map.at(path)
                .set(
                        value.yaml(),
                        switch (value.source().kind()) {
                            case GUESS -> Outline.GUESS + oneLine(value.source().detail());
                            case PROXY_DEFAULT -> path.equals("proxy") ? "" : proxy + "'s default";
                            case STAND_IN -> value.source().detail();
                            case MEASURED, FILE, OPTION -> "";
                        }));
    }

    private static String oneLine(String comment) {
        return comment.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
