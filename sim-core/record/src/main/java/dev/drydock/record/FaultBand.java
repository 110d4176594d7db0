package dev.drydock.record;

/**
 * A fault and its duration.
 *
 * @param what a short description, such as {@code crash n3} or {@code partition n1 n2 | n3 n4 n5}
 * @param fromNanos its start
 * @param untilNanos its end: when it was healed or the node restarted, or the end of the run
 */
public record FaultBand(String what, long fromNanos, long untilNanos, Disruption disruption) {

    /** Creates the fault of a plug-in's part, whose kind is its description up to the first number or bracket. */
    public FaultBand(String what, long fromNanos, long untilNanos) {
        this(what, fromNanos, untilNanos, Disruption.of(Disruption.Target.OTHER, kindIn(what), ""));
    }

    /** Returns its description up to the first number or bracket, as a label. Rules use its {@link #disruption}. */
    public String kind() {
        return kindIn(what);
    }

    private static String kindIn(String what) {
        return what.split("[0-9(]", 2)[0].trim();
    }

    /** Returns true for a task of the operator, which is no fault. */
    public boolean isOfOperator() {
        return disruption.target() == Disruption.Target.OPERATOR;
    }
}
