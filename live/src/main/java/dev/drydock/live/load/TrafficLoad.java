package dev.drydock.live.load;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.load.ResultLine.Arrived;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.hash.SplitMix;
import dev.drydock.record.Outcome;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The clients of a balanced service: requests that arrive at given times, or when the previous one has ended. */
public final class TrafficLoad extends Generator {
    private final TrafficPart part;
    private final TrafficPart.Script script;
    private final List<Arrived> over = new ArrayList<>();
    /** The requests in progress, by their identifiers. */
    private final Map<Long, WorkRequest> open = new LinkedHashMap<>();
    /** Delayed requests. */
    private final ArrayDeque<Due> waiting = new ArrayDeque<>();

    private long asked;
    private long done;

    /**
     * A request that is due.
     *
     * @param client that continues when it has ended; -1 in an open loop
     */
    private record Due(long intended, int client) {}

    /** Creates a generator that is not started. */
    public TrafficLoad(TrafficPart part) {
        super(part.bounds(), 0, part.script().arrivals(), part.script().thinks(), part.untilNanos());
        this.part = part;
        this.script = part.script();
    }

    @Override
    void start() {
        for (int client = 0; client < script.clients(); client++) {
            think(client, 0);
        }
    }

    @Override
    void arrive(int arrival) {
        admit(new Due(script.arrivals().at(arrival), -1));
    }

    private void think(int client, long from) {
        think(from, until -> admit(new Due(until, client)));
    }

    private void admit(Due due) {
        if (open.size() < part.bounds().outstanding()) {
            send(due);
        } else {
            waiting.add(due);
        }
    }

    private void send(Due due) {
        long number = asked++;
        WorkRequest.Sent sent = sent(due, number);
        loop.begun(due.intended(), sent.at());
        HeaderText headers = WorkWire.headers(
                works(number), script.keys().around(number), script.priorities().around(number));
        WorkRequest request = new WorkRequest(loop, sent, headers, how -> end(due, how));
        open.put(sent.id(), request);
        loop.connections.send(part.balancers().get(sent.balancer()), request);
    }

    private WorkRequest.Sent sent(Due due, long number) {
        return new WorkRequest.Sent(
                SplitMix.mix(part.service().hashCode()) + number,
                (int) script.balancers().around(number),
                due.intended(),
                Math.max(due.intended(), loop.now()),
                Math.max(due.intended(), part.untilNanos()) + part.patienceNanos(),
                part.patienceNanos(),
                false);
    }

    private String works(long number) {
        StringBuilder works = new StringBuilder().append(script.works().around(number));
        for (Longs attempt : script.furtherWorks()) {
            works.append(',').append(attempt.around(number));
        }
        return works.toString();
    }

    private void end(Due due, Arrived how) {
        open.remove(how.id());
        over.add(how);
        loop.metrics.ended(how.how() == Ended.OK ? Outcome.OK : Outcome.FAIL, due.intended(), loop.now());
        if (how.how() == Ended.OK) {
            done++;
        }
        if (due.client() >= 0) {
            think(due.client(), loop.now());
        }
        if (!waiting.isEmpty()) {
            // In a separate task: a request may fail immediately and end here again.
            loop.soon(() -> {
                if (!waiting.isEmpty()
                        && !loop.hasEnded()
                        && open.size() < part.bounds().outstanding()) {
                    send(waiting.remove());
                }
            });
        }
    }

    @Override
    public Progress progress() {
        return loop.call(() -> progress(asked, done, over.size() - done, open.size(), waiting.size()));
    }

    @Override
    MetricSnapshots metrics() {
        return loop.metrics.ofService(part.service(), open.size() + waiting.size(), loop.now());
    }

    @Override
    ResultLine.Head head() {
        return ResultLine.Head.of("requests", 0, loop);
    }

    /** Returns all requests at once; those in progress or held back as unanswered. */
    @Override
    List<Arrived> lines(int from) {
        if (from > 0) {
            return List.of();
        }
        List<Arrived> all = new ArrayList<>(over);
        open.values().forEach(request -> all.add(request.unanswered()));
        long number = asked;
        for (Due due : waiting) {
            all.add(sent(due, number++).unanswered(loop.now(), 0));
        }
        return all;
    }
}
