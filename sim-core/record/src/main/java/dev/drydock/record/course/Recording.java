package dev.drydock.record.course;

import dev.drydock.record.Bottleneck;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.Track;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects from the parts of a finished trial their tracks, and what became of their requests. */
public final class Recording {
    private final List<Track> tracks = new ArrayList<>();
    private final List<Bottleneck> bottlenecks = new ArrayList<>();
    private final List<Accounting> accounts = new ArrayList<>();
    private final Map<String, Double> withUnanswered = new TreeMap<>();
    private RunningCheck check;
    private long omitted;

    /** Adds a quantity over time. */
    public void add(Track track) {
        tracks.add(track);
    }

    /** Adds the requests that a part was offered. */
    public void add(Accounting requests) {
        accounts.add(requests);
    }

    /** Adds a service or queue that could not keep up. */
    public void add(Bottleneck bottleneck) {
        bottlenecks.add(bottleneck);
    }

    /** Returns the services and queues that could not keep up. */
    public List<Bottleneck> bottlenecks() {
        return bottlenecks;
    }

    /** Returns the tracks in the order in which they were added. */
    public List<Track> tracks() {
        return tracks;
    }

    /** Returns the map behind {@link dev.drydock.record.TrialOutcome#withUnanswered}, to be added to. */
    public Map<String, Double> withUnanswered() {
        return withUnanswered;
    }

    /** Returns whether all requests are accounted for; empty if the trial has neither clients nor traffic. */
    public Optional<Verdict> accounted() {
        return accounts.isEmpty() ? Optional.empty() : Optional.of(Accounting.verdict(accounts));
    }

    /** Records that the history was checked while the trial ran, and how many of its operations were not kept. */
    public void checked(RunningCheck finished, long notKept) {
        check = finished;
        omitted = notKept;
    }

    /** Returns the check of the history; empty if that is still to be made. */
    public Optional<RunningCheck> check() {
        return Optional.ofNullable(check);
    }

    /** Returns {@link dev.drydock.record.History#omitted}. */
    public long omitted() {
        return omitted;
    }
}
