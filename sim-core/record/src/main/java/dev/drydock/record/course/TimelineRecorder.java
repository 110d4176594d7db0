package dev.drydock.record.course;

import dev.drydock.record.Disruption;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the timeline and the faults of a trial, up to the number that a record can hold. */
public final class TimelineRecorder {

    private static final int MOST = 10_000;

    private final int most;

    private final List<TimelineEvent> events = new ArrayList<>();
    private final List<Band> bands = new ArrayList<>();

    private static final class Band {
        private final String what;
        private final Disruption disruption;
        private final long from;
        private long until = Long.MAX_VALUE;
        /** Whether it ended before time 0. */
        private boolean past;

        Band(String what, Disruption disruption, long from) {
            this.disruption = disruption;
            this.what = what;
            this.from = from;
        }
    }

    public TimelineRecorder() {
        this(MOST);
    }

    /** Keeps only this many events, and as many faults. */
    public TimelineRecorder(int most) {
        this.most = most;
    }

    /** Adds an event to the timeline. */
    public void add(long now, Kind kind, String node, long term, String text) {
        add(new TimelineEvent(now, kind, node, term, text));
    }

    /** Adds an event to the timeline. */
    public void add(TimelineEvent event) {
        if (events.size() <= most) {
            events.add(events.size() < most ? event : TimelineEvent.Mark.FULL.at(event.timeNanos(), "-"));
        }
    }

    /**
     * Keeps only what still holds, at the end of a prelude: of each node whether it runs, its role and its members,
     * and the faults that have not ended.
     */
    public void keepPresentState() {
        Set<String> seen = new HashSet<>();
        List<TimelineEvent> kept = new ArrayList<>();
        for (int i = events.size() - 1; i >= 0; i--) {
            TimelineEvent event = events.get(i);
            String aspect = switch (event.kind()) {
                case LEARNER, FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER -> "role";
                case STARTED, CRASHED, HALTED -> "process";
                case PAUSED, RESUMED -> "pause";
                default -> event.kind().name();
            };
            if (event.mark() != TimelineEvent.Mark.FULL && seen.add(event.node() + " " + aspect)) {
                kept.add(event);
            }
        }
        events.clear();
        for (int i = kept.size() - 1; i >= 0; i--) {
            events.add(kept.get(i));
        }
        bands.forEach(band -> band.past = band.until != Long.MAX_VALUE);
    }

    /** Starts a fault and returns its number for {@link #close}; -1 if there are too many. */
    public int open(long now, String what, Disruption disruption) {
        if (bands.size() == most) {
            return -1;
        }
        bands.add(new Band(what, disruption, now));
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
                .filter(band -> !band.past)
                .map(band -> new FaultBand(
                        band.what, band.from, Math.max(band.from, Math.min(band.until, end)), band.disruption))
                .toList();
    }
}
