package dev.drydock.scenario.remark;

/**
 * A note about a valid scenario that its author should see: a setting that has no effect, or that is easily
 * misunderstood.
 *
 * @param key its path
 * @param what continues the key to a sentence, without a full stop
 * @param change advice, without a capital and a full stop
 * @param forecast true if it predicts a result, so that it is of no use once there is one
 */
public record Remark(String key, String what, String change, boolean forecast) {
    /** Creates a remark about what the scenario says. */
    public Remark(String key, String what, String change) {
        this(key, what, change, false);
    }

    /**
     * A setting that has no effect.
     *
     * @param why without a capital and a full stop
     */
    public static Remark withoutEffect(String key, String why, String change) {
        return new Remark(key, "has no effect: " + why, change);
    }

    @Override
    public String toString() {
        return key + " " + what + "; " + change + ".";
    }
}
