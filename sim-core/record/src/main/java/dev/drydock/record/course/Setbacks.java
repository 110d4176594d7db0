package dev.drydock.record.course;

import dev.drydock.record.Operation;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * What has held up one operation: its time and its retries, by cause. Time in which the group could not answer belongs
 * to the group's trouble, and the rest to what happened to the attempt.
 */
public final class Setbacks {
    /** The time of redirects is divided by this when the cause of a loss is chosen. */
    public static final int REDIRECTS_WEIGH_LESS = 4;

    private final OperationCauses causes;
    private final int shard;
    private final GroupCondition condition;
    private final long[] nanos = new long[OperationCause.ALL.length];
    private final int[] retries = new int[OperationCause.ALL.length];

    /** The time is accounted for up to here. */
    private long since;

    private long began;
    private int timeouts;
    private int retried;

    /** The attempts after the first timeout. */
    private int resends;

    private OperationCause ofLastTimeout;

    /** What a pause is spent on, and why the attempt after it is needed; null before the first setback. */
    private OperationCause pause;

    private OperationCause retry;

    /** The times at the last {@link #mark}, and its moment. */
    private long[] marked;

    private long markedAt;

    /** Creates the setbacks of no operation; they can be used for one after the other. */
    public Setbacks(OperationCauses causes) {
        this(causes, 0);
    }

    /** Creates setbacks for the operations of one shard, from 0. */
    public Setbacks(OperationCauses causes, int shard) {
        this.shard = shard;
        this.causes = causes;
        this.condition = causes.condition(shard);
    }

    /** Forgets everything, for an operation that was to begin at this time. */
    public void begin(long intended) {
        Arrays.fill(nanos, 0);
        if (retried > 0) {
            Arrays.fill(retries, 0);
        }
        began = intended;
        since = intended;
        timeouts = 0;
        retried = 0;
        resends = 0;
        pause = null;
    }

    /** Returns the group's trouble that took most of the time that is not accounted for; null if none did. */
    public OperationCause trouble(long now) {
        long[] troubles = causes.troubles;
        Arrays.fill(troubles, 0);
        condition.settle(now);
        return 2 * condition.spend(since, now, troubles) > now - since ? largest(troubles) : null;
    }

    /** Records that an attempt has timed out, for this cause unless the group's trouble took most of its time. */
    public void timedOut(OperationCause cause, long now) {
        OperationCause trouble = trouble(now);
        ofLastTimeout = trouble == null ? cause : trouble;
        retry = condition.ofRepeat(ofLastTimeout);
        pause = cause;
        timeouts++;
        condition.rules().causedTimeout(cause);
        spend(cause, now);
    }

    /**
     * Records that a node sent the client on or refused it. A redirect after a timeout is a consequence of that.
     *
     * @param trouble that of the group when the node replied; null if it had none
     */
    public void turnedAway(OperationCause cause, OperationCause trouble, long now) {
        retry = cause == OperationCause.REDIRECT && retried > 0 ? retry : cause;
        retry = trouble == null ? retry : trouble;
        // Clients back off because the handover turned them away, even once it is over.
        boolean handedOver = retry == OperationCause.HANDOVER || retry == OperationCause.LAGGING_TARGET;
        pause = cause == OperationCause.REDIRECT && handedOver ? retry : cause;
        spend(pause, now);
    }

    /** Records that another attempt is sent. */
    public void retry(long now) {
        spend(pause, now);
        retries[retry.number()]++;
        retried++;
        resends += timeouts > 0 ? 1 : 0;
    }

    /** Records that the operation is given up during a pause, or with an attempt that the client could not follow. */
    public void giveUp(long now) {
        spend(pause == null ? OperationCause.ANSWER : pause, now);
    }

    /** Remembers the times so far, because the present attempt may still be answered after later ones were sent. */
    public void mark() {
        marked = nanos.clone();
        markedAt = since;
    }

    /** Returns to the {@link #mark}: later attempts did not hold up the operation. */
    public void rewind() {
        System.arraycopy(marked, 0, nanos, 0, nanos.length);
        since = markedAt;
    }

    /** Puts all time since the {@link #mark} down to the cause of that attempt, if it still waits at a node that has been working. */
    public void blameMarked(int node, long sent, OperationCause cause, long now) {
        if (condition.silence(node, sent, now) == null) {
            rewind();
            spend(cause, now);
        }
    }

    /** Accounts for the time up to a moment: what the group's trouble leaves of it belongs to this cause. */
    public void spend(OperationCause cause, long until) {
        add(cause, advance(until));
    }

    private long advance(long until) {
        condition.settle(until);
        long troubled = condition.spend(since, until, nanos);
        return skip(until) - troubled;
    }

    /**
     * Accounts for the group's trouble up to an answer, and returns the rest of the time, which must be {@linkplain #add
     * added}. A trouble that neither began nor ended in that time did not hold up the answer.
     */
    public long answered(long now) {
        return condition.lasted(since, now) ? skip(now) : advance(now);
    }

    /** Returns all the time up to a moment that is not accounted for, which must be {@linkplain #add added}. */
    public long skip(long until) {
        long passed = Math.max(0, until - since);
        since += passed;
        return passed;
    }

    /** Adds time to a cause. */
    public void add(OperationCause cause, long time) {
        nanos[cause.number()] += time;
    }

    /** Counts the retries of an operation that is measured and has ended, and the operation itself if it is lost. */
    public void count(Operation operation) {
        for (int cause = 0; retried > 0 && cause < retries.length; cause++) {
            if (retries[cause] > 0) {
                causes.retried(shard, cause, operation, retries[cause]);
            }
        }
        if (!causes.endsLost(shard, operation)) {
            return;
        }
        // Redirects and pauses mostly follow from something else, which is then the cause.
        long redirected = nanos[OperationCause.REDIRECT.number()];
        add(OperationCause.REDIRECT, redirected / REDIRECTS_WEIGH_LESS - redirected);
        causes.lost(shard, operation, largest(nanos), resends);
        nanos[OperationCause.REDIRECT.number()] = redirected;
    }

    /** Adds the times of an operation that {@link OperationCauses#takes}. */
    public void split() {
        for (int cause = 0; cause < nanos.length; cause++) {
            if (nanos[cause] != 0) {
                causes.spent(shard, began, cause, nanos[cause]);
            }
        }
    }

    /**
     * Reports the times so far, and changes none.
     *
     * @param open what an attempt under way waits for; null if there is none
     */
    public void report(OperationCause open, long now, ObjLongConsumer<OperationCause> into) {
        long[] all = nanos;
        if (now > since) {
            all = nanos.clone();
            condition.settle(now);
            long rest = now - since - condition.spend(since, now, all);
            all[(open != null ? open : pause != null ? pause : OperationCause.ANSWER).number()] += rest;
        }
        for (int cause = 0; cause < all.length; cause++) {
            if (all[cause] > 0) {
                into.accept(OperationCause.ALL[cause], all[cause]);
            }
        }
    }

    /** Describes in a clause what held up the operation most; empty if it only took its way through the group. */
    public String text() {
        if (causes.skipped) {
            return "";
        }
        OperationCause most = largest(nanos);
        if (most.compareTo(OperationCause.PROCESSOR) >= 0 && timeouts == 0) {
            return "";
        }
        if (timeouts > 0) {
            return causes.what(ofLastTimeout) + "; the client tried again after its time-out of " + causes.timeoutText
                    + (timeouts > 1 ? ", " + timeouts + " times" : "");
        }
        return causes.what(most)
                + (retried == 0 ? "" : "; the client tried again" + (retried > 1 ? " " + retried + " times" : ""));
    }

    private OperationCause largest(long[] times) {
        int most = pause == null ? OperationCause.ANSWER.number() : pause.number();
        for (int cause = 0; cause < times.length; cause++) {
            most = times[cause] > times[most] ? cause : most;
        }
        return OperationCause.ALL[most];
    }
}
