package dev.drydock.live.kube;

import java.util.List;

/**
 * What became of an object that was sent to the API server. No text contains a value of a Secret.
 *
 * @param reason why it was not accepted; for an accepted object, what was left out of it, if anything
 * @param warnings of the server
 */
public record Applied(KubeObject object, Outcome outcome, String reason, List<String> warnings) {
    /** Whether the object is valid, and whether it was stored. */
    public enum Outcome {
        ACCEPTED,
        REFUSED,
        /** A custom kind whose definition has not been applied, so that it cannot be checked. */
        UNDEFINED,
        /** Valid, but not stored, because the server would call its address. */
        LEFT_OUT
    }
}
