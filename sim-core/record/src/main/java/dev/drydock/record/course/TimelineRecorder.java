package dev.drydock.record.course;

import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.List;

/** Collects the timeline and the faults of a trial, up to the number that a record can hold. */
public final class TimelineRecorder {
    /** Text of the remark with which a timeline ends that has no room for more. */
    public static final String FULL = "later events are not recorded";

    /** Text of the remark, on one of its servers, from which on the crashes of a queue's consumers are missing. */
    public static final String CRASHES_FULL = "later crashes by poison are not listed";

    private static final int MOST = 10_000;

    private final List<TimelineEvent> events = new ArrayList<>();
    private final List<Band> bands = new ArrayList<>();

    private static final class Band {
        private final String what;
        private final long from;
        private long until = Long.MAX_VALUE;

        Band(String what, long from) {
            this.what = what;
            this.from = from;
        }
    }

    /** Adds an event to the timeline. */
    public void add(long now, Kind kind, String node, long term, String text) {
        if (events.size() < MOST) {
            events.add(new TimelineEvent(now, kind, node, term, text));
        } else if (events.size() == MOST) {
            events.add(new TimelineEvent(now, Kind.REMARK, "-", 0, FULL));
        }
    }

    /** Starts a fault and returns its number for {@link #close}; -1 if there are too many. */
    public int open(long now, String what) {
        if (bands.size() == MOST) {
            return -1;
        }
        bands.add(new Band(what, now));
        return bands.size() - 1;
    }

    /** Ends a fault. */
    public void close(long now, int band) {
        if (band >= 0 && bands.get(band).until == Long.MAX_VALUE) {
            bands.get(band).until = now;
        }
    }

    /** Returns the timeline, in the order in which events were added. */
    public List<TimelineEvent> timeline() {
        return events;
    }

    /** Returns all faults; those that have not ended last until {@code end}. */
    public List<FaultBand> bands(long end) {
        return bands.stream()
                .map(band -> new FaultBand(band.what, band.from, Math.max(band.from, Math.min(band.until, end))))
                .toList();
    }
}
