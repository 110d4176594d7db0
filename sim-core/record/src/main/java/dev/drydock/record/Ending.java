package dev.drydock.record;

/**
 * A part of the system that is not whole at the end of the load, such as a group without one of its members.
 *
 * @param subject the workload or service; empty for the group
 * @param fails true if it fails the run; false if the scenario itself asks for it, or the trial merely ends too early
 * @param text a clause, such as {@code the group ends with only 2 of 3 members available}
 * @param reason its cause, and what to do about it; may be empty
 * @param trials number of trials that end in this state; the text and the reason are those of the first
 */
@Json(name = "ending", value = "A part of the system that is not whole at the end of the load.")
public record Ending(
        @Json("The workload or service; empty for the group.")
        String subject,

        State state,

        @Json("False if the scenario itself asks for it, or the trial merely ends too early.")
        boolean fails,

        @Json("The state in words, in the first such trial.")
        String text,

        @Json("Its cause; may be empty.") String reason,
        @Json("Trials that end in this state.") int trials,

        @Json(value = "The reason without what to do about it.", required = false)
        String cause) {
    /** Separates statements, and a cause from its advice. */
    public static final String SEPARATOR = "; ";

    /** How a part is left, the worst first. */
    public enum State {
        /** Its containers crash again and again. */
        CRASHING,
        /** Its update makes no progress. */
        STUCK,
        /** The orchestrator has undone its update. */
        ROLLED_BACK,
        /** It has no majority, or nothing that serves. */
        DOWN,
        /** It lacks members or replicas. */
        SHORT,
        /** A planned change is still making progress. */
        UNFINISHED,
        /** Its new version is set to crash or hang, later than the trial ends. */
        DUE,
        /** It lacks members, replicas or servers that are on their way back. */
        RECOVERING;

        /** Returns true for an update that failed, which is also reported as a planned event that did not happen. */
        public boolean isFailedUpdate() {
            return this == STUCK || this == ROLLED_BACK;
        }
    }

    /** Returns the ending of one trial. */
    public static Ending of(String subject, State state, boolean fails, String text, String reason) {
        return new Ending(subject, state, fails, text, reason, 1, reason);
    }

    /** Returns the ending of one trial that is reported, but fails nothing. */
    public static Ending noted(String subject, State state, String text) {
        return of(subject, state, false, text, "");
    }

    /** Returns this ending with what to do about its cause. */
    public Ending advising(String advice) {
        return new Ending(subject, state, fails, text, cause + SEPARATOR + advice, trials, cause);
    }

    /** Returns true if the other leaves the same part in the same state. */
    public boolean isLike(Ending other) {
        return subject.equals(other.subject) && state == other.state && fails == other.fails;
    }

    /** Returns this ending with the trials of one that {@linkplain #isLike is like it}. */
    public Ending plus(Ending other) {
        return new Ending(subject, state, fails, text, reason, trials + other.trials, cause);
    }

    /** Returns the text, followed by the reason in parentheses. */
    public String explained() {
        return text + aside(reason);
    }

    /** Returns a reason as it follows a statement; empty if there is none. */
    public static String aside(String reason) {
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }
}
