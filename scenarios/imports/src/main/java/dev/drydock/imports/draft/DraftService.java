package dev.drydock.imports.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** What is known about one service. Readers add to the lists that it returns. */
public final class DraftService {
    private final String name;
    private final Place place;
    private final Settings settings = new Settings();
    private final List<Settings> servers = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final List<Ignored> ignored = new ArrayList<>();
    private Optional<Timings> latency = Optional.empty();
    private Optional<Timings> ownTime = Optional.empty();
    private OptionalDouble rate = OptionalDouble.empty();

    /**
     * An entry of {@code calls}.
     *
     * @param service name of the called service in the same draft
     * @param settings its other keys, such as {@code fanOut}
     */
    public record Call(String service, Settings settings) {}

    DraftService(String name, Place place) {
        this.name = name;
        this.place = place;
    }

    public String name() {
        return name;
    }

    /** Where the service first appears. */
    public Place place() {
        return place;
    }

    /** Keys below the service, such as {@code proxy}, {@code balancer.policy} or {@code servers.count}. */
    public Settings settings() {
        return settings;
    }

    /** One entry for each server, with keys of {@code servers.groups} such as {@code weight}; empty if unknown. */
    public List<Settings> servers() {
        return servers;
    }

    public List<Call> calls() {
        return calls;
    }

    public List<Ignored> ignored() {
        return ignored;
    }

    /** Time from a request to its answer, with waiting and calls. */
    public Optional<Timings> latency() {
        return latency;
    }

    public void latency(Timings measured) {
        latency = Optional.of(measured);
    }

    /** Latency without the time spent in calls. */
    public Optional<Timings> ownTime() {
        return ownTime;
    }

    public void ownTime(Timings measured) {
        ownTime = Optional.of(measured);
    }

    /** Requests per second from outside, corrected for sampling; calls of other services do not count. */
    public OptionalDouble rate() {
        return rate;
    }

    public void rate(double perSecond) {
        rate = OptionalDouble.of(perSecond);
    }
}
