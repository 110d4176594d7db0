package dev.drydock.manifest.compose;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.FileFindings;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.Target;
import java.util.Optional;

/** Collects findings about Compose files; how severe they are can depend on the target. */
final class Findings extends FileFindings {
    private final Optional<Target> target;

    /**
     * @param target that the files are intended for; empty if unknown
     */
    Findings(Optional<Target> target) {
        this.target = target;
    }

    Optional<Target> target() {
        return target;
    }

    void error(Spot spot, String path, String text) {
        add(Finding.Kind.ERROR, spot, path, text);
    }

    void warn(Spot spot, String path, String text) {
        add(Finding.Kind.WARNING, spot, path, text);
    }

    /** Warns, also beside every answer with this concern. */
    void warn(Spot spot, String path, String text, Concern concern) {
        add(new Finding(
                Finding.Kind.WARNING,
                spot.file(),
                spot.line(),
                spot.column(),
                path,
                text,
                Optional.of(Omission.warning("at " + path + ", " + text, concern))));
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
        add(new Finding(Finding.Kind.IGNORED, spot.file(), spot.line(), spot.column(), path, text, omission));
    }

    private void add(Finding.Kind kind, Spot spot, String path, String text) {
        add(new Finding(kind, spot.file(), spot.line(), spot.column(), path, text));
    }
}
