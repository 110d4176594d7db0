package dev.drydock.record.edn;

/** Why an operation failed, as far as that says something about the value of its object. */
public enum FailureReason {
    /** The store answered that the key does not exist. */
    NO_KEY,
    /** The store answered that the object held another value than a compare-and-set expected. */
    OTHER_VALUE,
    /** The history gives no reason, or says only that a compare-and-set did not swap. */
    UNSTATED,
    /** A reason that has nothing to do with the value, such as a timeout or a refused connection. */
    UNRELATED;

    /** Returns true if the store has looked at the object and said what it found. */
    boolean isObservation() {
        return this == NO_KEY || this == OTHER_VALUE;
    }
}
