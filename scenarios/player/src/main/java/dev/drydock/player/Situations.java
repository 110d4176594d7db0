package dev.drydock.player;

import dev.drydock.player.queues.MessageName;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Reads situations from the JSON of links and pages: {@code scenario} (the text of a file), {@code name}, {@code
 * settings}, {@code variant}, {@code trial}, {@code at} in seconds, {@code message} and {@code shard}; or {@code script}, with its {@code chapter} and the {@code scenario} that
 * it continues, if any.
 */
final class Situations {
    private Situations() {}

    /**
     * Reads a situation.
     *
     * @param file returns the path of a scenario with a name
     * @param files finds the files of the scenario with a path
     * @throws InputException if a value is missing or has the wrong type
     */
    static Situation of(Map<?, ?> json, UnaryOperator<String> file, Function<String, ScenarioFiles> files) {
        String name = json.get("name") instanceof String given ? given : "";
        String path = file.apply(name);
        if (json.get("script") instanceof String script) {
            Optional<ScenarioText> continued = json.get("scenario") instanceof String scenario
                    ? Optional.of(new ScenarioText(path, scenario, files.apply(path)))
                    : Optional.empty();
            return new Situation.OfScript(name, script, continued, number(json, "chapter"));
        }
        if (!(json.get("scenario") instanceof String scenario)) {
            throw new InputException("a situation needs the text of a scenario or a script");
        }
        return new Situation.OfTrial(
                name.isEmpty() ? "scenario.yaml" : name,
                new ScenarioText(path, scenario, files.apply(path)),
                settings(json.get("settings")),
                number(json, "variant"),
                number(json, "trial"),
                json.get("at") instanceof Number seconds
                        ? OptionalLong.of(Math.round(seconds.doubleValue() * 1e9))
                        : OptionalLong.empty(),
                Optional.ofNullable(json.get("message")).map(message -> MessageName.parse(message.toString())),
                json.get("shard") == null ? OptionalInt.empty() : OptionalInt.of(number(json, "shard")));
    }

    private static List<String> settings(Object given) {
        return given instanceof List<?> all ? all.stream().map(Object::toString).toList() : List.of();
    }

    private static int number(Map<?, ?> json, String name) {
        return switch (json.get(name)) {
            case null -> 1;
            case Number number -> number.intValue();
            default -> throw new InputException("the " + name + " must be a number, not " + json.get(name));
        };
    }
}
