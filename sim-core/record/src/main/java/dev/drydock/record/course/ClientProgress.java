package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;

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
        if (answered > 0 && stalled < STALLED) {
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

    /** Returns the verdict if the operation that was given up last was cut short by its server. */
    public static Verdict cutShort() {
        return Verdict.notChecked(NAME, "not checked: the calling servers did not wait for the last answers");
    }

    /** Says that operations of a kind were given up after the last answer to one. */
    static String stalled(String kind, long lastAnswer, long count) {
        return "no " + kind + " was answered after " + TimeText.seconds(lastAnswer / 1_000_000 * 1_000_000) + "; "
                + count + " more were given up";
    }
}
