package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Omission;
import dev.drydock.scenario.text.TextPosition;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tracks which keys of an object are used while it is read, and collects its findings. */
final class ObjectFindings {
    private final Findings findings;
    private final String file;
    private final Kinds.Kind kind;
    private final String title;
    private final String base;
    private final Set<String> asked = new HashSet<>();
    private final List<Finding> found = new ArrayList<>();
    private final List<Finding> refused = new ArrayList<>();

    /** The workload that the object is or scales; empty for other objects. */
    private String workload = "";

    /**
     * @param base the path of the object in its document
     */
    ObjectFindings(Findings findings, String file, Kinds.Kind kind, String name, String base) {
        this.findings = findings;
        this.file = file;
        this.kind = kind;
        this.title = kind.name() + "/" + name;
        this.base = base;
        findings.add(this);
    }

    String file() {
        return file;
    }

    /** Attributes the omissions of the object to a workload. */
    void belongTo(String name) {
        workload = name;
    }

    List<Finding> found() {
        return found.stream()
                .map(each -> each.with(each.omission().map(omission -> omission.of(workload))))
                .toList();
    }

    /** Findings about what the API server rejects. */
    List<Finding> refused() {
        return refused;
    }

    /** Discards the findings, because the object is ignored. */
    void leaveOut() {
        found.clear();
        refused.clear();
        asked.clear();
    }

    void report(Finding.Kind severity, TextPosition place, String path, String text) {
        if (severity == Finding.Kind.ERROR && kind.isAuxiliary()) {
            refuse(place, path, text);
            if (kind.limitsPods()) {
                ignore(
                        place,
                        path,
                        "what is invalid is not simulated",
                        Optional.of(
                                new Omission("invalid parts of " + title, "keep pods from starting", Concern.PODS)));
            }
        } else {
            found.add(new Finding(severity, file, place.line(), place.column(), shown(path), text));
        }
    }

    Finding warn(TextPosition place, String path, Omission warning) {
        found.add(new Finding(
                Finding.Kind.WARNING,
                file,
                place.line(),
                place.column(),
                shown(path),
                warning.what(),
                Optional.of(warning)));
        return found.getLast();
    }

    /** Adds a warning, and returns it. */
    Finding warn(TextPosition place, String path, String text) {
        report(Finding.Kind.WARNING, place, path, text);
        return found.getLast();
    }

    /** Reports something that is not simulated. */
    void ignore(TextPosition place, String path, String text, Optional<Omission> omission) {
        found.add(new Finding(Finding.Kind.IGNORED, file, place.line(), place.column(), shown(path), text, omission));
    }

    private String shown(String path) {
        String below = path.startsWith(base + ".") ? path.substring(base.length() + 1) : path;
        return below.isEmpty() || below.equals(base) ? title : title + "." + below;
    }

    /** Adds a finding about something that the API server rejects, although it can be simulated. */
    void refuse(TextPosition place, String path, String text) {
        refused.add(findings.refusal(file, place, shown(path), text).with(Optional.of(Omission.refusal(title))));
    }

    void ask(String path) {
        asked.add(path);
    }

    /** Reports every unused key, only the highest of each branch. Nothing can be read afterwards. */
    void reportUnused(YamlValue value) {
        unused(value);
        asked.clear();
    }

    private void unused(YamlValue value) {
        value.entries().forEach((key, below) -> {
            if (!asked.contains(below.path())) {
                if (!below.isNothing()) {
                    ignore(
                            value.placeOf(key),
                            below.path(),
                            "'" + key + "' is not simulated",
                            kind.isAuxiliary() ? Optional.empty() : UnusedKeys.omission(kind.name(), key, below));
                }
            } else {
                unused(below);
            }
        });
        value.elements().forEach(this::unused);
    }
}
