package dev.drydock.record.course;

/**
 * Something planned that did not happen in a trial.
 *
 * @param subject the fault, task, service or process; may be empty
 * @param text a few words with the reason
 */
public record Miss(Kind kind, String subject, String text) {

    /** Why it did not happen. */
    public enum Kind {
        /** It is planned for after the end. */
        TOO_LATE,
        /** It had not finished at the end. */
        UNFINISHED,
        /** A fault or a task found no node. */
        NO_TARGET,
        /** The group refused a task, or never answered. */
        REFUSED,
        /** Another node became the leader. */
        OTHER_LEADER,
        /** No request was ever sent. */
        NO_LOAD,
        /** Clients of a closed loop waited forever. */
        STUCK_CLIENTS,
        /** A part of the system is not whole at the end. */
        NOT_WHOLE,
        /** A live run could not carry it out in time, or at all. */
        APPARATUS,
        /** Its part gives only a text. */
        OTHER
    }

    /** The miss of a group whose clients never started. */
    public static final Miss NO_OPERATION = new Miss(Kind.NO_LOAD, "", "no client ever began an operation");

    /** Returns one that has only a text. */
    public static Miss other(String text) {
        return new Miss(Kind.OTHER, "", text);
    }

    /** Returns one that only a live run can have. */
    public static Miss ofApparatus(String text) {
        return new Miss(Kind.APPARATUS, "", text);
    }

    /** Returns what it has in common with the same miss in another trial, whose times and counts differ. */
    String key() {
        return (kind + " " + subject).strip();
    }
}
