package dev.drydock.manifest;

/**
 * Something in the files that is not simulated or is in doubt, and that can change an answer.
 *
 * @param what such as {@code the Prometheus 'main'}
 * @param effect continues "which may", such as {@code run pods}; empty if {@code what} is a whole clause
 * @param workload that it belongs to; empty if it belongs to none
 */
public record Omission(String what, String effect, Concern concern, String workload) {
    /** The effect of objects that are {@linkplain #absent absent}. */
    static final String ABSENT = "be missing in the cluster";

    private static final String REFUSAL = "make kubectl apply fail";

    /** Creates an omission that does not belong to a workload yet. */
    public Omission(String what, String effect, Concern concern) {
        this(what, effect, concern, "");
    }

    /** Creates a warning of a reader, which answers repeat as it is. */
    public static Omission warning(String clause, Concern concern) {
        return new Omission(clause, "", concern);
    }

    /** Creates the omission of an object that pods need and the files lack; the cluster is assumed to have it. */
    public static Omission absent(String what, Concern concern) {
        return new Omission(what, ABSENT, concern);
    }

    /** Creates the omission for an object that is simulated although the API server rejects it, such as {@code Service/web}. */
    public static Omission refusal(String object) {
        return new Omission("the errors in " + object, REFUSAL, Concern.PODS);
    }

    public boolean isRefusal() {
        return effect.equals(REFUSAL);
    }

    /** Returns the same for a workload. */
    public Omission of(String name) {
        return new Omission(what, effect, concern, name);
    }
}
