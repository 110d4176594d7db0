package dev.drydock.record;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The note of a live run which says that the machine was too busy to measure. It is stored among the other notes, and
 * is recognised by its beginning, which is the same in every version.
 */
public final class BusyNote {
    /** The first words of the note. */
    public static final String BEGINNING = "The machine was too busy";

    private BusyNote() {}

    /** Returns the note of a run; empty if it has none. */
    public static Optional<String> of(RunRecord run) {
        return of(run, Optional.empty());
    }

    /**
     * Returns the note of a run; empty if it has none.
     *
     * @param comparison with its simulation; runs of version 0.3.0 have the note only there
     */
    public static Optional<String> of(RunRecord run, Optional<LiveComparison> comparison) {
        return Stream.concat(run.notes().stream(), comparison.map(LiveComparison::notes).orElse(List.of()).stream())
                .filter(note -> note.startsWith(BEGINNING))
                .findFirst();
    }
}
