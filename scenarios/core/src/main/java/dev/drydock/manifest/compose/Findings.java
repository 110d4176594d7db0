package dev.drydock.manifest.compose;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.Target;
import dev.drydock.scenario.text.Mistakes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Collects findings about files. */
final class Findings {
    private final Optional<Target> target;
    private final List<String> files = new ArrayList<>();
    private final LinkedHashSet<Finding> all = new LinkedHashSet<>();

    /**
     * @param target that the files are intended for; empty if unknown
     */
    Findings(Optional<Target> target) {
        this.target = target;
    }

    Optional<Target> target() {
        return target;
    }

    /** Registers the next file; findings are sorted in the order of the files. */
    void file(String name) {
        if (!files.contains(name)) {
            files.add(name);
        }
    }

    void error(Spot spot, String path, String text) {
        add(Finding.Kind.ERROR, spot, path, text);
    }

    void warn(Spot spot, String path, String text) {
        add(Finding.Kind.WARNING, spot, path, text);
    }

    /**
     * Adds something that can be read here but that Docker Compose and Swarm reject: an error if the target is known,
     * otherwise a warning, because many files in use have such errors in keys that are not simulated.
     */
    void refused(Spot spot, String path, String text) {
        add(target.isPresent() ? Finding.Kind.ERROR : Finding.Kind.WARNING, spot, path, text);
    }

    /** Adds something that only one target rejects. */
    void refused(Target by, Spot spot, String path, String text) {
        add(target.equals(Optional.of(by)) ? Finding.Kind.ERROR : Finding.Kind.WARNING, spot, path, text);
    }

    /**
     * @param omission how ignoring it can change an answer; empty if it cannot
     */
    void ignored(Spot spot, String path, String text, Optional<Omission> omission) {
        file(spot.file());
        all.add(new Finding(Finding.Kind.IGNORED, spot.file(), spot.line(), spot.column(), path, text, omission));
    }

    private void add(Finding.Kind kind, Spot spot, String path, String text) {
        file(spot.file());
        all.add(new Finding(kind, spot.file(), spot.line(), spot.column(), path, text));
    }

    /** Adds syntax errors of a file. */
    void add(Mistakes mistakes) {
        mistakes.all()
                .forEach(each ->
                        error(new Spot(each.source(), each.line(), each.column()), each.path(), each.message()));
    }

    /** All findings, in the order of the files. */
    List<Finding> sorted() {
        List<Finding> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.<Finding>comparingInt(each -> files.indexOf(each.file()))
                .thenComparingInt(Finding::line)
                .thenComparingInt(Finding::column));
        return sorted;
    }
}
