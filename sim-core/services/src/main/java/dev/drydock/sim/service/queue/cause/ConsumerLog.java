package dev.drydock.sim.service.queue.cause;

/** What the causes need to know of one consumer: whether it can work, and how the message in its handler has spent its time. */
public final class ConsumerLog {
    /** A wait of an idle consumer's message up to this many times the mean latency is all travel. */
    private static final int LONGEST_TRAVEL = 5;

    private final MessageCauses causes;
    private final Attendance attendance;
    /** Why it cannot work; null if it can. */
    private Reason trouble;
    /** Whether the other consumers have to make up for it. */
    private boolean expected;

    private boolean busy;
    private long published;
    private long started;
    private long ended;
    /** Its last freeze; the end is {@link Long#MAX_VALUE} while that lasts. */
    private long frozenFrom;

    private long frozenUntil;
    /** The time for which it was frozen, up to its last thaw; and that time when its handler started. */
    private long frozen;

    private long frozenBefore;

    /** When its handler started: the number of idle consumers, and how much younger a message was that had started before. */
    private int idle;

    private long overtaken;

    // The parts of the wait of its message, if it has been divided up.
    private boolean divided;
    private long queued;
    private long travelled;
    private long prefetched;
    private long behindFreeze;
    private long repeated;
    /** The part of {@link #repeated} in which its consumer waited for a fetch. */
    private long refetched;
    /** The part of the time in the queue that the delays of its lane explain. */
    private final Delays delays = new Delays();

    ConsumerLog(MessageCauses causes) {
        this.causes = causes;
        this.attendance = causes.attendance;
    }

    /** Returns why it cannot work; null if it can. */
    public Reason trouble() {
        return trouble;
    }

    /**
     * Notes why it cannot work; with null, that it can.
     *
     * @param missed false if it was meant to go, or another has taken its place
     */
    public void trouble(Reason why, boolean missed) {
        if (why == trouble && missed == expected) {
            return;
        }
        long now = causes.now();
        if (why == Reason.FROZEN && trouble != why) {
            frozenFrom = now;
            frozenUntil = Long.MAX_VALUE;
        } else if (trouble == Reason.FROZEN && trouble != why) {
            frozenUntil = now;
            frozen += now - frozenFrom;
        }
        if (expected) {
            attendance.count(trouble, busy, -1);
        }
        trouble = why;
        expected = missed;
        if (expected) {
            attendance.count(trouble, busy, 1);
        }
        attendance.changed(trouble);
    }

    private void busy(boolean now) {
        busy = now;
        if (expected && trouble == null) {
            attendance.idle += now ? -1 : 1;
        }
    }

    /**
     * Notes that its handler starts with a message from this lane. The wait of an ordinary message is divided up only if
     * the message is {@linkplain #split split}, as few are.
     */
    public void starts(int row, Lane lane, long now) {
        busy(true);
        started = now;
        frozenBefore = frozen;
        MessageRows messages = causes.messages;
        published = messages.published(row);
        long due = published + causes.delay;
        if (messages.isSettled(row)) {
            return;
        }
        idle = attendance.idle;
        attendance.charge();
        if (messages.deliveries(row) > 1) {
            divide(row, true);
            refetched = Math.min(repeated, lane.refetched);
            delays.set(lane.delays, (double) queued);
            return;
        }
        if (!causes.unsent.isEmpty() && causes.unsent.containsKey(row)) {
            lane.lose(Reason.OUTAGE, (double) causes.unsent.remove(row));
        }
        overtaken = causes.newest - due;
        causes.newest = Math.max(causes.newest, due);
        if (causes.latency > 0 && ended < started && due < ended) {
            // A consumer that sits idle while messages wait is waiting for the broker, which delays the whole lane.
            causes.lose(lane, Reason.LATENCY, Math.min(started - ended, 2 * causes.latency));
        }
        if (lane.isOnTime() && frozenUntil <= due && !causes.isPreloaded(row)) {
            divided = false;
            lane.served(started, started - due);
        } else {
            divide(row, false);
            lane.serves(due, queued, causes.isPreloaded(row));
            delays.set(lane.delays, (double) queued);
        }
    }

    /** Divides up the wait of the message in its handler, apart from the delays of its lane. */
    private void divide(int row, boolean redelivered) {
        long wait = started - published - causes.delay;
        long held = Math.min(wait, causes.messages.held(row, started - published));
        long way = held > 0 ? held : wait;
        boolean allTravel = ended < started && way <= LONGEST_TRAVEL * causes.latency;
        repeated = redelivered ? held : 0;
        travelled = redelivered ? 0 : allTravel ? way : Math.min(way, causes.latency);
        long atConsumer = Math.max(0, held - repeated - travelled);
        behindFreeze = Math.max(0, Math.min(frozenUntil, started) - Math.max(frozenFrom, started - atConsumer));
        long rest = atConsumer - behindFreeze;
        // While all are busy, a message loses only the time by which later ones have overtaken it.
        prefetched = idle > 0 ? rest : Math.min(rest, Math.max(0, overtaken));
        queued = wait - repeated - travelled - behindFreeze - prefetched;
        delays.set(delays, 0);
        divided = true;
    }

    /** Returns the time that its handler has run so far, without freezes. */
    public long ran() {
        long now = causes.now();
        return now - started - (frozen - frozenBefore) - (trouble == Reason.FROZEN ? now - frozenFrom : 0);
    }

    /** Reads fields from each of its cache lines, only to load them. */
    public long prefetch() {
        return idle + frozenUntil + refetched + delays.present();
    }

    /** Notes that its handler has ended. */
    public void ends(long now) {
        busy(false);
        ended = now;
    }

    /** Offers its message, which is done for the first time. If this returns true, it must be {@linkplain #split split}. */
    public boolean takes() {
        return causes.isMeasured(published) && causes.takes(published, causes.now() - published);
    }

    /**
     * Adds the time of the message that its handler has just finished for the first time.
     *
     * @param crowding why messages queue up here although other consumers are idle; null for chance
     * @param work the time that the message needs at the consumer's usual speed
     * @param calls the time in which the handler waited for other services
     * @param throttled the time that it lost to its container's limit
     * @param starved the time that it lost waiting for a core
     */
    public void split(
            TimeParts.Sink split, int row, Reason crowding, long work, long calls, long throttled, long starved) {
        long rounding = splitWait(split, row, crowding);
        long ran = ran();
        split.add(Reason.FROZEN.number(), behindFreeze + causes.now() - started - ran);
        split.add(Reason.WORK.number(), work + rounding);
        split.add(Reason.CALLS.number(), calls);
        split.add(Reason.THROTTLED.number(), throttled);
        split.add(Reason.CORES_SHARED.number(), starved);
        split.add(Reason.SLOW.number(), ran - work - calls - throttled - starved);
    }

    /** Adds the time until the handler started of a message that has just failed. */
    public void splitFailure(TimeParts.Sink split, int row, Reason crowding) {
        splitWait(split, row, crowding);
        split.add(Reason.FROZEN.number(), behindFreeze);
    }

    /** Adds the wait of its message, apart from freezes and from a few nanoseconds of rounding, which it returns. */
    private long splitWait(TimeParts.Sink split, int row, Reason crowding) {
        if (!divided) {
            divide(row, false);
        }
        split.add(Reason.DELAY.number(), causes.delay);
        Reason queue = idle > 0 && crowding != null ? crowding : Reason.LOAD;
        long rest = queued;
        for (long bits = delays.present(); bits != 0; bits &= bits - 1) {
            Reason why = Delays.first(bits);
            long part = Math.min(rest, (long) delays.of(why));
            if (why != Reason.BACKLOG || queue == Reason.LOAD) {
                split.add(why.number(), part);
                rest -= part;
            }
        }
        // Rounding leaves a few nanoseconds, which are no wait behind other messages.
        boolean rounding = rest < Reason.COUNT;
        split.add(queue.number(), rounding ? 0 : rest);
        split.add(Reason.LATENCY.number(), travelled);
        split.add((crowding == null ? Reason.PREFETCH : crowding).number(), prefetched);
        if (repeated > 0) {
            split.add(causes.blamed(row).number(), repeated - refetched);
            split.add(Reason.FETCH.number(), refetched);
        }
        return rounding ? rest : 0;
    }
}
