package dev.drydock.record;

/** The outcome of an operation, in Jepsen's terms. */
public enum Outcome {
    /** It took effect between its invocation and its completion. */
    OK,
    /** It certainly did not take effect. */
    FAIL,
    /** Unknown: it may have taken effect, or may do so later, or never. */
    INFO
}
