package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.engine.balance.Decision;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.trace.DetailListener;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows a trial of one service with balancers: its raw events, and the state of the model between them. */
abstract class BalancerWatch implements ServiceWitness, DetailListener {

    Counted counted;
    ServiceSpec spec;
    Balancers balancers;
    SimServers servers;

    final List<Request> requests = new ArrayList<>();
    final List<Attempt> attempts = new ArrayList<>();

    /** By their numbers. */
    final Map<Integer, Attempt> waiting = new HashMap<>();

    private final Map<Integer, Request> requestRows = new HashMap<>();
    private final Map<Integer, Attempt> attemptRows = new HashMap<>();
    private final Map<Errand, List<Long>> errands = new HashMap<>();
    private Attempt latest;
    private long looked;

    static final class Request {
        long arrived;
        int balancer;
        int tries;

        /** Null without an answer. */
        Ended end;
    }

    /** Its times are -1 until they have come. */
    static final class Attempt {
        Request request;
        boolean first;
        boolean waited;
        boolean over;
        int number;
        int server;
        long key;
        long begun;
        long waitedUntil = -1;
        long left = -1;
        long answerLeft = -1;
    }

    /** Reads the state of the model, which may have changed now. */
    abstract void look(long now);

    /** The state that was read last has lasted for this much of the measured time. */
    abstract void lasted(long nanos, long until);

    /** An attempt has been given its server, or none so far. */
    void directed(Attempt attempt, long now) {}

    /** An attempt leaves the balancer. */
    void leaves(Attempt attempt, long now) {}

    /** An attempt is given up while it waits. */
    void givenUp(Attempt attempt, long now) {}

    /** Adds the counts. */
    abstract void count(TrialRecord trial);

    final TrialRecord run(TrialSpec trial, long seed, Counted into) {
        TrialRun run = Trials.of(trial, seed, this, null, this);
        Object part = run.parts().stream()
                .filter(Services.class::isInstance)
                .findFirst()
                .orElseThrow();
        counted = into;
        spec = trial.services().orElseThrow().services().getFirst();
        balancers = (Balancers) read(((List<?>) read(part, "services")).getFirst(), "balancers");
        servers = (SimServers) read(balancers, "servers");
        while (run.step()) {
            advance(run.now());
        }
        advance(run.now());
        TrialRecord record = run.outcome(seed, 1).record();
        count(record);
        return record;
    }

    private void advance(long now) {
        if (servers != null) {
            if (counted.measured(looked, now) > 0) {
                lasted(counted.measured(looked, now), Math.min(now, counted.end));
            }
            looked = now;
            look(now);
        }
    }

    final List<Long> times(Errand what) {
        return errands.computeIfAbsent(what, any -> new ArrayList<>());
    }

    final double measured(List<Long> times) {
        return (double) times.stream().filter(counted::isMeasured).count();
    }

    /** Counts events for a measure that is read after all events of the last instant of the warm-up, and of the load. */
    final double betweenMarks(List<Long> times) {
        return (double) times.stream().filter(this::isBetweenMarks).count();
    }

    final boolean isBetweenMarks(long time) {
        return counted.isMeasured(time == 0 ? 0 : time - 1);
    }

    @Override
    public void accept(TraceEvent event, Object detail) {
        // Health checks have negative numbers.
        if (event.what() == TraceEvent.What.SEND
                && event.node().startsWith("api/b")
                && event.detail().matches("request \\d.*")) {
            latest.left = event.timeNanos();
            leaves(latest, latest.left);
        }
    }

    @Override
    public void arrived(long now, int service, int balancer, int number) {
        Request request = new Request();
        request.arrived = now;
        request.balancer = balancer;
        requests.add(request);
        requestRows.put(number, request);
    }

    @Override
    public void decided(long now, int service, int request, Decision decision) {
        advance(now);
        latest = new Attempt();
        latest.request = requestRows.get(request);
        latest.first = latest.request.tries++ == 0;
        latest.server = decision.chosen();
        latest.key = decision.key();
        latest.begun = now;
        attempts.add(latest);
        directed(latest, now);
    }

    @Override
    public void sent(long now, int service, int request, int attempt) {
        latest.number = attempt;
        attemptRows.put(attempt, latest);
    }

    @Override
    public void connecting(long now, int service, int attempt, Connecting what, int server, String why) {
        advance(now);
        latest = attemptRows.get(attempt);
        if (what == Connecting.WAITS) {
            latest.waited = true;
            waiting.put(attempt, latest);
        } else if (what == Connecting.CROSSED) {
            latest.answerLeft = now;
        } else if (waiting.remove(attempt) != null) {
            latest.waitedUntil = now;
            if (latest.server < 0) {
                latest.server = server;
                directed(latest, now);
            }
        }
    }

    @Override
    public void served(long now, int service, int number, Ended how, long arrived, long waited) {
        Attempt attempt = attemptRows.get(number);
        if (!attempt.over) {
            attempt.answerLeft = now;
        }
    }

    @Override
    public void ended(long now, int service, int number, Ended how) {
        Attempt attempt = attemptRows.get(number);
        boolean waited = waiting.remove(number) != null;
        advance(now);
        attempt.over = true;
        if (waited) {
            attempt.waitedUntil = now;
            givenUp(attempt, now);
        }
    }

    @Override
    public void over(long now, int service, int request, Ended how) {
        requestRows.get(request).end = how;
    }

    @Override
    public void errand(long now, int service, Errand what) {
        times(what).add(now);
    }

    @Override
    public void changed(long now, int service, int server, double speed, Condition condition) {
        advance(now);
    }

    @Override
    public void uses(long now, int service, int balancer, Servers among) {
        advance(now);
    }

    @Override
    public void service(int service, Described what) {}

    @Override
    public void opened(long now, int service, int server, int cores) {}

    @Override
    public void holds(long now, int service, int server, int present, int busy) {}
}
