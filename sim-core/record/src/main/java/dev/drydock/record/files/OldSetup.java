package dev.drydock.record.files;

import dev.drydock.record.Amount;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.NumericKey;
import dev.drydock.record.RunSetup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads what was run from the printed scenario and the notes of a run, for {@link OldRuns}. */
final class OldSetup {
    private static final Pattern ENTRY = Pattern.compile("( *)\"?([\\w.-]+)\"?: ?(.*)");

    private final List<Map<String, String>> settings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** The text after each key that has a line of its own, by its path. */
    private final Map<String, String> values = new TreeMap<>();

    /** The keys directly below each path. */
    private final Map<String, List<String>> keys = new TreeMap<>();

    OldSetup(JsonNode run) {
        run.path("notes").forEach(note -> notes.add(note.asString()));
        for (JsonNode variant : run.path("variants")) {
            settings.add(new TreeMap<>());
            variant.path("settings")
                    .forEachEntry((key, value) -> settings.getLast().put(key, value.asString()));
        }
        List<String> path = new ArrayList<>();
        for (String line : run.path("scenario").asString("").split("\n", -1)) {
            Matcher entry = ENTRY.matcher(line);
            if (entry.matches() && entry.group(1).length() / 2 <= path.size()) {
                path.subList(entry.group(1).length() / 2, path.size()).clear();
                keys.computeIfAbsent(String.join(".", path), any -> new ArrayList<>())
                        .add(entry.group(2));
                path.add(entry.group(2));
                values.putIfAbsent(String.join(".", path), entry.group(3));
            }
        }
    }

    RunSetup read(LiveFiles live) {
        Map<String, List<String>> services = new LinkedHashMap<>();
        Map<String, List<String>> queues = new LinkedHashMap<>();
        below("services").forEach(name -> services.put(name, chosen("services." + name + ".balancer.policy")));
        below("queues")
                .forEach(name -> queues.put(
                        name, List.of(values.containsKey("queues." + name + ".kafka") ? "Kafka" : "RabbitMQ")));
        return new RunSetup(
                values.containsKey("nodes.group") ? group() : null,
                services,
                queues,
                NumericKey.read(settings),
                circumstances(live));
    }

    private RunSetup.Group group() {
        String places = values.getOrDefault("nodes.group.place", "").replaceAll("[\\[\\]\"]", "");
        return new RunSetup.Group(
                chosen("nodes.group.protocol"),
                numbers("nodes.group.count").stream().map(Double::intValue).toList(),
                chosen("workload.kind"),
                places.isEmpty() ? List.of() : List.of(places.split(", ", -1)),
                numbers("network.loss"),
                numbers("network.duplicate"),
                numbers("network.reorder"),
                List.of(),
                List.of());
    }

    private Map<Circumstance, String> circumstances(LiveFiles live) {
        List<String> all =
                Stream.concat(notes.stream(), notesOfComparison(live).stream()).toList();
        Map<Circumstance, String> found = new TreeMap<>();
        for (Circumstance each : Circumstance.values()) {
            Pattern note = Pattern.compile(
                    switch (each) {
                        case BUSY -> "(?s)(The machine was too busy.*)";
                        case SYSTEM -> "This run measured ([^,]*)(?:,|\\.$)";
                        case REGISTRY -> "The registry of this run was (.*)\\.";
                        case UNREPEATABLE -> "A seed does not repeat these trials()";
                        case NODE_ZERO -> "Your program knows (n\\d+) as n0";
                        case CURRENT_POLICY -> "The current policy of \\S+ is (.*)\\.";
                    });
            all.stream()
                    .map(note::matcher)
                    .filter(Matcher::lookingAt)
                    .findFirst()
                    .ifPresent(match -> found.put(each, match.group(1)));
        }
        return found;
    }

    /** Version 0.3.0 says only there that the machine was too busy. */
    private static List<String> notesOfComparison(LiveFiles live) {
        try {
            return live.comparison().map(LiveComparison::notes).orElse(List.of());
        } catch (RecordFileException damaged) {
            return List.of();
        }
    }

    private Stream<String> below(String path) {
        return keys.getOrDefault(path, List.of()).stream();
    }

    private List<Double> numbers(String path) {
        return chosen(path).stream()
                .flatMap(text -> Amount.parse(text).stream())
                .map(Amount::value)
                .toList();
    }

    /** Returns the values of a key in all variants; of a choice with options only its name. Empty if a sweep replaces its block. */
    private List<String> chosen(String path) {
        if (settings.stream().flatMap(each -> each.keySet().stream()).anyMatch(swept -> path.startsWith(swept + "."))) {
            return List.of();
        }
        String written = values.getOrDefault(path, "");
        String usual = written.isEmpty() ? below(path).findFirst().orElse("") : written;
        return settings.stream()
                .map(each -> each.getOrDefault(path, usual).replaceFirst("^\\{ ?([\\w-]+):.*", "$1"))
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }
}
