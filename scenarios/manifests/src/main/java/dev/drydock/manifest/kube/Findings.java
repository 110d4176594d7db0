package dev.drydock.manifest.kube;

import dev.drydock.manifest.FileFindings;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Omission;
import dev.drydock.scenario.text.TextPosition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects findings about manifests, with those of each object. */
final class Findings extends FileFindings {
    private final List<ObjectFindings> objects = new ArrayList<>();
    private final List<Finding> refused = new ArrayList<>();
    private final boolean strict;

    /**
     * @param strict true to report everything that the API server rejects as an error, false as a warning
     */
    Findings(boolean strict) {
        this.strict = strict;
    }

    /** Adds the findings of one object, including later ones. */
    void add(ObjectFindings objectFindings) {
        objects.add(objectFindings);
    }

    void add(Finding.Kind kind, String file, TextPosition place, String path, String text) {
        add(new Finding(kind, file, place.line(), place.column(), path, text));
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

    /** Reports that the API server rejects an object of a kind that is not read. */
    void refuse(String file, TextPosition place, String object, String key, String text) {
        refused.add(refusal(file, place, object + "." + key, text).with(Optional.of(Omission.refusal(object))));
        add(refused.getLast());
    }

    /** Returns the findings about what the API server rejects. */
    List<Finding> refusals() {
        List<Finding> all = new ArrayList<>(refused);
        objects.forEach(each -> all.addAll(each.refused()));
        return all;
    }

    @Override
    public void leaveOut(String file) {
        super.leaveOut(file);
        objects.removeIf(each -> each.file().equals(file));
    }

    /** Includes those of objects. A rejection by the API server is omitted where there is already an error. */
    @Override
    protected Collection<Finding> all() {
        LinkedHashSet<Finding> all = new LinkedHashSet<>(super.all());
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
        return all;
    }
}
