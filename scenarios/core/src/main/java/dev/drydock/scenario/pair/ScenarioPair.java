package dev.drydock.scenario.pair;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.pair.Change;
import dev.drydock.report.wording.Setup;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The scenarios of two runs: which keys differ, and whether their measures can be compared. */
public record ScenarioPair(RunRecord a, RunRecord b) {
    private static final int MOST_IN_LIST = 3;
    private static final List<String> WORDS = List.of("scenario", "about");

    /**
     * Checks that the runs can be compared in these measures.
     *
     * @return the names under which they are recorded
     * @throws InputException if neither has one of them, or another service comes first
     */
    public List<String> check(List<String> written, String nameOfA, String nameOfB) {
        List<String> known = Stream.concat(Variants.measures(a).stream(), Variants.measures(b).stream())
                .map(Measure::name)
                .distinct()
                .toList();
        List<String> measures = written.stream()
                .map(name -> Setup.of(a).measure(ExpectParser.plain(name), known::contains))
                .toList();
        for (String name : measures) {
            if (!known.contains(name)) {
                throw new InputException(
                        "--measure must name a measure of these runs, not '" + name + "'" + Nearest.hint(name, known));
            }
        }
        if (isReordered()) {
            throw new InputException(
                    "both runs must list the same service first, because measures such as latency.p99 are that"
                            + " one's, but " + nameOfA + " begins with "
                            + Setup.of(a).services().getFirst() + " and " + nameOfB + " with "
                            + Setup.of(b).services().getFirst()
                            + ": change the order in one scenario, and run it again");
        }
        return measures;
    }

    /** Returns true if the measures without a prefix, which are those of the first service, belong to different services. */
    public boolean isReordered() {
        List<String> ofA = Setup.of(a).services();
        List<String> ofB = Setup.of(b).services();
        return !ofA.isEmpty() && !ofB.isEmpty() && (ofA.indexOf(ofB.getFirst()) > 0 || ofB.indexOf(ofA.getFirst()) > 0);
    }

    /** Returns the keys whose values differ, with defaults and settings. */
    public List<Change> changes() {
        return ofKeys(RunRecord::scenario);
    }

    /** Returns the keys that were edited in the file, as they are written: no defaults, and no content of data files. */
    public List<Change> edits() {
        return a.digest().equals(b.digest()) ? List.of() : ofKeys(RunRecord::source);
    }

    private List<Change> ofKeys(Function<RunRecord, String> text) {
        Map<String, YamlValue> valuesA = new TreeMap<>();
        Map<String, YamlValue> valuesB = new TreeMap<>();
        Map<String, String> ofA = keys(a, text.apply(a), valuesA);
        Map<String, String> ofB = keys(b, text.apply(b), valuesB);
        return Change.between(Change.Kind.VALUE, ofA, ofB).stream()
                // Each version lists every key that it has.
                .filter(change -> (ofA.containsKey(change.name()) && ofB.containsKey(change.name()))
                        || isWritten(change.name(), a)
                        || isWritten(change.name(), b))
                .flatMap(change -> within(change, valuesA.get(change.name()), valuesB.get(change.name())).stream())
                .toList();
    }

    /** Names the few places that differ in two lists of one length, if the lists are too long to be shown. */
    private static List<Change> within(Change whole, YamlValue first, YamlValue second) {
        if (first == null
                || second == null
                || !first.isList()
                || first.elements().size() != second.elements().size()
                || Math.max(first.inline().length(), second.inline().length()) <= Change.LONGEST / 2) {
            return List.of(whole);
        }
        List<Change> inner = Change.between(Change.Kind.VALUE, inElements(first), inElements(second));
        return inner.isEmpty() || inner.size() > MOST_IN_LIST ? List.of(whole) : inner;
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

    private static boolean isWritten(String key, RunRecord run) {
        String last = key.substring(key.lastIndexOf('.') + 1);
        return run.source().contains(last) || run.command().contains(last);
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
