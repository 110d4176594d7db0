package dev.drydock.scenario.remark;

/**
 * A note about a valid scenario that its author should see: a setting that has no effect, or that is easily
 * misunderstood.
 *
 * @param key its path
 * @param what continues the key to a sentence, without a full stop
 * @param change advice, without a capital and a full stop; empty if only a run can tell what helps
 */
public record Remark(String key, String what, String change, Kind kind) {
    /** What follows from a remark. */
    public enum Kind {
        PLAIN,
        /** No value of the key changes a result. */
        NO_EFFECT,
        /** The key may matter, but a sweep replaces the value that was set. */
        OVERRULED,
        /** It predicts a result, so it is of no use once there is one. */
        FORECAST,
        /** The real system would not accept the setting, so a variant with it cannot be the best. */
        REFUSED
    }

    /** Creates a remark about what the scenario says. */
    public Remark(String key, String what, String change) {
        this(key, what, change, Kind.PLAIN);
    }

    /**
     * A setting that has no effect.
     *
     * @param why without a capital and a full stop
     */
    public static Remark withoutEffect(String key, String why, String change) {
        return new Remark(key, "has no effect: " + why, change, Kind.NO_EFFECT);
    }

    /** A setting that the real system would not accept. */
    static Remark ofRefused(String key, String what, String change) {
        return new Remark(key, what, change, Kind.REFUSED);
    }

    public boolean forecast() {
        return kind == Kind.FORECAST;
    }

    public boolean refused() {
        return kind == Kind.REFUSED;
    }

    @Override
    public String toString() {
        return key + " " + what + (change.isEmpty() ? "" : "; " + change) + ".";
    }
}
