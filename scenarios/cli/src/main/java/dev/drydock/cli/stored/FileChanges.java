package dev.drydock.cli.stored;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.RunPlugins;
import dev.drydock.record.files.InputIndex;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.report.pair.Change;
import dev.drydock.scenario.run.StoredInputs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the differences between the files of two runs. A plug-in that was only packed again or renamed is none. */
final class FileChanges {

    private static final int DIGITS = 12;

    private FileChanges() {}

    static List<Change> between(GivenRun a, GivenRun b) {
        List<Change> changes = ofPlugins(a.inputs(), plugins(a), b.inputs(), plugins(b));
        changes.addAll(between(others(a), others(b)));
        return changes;
    }

    /** Returns the differences between two lists of files, by their hashes alone. */
    static List<Change> between(List<Entry> a, List<Entry> b) {
        return Stream.concat(a.stream(), b.stream())
                .map(FileChanges::kind)
                .distinct()
                .flatMap(kind -> Change.between(kind, hashes(a, kind), hashes(b, kind)).stream())
                .toList();
    }

    /** Returns the differences between the plug-ins of a stored run and those of a new one. */
    static List<Change> ofPlugins(GivenRun a, StoredInputs b) {
        return ofPlugins(a.inputs(), plugins(a), b, hashes(b.index().plugins(), Change.Kind.PLUGIN));
    }

    private static List<Change> ofPlugins(
            StoredInputs a, Map<String, String> ofA, StoredInputs b, Map<String, String> ofB) {
        List<Change> changes = new ArrayList<>(Change.between(Change.Kind.PLUGIN, ofA, ofB));
        if (changes.isEmpty() && listed(a, Entry::sha256).equals(listed(b, Entry::sha256))) {
            return changes;
        }
        List<String> first = listed(a, a::codeOf);
        List<String> second = listed(b, b::codeOf);
        changes.removeIf(change -> isAmong(change.name(), a, second)
                && isAmong(change.name(), b, first)
                && !change.a().equals(Change.UNKNOWN)
                && !change.b().equals(Change.UNKNOWN));
        if (!first.equals(second) && Set.copyOf(first).equals(Set.copyOf(second))) {
            changes.add(new Change(Change.Kind.ORDER_OF_PLUGINS, "", order(a), order(b)));
        }
        return changes;
    }

    /** Returns true if each plug-in of this name has one of these digests. */
    private static boolean isAmong(String name, StoredInputs inputs, List<String> codes) {
        return inputs.index().plugins().stream()
                .filter(plugin -> plugin.shortName().equals(name))
                .allMatch(plugin -> codes.contains(inputs.codeOf(plugin)));
    }

    private static List<String> listed(StoredInputs inputs, Function<Entry, String> text) {
        return inputs.index().plugins().stream().map(text).distinct().toList();
    }

    private static String order(StoredInputs inputs) {
        return inputs.index().plugins().stream().map(Entry::shortName).collect(Collectors.joining(", "));
    }

    /** Folders of earlier versions have only the names of their plug-ins. */
    private static Map<String, String> plugins(GivenRun run) {
        Map<String, String> plugins = hashes(run.inputs().index().plugins(), Change.Kind.PLUGIN);
        if (plugins.isEmpty()) {
            new RunPlugins(run)
                    .names()
                    .forEach(name -> plugins.put(name.replaceFirst(".*[/\\\\]", ""), Change.UNKNOWN));
        }
        return plugins;
    }

    private static List<Entry> others(GivenRun run) {
        return run.inputs().index().files().stream()
                .filter(file -> file.kind() != InputIndex.Kind.PLUGIN)
                .toList();
    }

    /** Returns the beginning of the hash of each file of a kind. */
    private static Map<String, String> hashes(List<Entry> entries, Change.Kind kind) {
        Map<String, String> files = new LinkedHashMap<>();
        entries.stream()
                .filter(file -> kind(file) == kind)
                .forEach(file -> files.merge(
                        file.shortName(), file.sha256().substring(0, DIGITS), (one, other) -> one + ", " + other));
        return files;
    }

    private static Change.Kind kind(Entry file) {
        return file.kind() == InputIndex.Kind.PLUGIN ? Change.Kind.PLUGIN : Change.Kind.FILE;
    }
}
