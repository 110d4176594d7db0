package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.function.IntPredicate;

/**
 * Checks that clients made progress again after the last fault. Without this check, a run in which nothing succeeds
 * would pass, because it violates no invariant. Answers to reads do not make up for writes that hang, or vice versa.
 *
 * @param lastDisturbance when a fault last started or ended, a node halted, or the group changed; -1 if never
 * @param hindered true if too few nodes were running at the end or links were cut, so that no operation had to succeed
 * @param disturbance what disturbances are called in the verdict: {@code fault}, or {@code fault or change}
 */
public record ClientProgress(long lastDisturbance, boolean hindered, String disturbance) {
    /** The name of the verdict. */
    public static final String NAME = Checks.PROGRESS;

    /** If this many operations in a row are given up until the end, that is no longer bad luck. */
    static final int STALLED = 5;

    /**
     * Returns the verdict.
     *
     * @param end the end of the load
     */
    public Verdict verdict(OperationStats operations, long end) {
        Waiting waiting = operations.waiting();
        long answered = waiting.answeredAfter(lastDisturbance);
        long stalled = waiting.stalled();
        String since = lastDisturbance < 0 ? "" : " after the last " + disturbance;
        if (answered > 0 && stalled < STALLED && (!hindered || waiting.servedAfter(lastDisturbance))) {
            return operations
                    .stallAfter(lastDisturbance)
                    .filter(any -> !hindered)
                    .map(stall -> Verdict.broken(NAME, stall.words()))
                    .orElseGet(() -> Verdict.held(NAME, new Evidence(answered, "answer"), "%s" + since));
        } else if (hindered || lastDisturbance >= end) {
            return Verdict.notChecked(NAME, "not checked: faults lasted until the end");
        } else if (answered > 0) {
            return Verdict.broken(NAME, stalled("operation", waiting.lastAnswer(), stalled));
        }
        return waiting.givenUpAfter(lastDisturbance) > 0
                ? Verdict.broken(NAME, "no operation succeeded" + since)
                : Verdict.notChecked(NAME, "not checked: no operation was waiting" + since);
    }

    /** Returns true if no operation of this group has to succeed. */
    public static boolean isHindered(Connectivity group, boolean hasCutLinks) {
        return !group.majority(group::isRunning) || hasCutLinks;
    }

    /** Returns true if a group lacks a majority only because of nodes that halted although no disk had a fault. */
    public static boolean hasHalted(Connectivity group, IntPredicate haltedItself) {
        return !group.majority(group::isRunning) && group.majority(haltedItself.or(group::isRunning));
    }

    /** Returns the verdict on a group that {@link #hasHalted}, with the reason that one of those nodes gave. */
    public static Verdict halted(String node, String reason) {
        return Verdict.broken(
                NAME,
                "too few nodes run, because some halted although no disk had a fault; " + node + " says: " + reason);
    }

    /** Withdraws a failure if the operation that was given up last was cut short by its server. */
    public static Verdict unlessCutShort(Verdict progress, boolean cutShort) {
        return cutShort && progress.status() == Verdict.Status.BROKEN
                ? Verdict.notChecked(NAME, "not checked: the calling servers did not wait for the last answers")
                : progress;
    }

    /** Says that operations of a kind were given up after the last answer to one. */
    static String stalled(String kind, long lastAnswer, long count) {
        return "no " + kind + " was answered after " + TimeText.seconds(lastAnswer / 1_000_000 * 1_000_000) + "; "
                + count + " more were abandoned";
    }
}
