package dev.drydock.manifest.kube;

import dev.drydock.manifest.Finding;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.TextPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects findings about files. */
final class Findings {
    private final Map<String, Integer> files = new HashMap<>();
    private final List<Finding> others = new ArrayList<>();
    private final List<ObjectFindings> objects = new ArrayList<>();
    private final boolean strict;

    /**
     * @param strict true to report everything that the API server rejects as an error, false as a warning
     */
    Findings(boolean strict) {
        this.strict = strict;
    }

    /** Registers the next file; findings are sorted in the order of the files. */
    void file(String name) {
        files.putIfAbsent(name, files.size());
    }

    /** Adds the findings of one object, including later ones. */
    void add(ObjectFindings objectFindings) {
        objects.add(objectFindings);
    }

    void add(Finding.Kind kind, String file, TextPosition place, String path, String text) {
        others.add(new Finding(kind, file, place.line(), place.column(), path, text));
    }

    void add(Finding finding) {
        others.add(finding);
    }

    /** A finding about something that the API server rejects. */
    Finding refusal(String file, TextPosition place, String path, String text) {
        return new Finding(
                strict ? Finding.Kind.ERROR : Finding.Kind.WARNING,
                file,
                place.line(),
                place.column(),
                path,
                strict ? text : text + " (kubectl apply rejects it)");
    }

    /** Adds syntax errors of a file. */
    void add(Mistakes mistakes) {
        mistakes.all()
                .forEach(each -> others.add(new Finding(
                        Finding.Kind.ERROR, each.source(), each.line(), each.column(), each.path(), each.message())));
    }

    /** Removes the findings of a file, because it cannot be read completely. */
    void leaveOut(String file) {
        others.removeIf(each -> each.file().equals(file));
        objects.removeIf(each -> each.file().equals(file));
    }

    /**
     * All findings, in the order of the files. A rejection by the API server is omitted where there is already an
     * error.
     */
    List<Finding> sorted() {
        LinkedHashSet<Finding> all = new LinkedHashSet<>(others);
        objects.forEach(each -> all.addAll(each.found()));
        Set<List<String>> wrong = new HashSet<>();
        for (Finding each : all) {
            if (each.kind() == Finding.Kind.ERROR) {
                wrong.add(List.of(each.file(), each.path()));
            }
        }
        for (ObjectFindings objectFindings : objects) {
            for (Finding each : objectFindings.refused()) {
                if (!wrong.contains(List.of(each.file(), each.path()))) {
                    all.add(each);
                }
            }
        }
        List<Finding> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.<Finding>comparingInt(each -> files.getOrDefault(each.file(), -1))
                .thenComparingInt(Finding::line)
                .thenComparingInt(Finding::column));
        return sorted;
    }
}
