package dev.drydock.scenario.run;

import dev.drydock.protocol.text.ListText;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.Visible;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the values that a scenario marks with {@code # guess:}, and what its services list under {@code ignored}. */
public final class Assumptions {
    private static final String MARK = " # guess:";
    private static final String IGNORED = "ignored";
    private static final int MOST_NAMED = 4;

    private Assumptions() {}

    /** Returns the file as it was written; empty if it has no guess and ignores nothing. */
    static Optional<YamlValue> file(ScenarioRun run) {
        String text = run.source().text();
        List<Setting> listed = run.settings().stream()
                .filter(each -> each.path().endsWith("." + IGNORED))
                .toList();
        if (!text.contains(MARK) && !text.contains(IGNORED) && listed.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(run.source().unmodelled(listed).root());
        } catch (Mistakes e) {
            // The source of a generated scenario need not be a scenario itself.
            return Optional.empty();
        }
    }

    /** Returns at most two sentences. A value that a setting, a sweep or a search replaces is no guess. */
    public static List<String> of(ScenarioRun run) {
        return file(run).map(root -> of(run, root)).orElse(List.of());
    }

    private static List<String> of(ScenarioRun run, YamlValue root) {
        String text = run.source().text();
        List<String> guesses = new ArrayList<>();
        collect(root, false, text.lines().toList(), guesses);
        Stream.concat(
                        run.settings().stream().map(Setting::path),
                        run.loaded().variants().stream().flatMap(variant -> variant.settings().keySet().stream()))
                .distinct()
                .forEach(key ->
                        guesses.removeIf(path -> (path + ".").startsWith(key + ".") || path.startsWith(key + "[")));
        if (!guesses.isEmpty() && !text.equals(run.text().text())) {
            removeChanged(run, guesses);
        }
        Stream<String> ignored = root.under("services").stream()
                .flatMap(services -> services.entries().values().stream())
                .flatMap(service -> service.under(IGNORED).stream())
                .flatMap(list -> list.isList() ? list.elements().stream() : Stream.of(list))
                .flatMap(entry -> entry.text().stream())
                .map(entry -> entry.replaceFirst(" \\([^()]*\\)$", ""));
        return Stream.concat(
                        sentence("Guessed", "; ", byService(guesses)),
                        sentence("Ignored or approximated", ", ", ignored))
                .toList();
    }

    /** Collects the paths of the values on a marked line, or below a key on one. */
    private static void collect(YamlValue value, boolean marked, List<String> lines, List<String> paths) {
        if (value.isScalar() && (marked || isMarked(lines, value.place().line()))) {
            paths.add(value.path());
        }
        value.elements().forEach(each -> collect(each, marked, lines, paths));
        value.entries()
                .forEach((key, each) -> collect(
                        each, marked || isMarked(lines, value.placeOf(key).line()), lines, paths));
    }

    private static boolean isMarked(List<String> lines, int line) {
        return line > 0 && line <= lines.size() && lines.get(line - 1).contains(MARK);
    }

    /** The text of a stored run has the settings of that run in it, and no comments. */
    private static void removeChanged(ScenarioRun run, List<String> guesses) {
        try {
            ScenarioLoader loader = new ScenarioLoader(run.protocols());
            Object written = loader.tree(run.source(), List.of());
            Object stored = loader.tree(run.text(), List.of());
            guesses.removeIf(path -> !Objects.equals(at(written, path), at(stored, path)));
        } catch (Mistakes e) {
            // The source was only valid with its settings, so all its marks count.
        }
    }

    private static Object at(Object tree, String path) {
        Object value = tree;
        for (String step : KeyPath.steps(path)) {
            value = value instanceof Map<?, ?> map ? map.get(step) : value;
        }
        return value;
    }

    /** Returns phrases such as {@code load and work of api and db}. */
    private static Stream<String> byService(List<String> paths) {
        Map<String, Set<String>> services = new LinkedHashMap<>();
        for (String path : paths) {
            services.computeIfAbsent(name(path), any -> new LinkedHashSet<>())
                    .addAll(path.startsWith("services.") ? KeyPath.steps(path).subList(1, 2) : List.of());
        }
        Map<Set<String>, List<String>> names = new LinkedHashMap<>();
        services.forEach((name, own) ->
                names.computeIfAbsent(own, any -> new ArrayList<>()).add(name));
        return names.entrySet().stream()
                .map(each -> ListText.of(each.getValue(), "and")
                        + (each.getKey().isEmpty() ? "" : " of " + Words.few(List.copyOf(each.getKey()))));
    }

    /** Shortens {@code services.api.work.exponential} to {@code work}. */
    private static String name(String path) {
        String key = String.join(".", KeyPath.keys(KeyPath.steps(path)))
                .replaceFirst("^services\\.[^.]+\\.", "")
                .replaceFirst("^(traffic\\.[^.]+|work|balancer\\.policy)\\..*", "$1")
                .replaceFirst("^servers\\.(groups\\.)?", "");
        return switch (key) {
            case "traffic.arrivals", "traffic.load" -> "load";
            case "count", "speed" -> "server " + key;
            case "balancer.count" -> "balancer count";
            case "balancer.policy" -> "policy";
            case "balancer.connections.maxRequests" -> "requests per connection";
            default -> key;
        };
    }

    private static Stream<String> sentence(String heading, String separator, Stream<String> names) {
        List<String> all = names.distinct().toList();
        int named = all.size() > MOST_NAMED + 1 ? MOST_NAMED : all.size();
        return all.isEmpty()
                ? Stream.empty()
                : Stream.of(Visible.of(heading + ": " + ListText.first(all, named, separator) + "."));
    }
}
