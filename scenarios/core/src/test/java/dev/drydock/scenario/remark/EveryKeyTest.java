package dev.drydock.scenario.remark;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No key of a scenario file is ignored in silence: in every kind of scenario, another value changes a result, or there is a
 * warning or an error. The settings, cases and exceptions are in {@code src/test/resources/effects}.
 * {@code -Ddrydock.keys=nodes.raft} tries only the keys whose start matches this regular expression.
 */
class EveryKeyTest {
    private static final Path FOLDER = KeyCase.FOLDER;
    private static final Pattern ONLY = Pattern.compile(System.getProperty("drydock.keys", ""));
    private static final String NO_EFFECT = "has no effect";
    private static final List<KeyCase> CASES = KeyCase.all();

    /** Consecutive cases mostly start from the same scenarios. */
    private final Map<Object, Outcome> outcomes = new HashMap<>();

    private enum Effect {
        CHANGE,
        WARNING,
        REFUSAL,
        NONE,
        FALSE_WARNING
    }

    @Test
    void everyKeyOfTheSchemaHasACase() {
        SchemaKeys schema = new SchemaKeys();
        Set<String> missing = schema.all();
        assertThat(missing).contains("nodes.raft.heartbeat", "<time>.normal.mean", "<caller>.retries.most");
        CASES.forEach(each -> each.alone().forEach(tree -> missing.removeAll(schema.usedBy(tree))));

        assertThat(missing).as("keys without a case in " + FOLDER).isEmpty();
    }

    @Test
    @Tag("simulation")
    void everyKeyChangesAResultOrIsWarnedOfOrRefused() {
        Map<String, Object> settings = KeyCase.settings();
        Set<String> excepted = exceptions(settings.keySet());
        Set<String> needless = new TreeSet<>(excepted);
        List<String> wrong = new ArrayList<>();
        for (KeyCase each : CASES) {
            if (!ONLY.matcher(each.key()).lookingAt()) {
                continue;
            }
            Map<String, Effect> effects = effects(each, settings);
            effects.forEach((setting, effect) -> {
                String name = each.key() + " in " + setting;
                if (effect == Effect.NONE && excepted.contains(name)) {
                    needless.remove(name);
                    effects.put(setting, Effect.WARNING);
                }
            });
            report(each, effects, Effect.NONE, "is ignored in silence in", wrong);
            report(each, effects, Effect.FALSE_WARNING, "changes measures despite a warning in", wrong);
            String refused = each.key() + " in none";
            boolean accepted = !effects.values().stream().allMatch(Effect.REFUSAL::equals);
            if (!accepted && excepted.contains(refused)) {
                needless.remove(refused);
            } else if (!accepted) {
                wrong.add(each + " is refused everywhere: " + errors(each, settings));
            }
        }
        needless.stream()
                .filter(name -> ONLY.matcher(name).lookingAt())
                .forEach(name -> wrong.add("the exception for " + name + " is no longer needed"));

        assertThat(String.join("\n", wrong)).isEmpty();
    }

    private static void report(
            KeyCase of, Map<String, Effect> effects, Effect effect, String what, List<String> wrong) {
        List<String> settings = effects.keySet().stream()
                .filter(name -> effects.get(name) == effect)
                .toList();
        if (!settings.isEmpty()) {
            wrong.add(of + " " + what + " " + String.join(", ", settings));
        }
    }

    /** Tries a case in each setting; where it changes a result, also without each thing that it needs. */
    private Map<String, Effect> effects(KeyCase of, Map<String, Object> settings) {
        Map<String, Effect> effects = new LinkedHashMap<>();
        settings.forEach((name, setting) -> {
            if (of.fits(setting)) {
                Object scenario = of.in(setting);
                effects.put(name, effect(of, scenario));
                for (String need : effects.get(name) == Effect.CHANGE ? of.needs() : List.<String>of()) {
                    effects.put(name + " without " + need, effect(of, without(scenario, setting, Trees.path(need))));
                }
            }
        });
        return effects;
    }

    private static Object without(Object scenario, Object setting, List<String> path) {
        return Trees.with(scenario, path, Trees.at(setting, path));
    }

    private Effect effect(KeyCase of, Object scenario) {
        Outcome before = outcome(scenario);
        Outcome after = outcome(Trees.with(scenario, of.path(), of.after()));
        if (!after.error().isEmpty() || !before.error().isEmpty()) {
            return Effect.REFUSAL;
        }
        if (after.warnsOf(of.path(), NO_EFFECT) && (of.before() == null || before.warnsOf(of.path(), NO_EFFECT))) {
            return after.hasMeasuresOf(before) ? Effect.WARNING : Effect.FALSE_WARNING;
        }
        if (!after.hasResultsOf(before)) {
            return Effect.CHANGE;
        }
        return after.warnsOf(of.path(), "") ? Effect.WARNING : Effect.NONE;
    }

    private String errors(KeyCase of, Map<String, Object> settings) {
        return settings.values().stream()
                .filter(of::fits)
                .map(of::in)
                .flatMap(tree -> Stream.of(tree, Trees.with(tree, of.path(), of.after())))
                .map(tree -> outcome(tree).error())
                .filter(error -> !error.isEmpty())
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    private Outcome outcome(Object scenario) {
        return outcomes.computeIfAbsent(scenario, tree -> Outcome.of(tree, FOLDER));
    }

    /** Returns {@code KEY in SETTING} for every exception; one without {@code in} is for all settings. */
    private static Set<String> exceptions(Set<String> settings) {
        Set<String> names = new TreeSet<>();
        for (Object entry :
                Trees.children(Trees.read(FOLDER.resolve("exceptions.yaml"))).values()) {
            Map<String, Object> parts = Trees.children(entry);
            assertThat(parts).containsKeys("reason", "keys");
            for (String setting : Trees.texts(parts.getOrDefault("in", List.copyOf(settings)))) {
                Trees.texts(parts.get("keys")).forEach(key -> names.add(key + " in " + setting));
            }
        }
        return names;
    }
}
