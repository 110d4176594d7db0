package dev.drydock.record;

import java.util.Optional;

/**
 * The note of a live run which names the real system that it measured. It is stored among the other notes, and is
 * recognised by its beginning.
 */
public final class SystemNote {
    private static final String BEGINNING = "This run measured ";

    private SystemNote() {}

    /**
     * Returns the note.
     *
     * @param system such as {@code etcd 3.4.23}, without a comma
     * @param details such as {@code with reads=serializable}; may be empty
     */
    public static String of(String system, String details) {
        return BEGINNING + system + (details.isEmpty() ? "" : ", " + details) + ".";
    }

    /** Returns the system that a run measured; empty if it ran Drydock's own code. */
    public static Optional<String> systemOf(RunRecord run) {
        return run.notes().stream()
                .filter(note -> note.startsWith(BEGINNING))
                .findFirst()
                .map(note ->
                        note.substring(BEGINNING.length(), note.contains(",") ? note.indexOf(',') : note.length() - 1));
    }
}
