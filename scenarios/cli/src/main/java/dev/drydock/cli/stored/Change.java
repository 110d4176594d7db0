package dev.drydock.cli.stored;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Json;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.Build;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A difference in what went into two runs. */
@Json(name = "change", value = "A difference in what went into two runs.")
record Change(
        @Json("A key of the scenario, Drydock, a plug-in or a file.")
        String what,

        @Json("Its value, version or hash in the first run; 'none' if it has none.")
        String a,

        @Json("The same in the second run.") String b) {
    static final String NONE = "none";
    static final String UNKNOWN = "unknown hash";

    private static final int LONGEST = 60;
    private static final int MOST_IN_LIST = 3;
    private static final List<String> WORDS = List.of("scenario", "about");

    /** Returns all differences: those of version, world and build, of files, and of keys. */
    static List<Change> between(GivenRun a, GivenRun b) {
        List<Change> changes = new ArrayList<>(between(facts(a), facts(b)));
        changes.addAll(ofBuilds(a, b));
        changes.addAll(FileChanges.between(a, b));
        changes.addAll(ofKeys(a.record(), b.record()));
        return changes;
    }

    /** Returns the keys whose values differ, with defaults and settings. */
    private static List<Change> ofKeys(RunRecord a, RunRecord b) {
        return ofKeys(a, b, RunRecord::scenario);
    }

    /** Returns the keys that were edited in the file, as they are written: no defaults, and no content of data files. */
    static List<Change> ofEdit(RunRecord a, RunRecord b) {
        return a.digest().equals(b.digest()) ? List.of() : ofKeys(a, b, RunRecord::source);
    }

    private static List<Change> ofKeys(RunRecord a, RunRecord b, Function<RunRecord, String> text) {
        Map<String, YamlValue> valuesA = new TreeMap<>();
        Map<String, YamlValue> valuesB = new TreeMap<>();
        Map<String, String> ofA = keys(a, text.apply(a), valuesA);
        Map<String, String> ofB = keys(b, text.apply(b), valuesB);
        return between(ofA, ofB).stream()
                // Each version lists every key that it has.
                .filter(change -> (ofA.containsKey(change.what) && ofB.containsKey(change.what))
                        || isWritten(change.what, a)
                        || isWritten(change.what, b))
                .flatMap(change -> change.within(valuesA.get(change.what), valuesB.get(change.what)).stream())
                .toList();
    }

    /** Returns the changes with one for each key whose value has become a mapping, or the other way round. */
    static List<Change> joined(List<Change> changes) {
        List<Change> joined = new ArrayList<>(changes);
        for (Change whole : changes) {
            boolean isNew = whole.a.equals(NONE);
            List<Change> parts = changes.stream()
                    .filter(part -> part.what.startsWith(whole.what + ".") && (isNew ? part.b : part.a).equals(NONE))
                    .toList();
            if ((isNew || whole.b.equals(NONE)) && !FileChanges.isOfFile(whole) && !parts.isEmpty()) {
                String mapping = ShortText.of(
                        parts.stream()
                                .map(part ->
                                        part.what.substring(whole.what.length() + 1) + ": " + (isNew ? part.a : part.b))
                                .collect(Collectors.joining(", ", "{ ", " }")),
                        LONGEST);
                Change one = new Change(whole.what, isNew ? mapping : whole.a, isNew ? whole.b : mapping);
                joined.removeAll(parts);
                joined.replaceAll(each -> each.equals(whole) ? one : each);
            }
        }
        return joined;
    }

    /** Names the few places that differ in two lists of one length, if the lists are too long to be shown. */
    private List<Change> within(YamlValue first, YamlValue second) {
        if (first == null
                || second == null
                || !first.isList()
                || first.elements().size() != second.elements().size()
                || Math.max(first.inline().length(), second.inline().length()) <= LONGEST / 2) {
            return List.of(this);
        }
        List<Change> inner = between(inElements(first), inElements(second));
        return inner.isEmpty() || inner.size() > MOST_IN_LIST ? List.of(this) : inner;
    }

    private static Map<String, String> inElements(YamlValue list) {
        Map<String, YamlValue> values = new TreeMap<>();
        list.elements().forEach(element -> collect(element, values));
        return inline(values);
    }

    private static Map<String, String> inline(Map<String, YamlValue> values) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((key, value) -> texts.put(key, value.inline()));
        return texts;
    }

    /** Returns the builds if they differ within one version. */
    private static List<Change> ofBuilds(GivenRun a, GivenRun b) {
        if (!a.record().version().equals(b.record().version())) {
            return List.of();
        }
        return a.build()
                .flatMap(first -> b.build()
                        .filter(second -> !second.code().equals(first.code()))
                        .map(second -> between(facts(first), facts(second))))
                .orElse(List.of());
    }

    private static Map<String, String> facts(Build build) {
        return new TreeMap<>(
                Map.of("build", build.code(), "commit", build.commit().isEmpty() ? "unknown" : build.commit()));
    }

    private static boolean isWritten(String key, RunRecord run) {
        String last = key.substring(key.lastIndexOf('.') + 1);
        return run.source().contains(last) || run.command().contains(last);
    }

    /** Returns the names whose values differ. A hash that is not known differs from all. */
    static List<Change> between(Map<String, String> a, Map<String, String> b) {
        return Stream.concat(a.keySet().stream(), b.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(a.get(name), b.get(name)) || UNKNOWN.equals(a.get(name)))
                .map(name -> new Change(
                        name,
                        ShortText.of(a.getOrDefault(name, NONE), LONGEST),
                        ShortText.of(b.getOrDefault(name, NONE), LONGEST)))
                .toList();
    }

    private static Map<String, String> facts(GivenRun run) {
        return new TreeMap<>(Map.of("Drydock", run.record().version(), "world", run.isLive() ? "live" : "simulated"));
    }

    /** Returns the names of the services and then the queues of a run, in order. */
    static List<String> services(RunRecord run) {
        try {
            YamlValue root = new ScenarioText(run.file(), run.scenario())
                    .documents()
                    .getFirst()
                    .root();
            return Stream.of("services", "queues")
                    .flatMap(key -> root.under(key).stream())
                    .flatMap(all -> all.entries().keySet().stream())
                    .toList();
        } catch (Mistakes notYaml) {
            return List.of();
        }
    }

    /** Reads the text only, because the scenario itself may need a plug-in. */
    private static Map<String, String> keys(RunRecord run, String text, Map<String, YamlValue> values) {
        Map<String, String> keys = new TreeMap<>();
        try {
            new ScenarioText(run.file(), text).documents().forEach(document -> collect(document.root(), values));
            keys.putAll(inline(values));
        } catch (Mistakes notYaml) {
            keys.put("text of the scenario", run.digest());
        }
        WORDS.forEach(keys::remove);
        keys.remove("sweep", "{}");
        return keys;
    }

    private static void collect(YamlValue value, Map<String, YamlValue> keys) {
        if (value.entries().isEmpty()) {
            keys.put(value.path(), value);
        }
        value.entries().values().forEach(each -> collect(each, keys));
    }
}
