package dev.drydock.player.services;

import dev.drydock.player.services.ServiceLandmarks.Found;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.text.CountText;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Answers the questions of a page about the services of a trial, as JSON. Requests have numbers from 1 in the order of
 * their arrival, servers have numbers from 0 in the order of the overview, and times are in nanoseconds.
 */
public final class ServicesDesk {
    private static final int MOST_BANDS = 2_000;

    private final ServiceTape tape;
    private final Requests requests;
    private final Attempts attempts;
    private final ServiceLandmarks landmarks;
    private final RequestStory stories;

    /** Creates the desk for a tape, which may still grow. */
    public ServicesDesk(ServiceTape tape) {
        this.tape = tape;
        this.requests = tape.requests();
        this.attempts = tape.attempts();
        this.landmarks = new ServiceLandmarks(tape);
        this.stories = new RequestStory(tape);
    }

    /** Describes the services, their servers and the recorded part of the trial. */
    public String servicesOverview() {
        List<Object> services = new ArrayList<>();
        tape.services()
                .forEach(service -> services.add(JsonMap.of(
                        "name", service.name(),
                        "balancers", service.balancers(),
                        "policy", service.policy(),
                        "rule", service.rule())));
        List<Object> servers = new ArrayList<>();
        tape.lanes()
                .forEach(lane -> servers.add(JsonMap.of(
                        "name",
                        lane.name(),
                        "service",
                        lane.service(),
                        "cores",
                        lane.cores(),
                        "opened",
                        lane.opened())));
        int failed = 0;
        for (int row = 0; row < requests.count(); row++) {
            failed += landmarks.is("failed", row) ? 1 : 0;
        }
        return JsonText.inScript(JsonMap.of(
                "services", services,
                "servers", servers,
                "from", tape.from(),
                "until", tape.until(),
                "requests", requests.count(),
                "failed", failed,
                "slow", requests.count() == 0 ? 0 : landmarks.slowNanos(),
                "partial", partial(),
                "bands", new Bands(tape).first(MOST_BANDS)));
    }

    private String partial() {
        if (tape.isCut()) {
            return "Shows the first " + CountText.grouped(requests.count()) + " requests"
                    + (tape.from() > 0 ? " from " + Figures.time(tape.from()) + " on" : "") + ", until "
                    + Figures.time(tape.until()) + ". Later ones are left out, as there are too many.";
        }
        return tape.from() > 0 ? "Shows the requests from " + Figures.time(tape.from()) + " on." : null;
    }

    /** Returns the queues and latencies for drawing; see {@link QueueColumns} for the layout. */
    public byte[] servicesColumns() {
        return QueueColumns.of(tape);
    }

    /** Describes every server at a time, and names the latest request that had arrived; 0 if there is none. */
    public String servicesAt(double nanos) {
        long time = Math.max(tape.from(), (long) nanos);
        int[] usedBy = new int[tape.lanes().size()];
        Uses uses = tape.uses();
        for (int row = 0; row < uses.count() && uses.time(row) <= time; row++) {
            usedBy[uses.lane(row)] += uses.used(row) ? 1 : -1;
        }
        List<Object> servers = new ArrayList<>();
        for (int number = 0; number < usedBy.length; number++) {
            Lane lane = tape.lanes().get(number);
            int row = lane.at(time);
            int state = lane.stateAt(time);
            int held = row < 0 ? 0 : lane.requests(row);
            int busy = row < 0 ? 0 : lane.busy(row);
            servers.add(JsonMap.of(
                    "waiting",
                    held - busy,
                    "inService",
                    busy,
                    "speed",
                    state < 0 ? 0 : lane.speed(state),
                    "fault",
                    state < 0 ? "not started" : tape.fault(lane.fault(state)),
                    "usedBy",
                    usedBy[number]));
        }
        return JsonText.inScript(JsonMap.of("time", time, "request", requests.by(time), "servers", servers));
    }

    /**
     * Tells the story of a request: each attempt with the servers that the balancer looked at, why it chose one, and what
     * became of it.
     *
     * @throws InputException if there is no such request
     */
    public String servicesRequest(int number) {
        int row = number - 1;
        if (row < 0 || row >= requests.count()) {
            throw new InputException(
                    requests.count() == 0
                            ? "no request arrived in this trial"
                            : "the request must be from 1 to " + requests.count() + ", not " + number);
        }
        Map<String, Object> story = stories.of(row);
        story.put("slow", landmarks.is("slow", row));
        Map<String, Object> next = JsonMap.of();
        Map<String, Object> previous = JsonMap.of();
        for (String what : new String[] {"any", "slow", "failed", "retried"}) {
            next.put(what, landmarks.request(what, row, true) + 1);
            previous.put(what, landmarks.request(what, row, false) + 1);
        }
        story.put("next", next);
        story.put("previous", previous);
        return JsonText.inScript(story);
    }

    /**
     * Finds the next or previous moment of a kind, strictly after or before a time: a request that is {@code slow}, {@code
     * failed}, {@code retried} or {@code any}; {@code ejected}, a balancer that stops using a server; {@code fault}, a
     * server that fails or recovers; {@code longest}, the longest queue of the time after or before.
     *
     * @return JSON {@code null} if there is none
     * @throws InputException if there is no such kind
     */
    public String servicesFind(String what, double nanos, boolean forward) {
        long time = (long) nanos;
        Found found = switch (what) {
            case "any", "slow", "failed", "retried" -> request(what, time, forward);
            case "ejected" -> landmarks.ejected(time, forward);
            case "fault" -> landmarks.fault(time, forward);
            case "longest" -> landmarks.longest(time, forward);
            default ->
                throw new InputException("what to find must be any, slow, failed, retried, ejected, fault or"
                        + " longest, not '" + what + "'");
        };
        return found == null
                ? "null"
                : JsonText.inScript(JsonMap.of(
                        "time",
                        found.time(),
                        "request",
                        found.request() + 1,
                        "server",
                        found.lane(),
                        "text",
                        found.text()));
    }

    private Found request(String what, long time, boolean forward) {
        int row = landmarks.request(what, forward ? requests.by(time) - 1 : requests.by(time - 1), forward);
        if (row < 0) {
            return null;
        }
        int attempt = requests.lastAttempt(row);
        Ended how = requests.how(row);
        String latency = how == null ? "is not over" : "ended after " + Figures.time(requests.latency(row));
        return new Found(
                requests.arrived(row),
                row,
                attempt < 0 ? -1 : attempts.lane(attempt),
                "Request " + (row + 1) + " " + latency + ".");
    }
}
