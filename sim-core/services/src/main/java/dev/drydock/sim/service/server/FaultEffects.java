package dev.drydock.sim.service.server;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Condition.Reception;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.registry.Discovery;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the faults of one server and the life of its process do to its jobs. */
final class FaultEffects {
    private final SimServer server;
    private final RandomStream random;
    /** Jobs accepted by the server while it answers none. */
    private final JobList held;

    /** Jobs that have arrived during a freeze, each with what withdraws it from the gate, and their work. */
    private final Map<Job, Runnable> unread = new LinkedHashMap<>();

    private double unreadWork;
    private final Life life;
    private Condition condition = Condition.WELL;
    /** The faults and the holds that it has last followed. */
    private Condition followed = Condition.WELL;

    private final Set<Hold> holds = EnumSet.noneOf(Hold.class);
    private long downSince;
    private long frozenSince;
    private long frozenNanos;
    private long since;
    private long downNanos;
    private long failedAtOnce;

    FaultEffects(SimServer server) {
        this.server = server;
        this.random = server.simulation.stream(server.streamName() + "/troubles");
        this.held = new JobList(server.jobs);

        this.life = server.life();
        this.since = server.conditionSince();
    }

    Condition condition() {
        return condition;
    }

    /** Returns when the faults last changed. */
    long since() {
        return since;
    }

    /** Sets the combined effect of the server's faults. */
    void condition(Condition next) {
        condition = next;
        since = server.simulation.now();
        if (!life.set(next.holds(), this)) {
            follow();
        }
    }

    /** Acts on a change of the faults or of the life. */
    void follow() {
        frozenNanos = frozenNanos();
        frozenSince = server.simulation.now();
        Condition before = followed;
        followed = condition;
        boolean stopsOrStarts = hasChanged(Hold.DOWN);
        boolean cutOrHealed = hasChanged(Hold.CUT_OFF);
        server.all.conditions.became(server.number, life.is(Hold.FROZEN) ? condition.frozen() : condition);
        tellDiscovery(before);
        if (stopsOrStarts && life.is(Hold.DOWN)) {
            goDown();
        } else if (stopsOrStarts) {
            restart();
        } else if (before.drained() && !condition.drained() && !life.is(Hold.DOWN)) {
            server.cameUp();
        }
        while (!condition.stalled() && held.size() > 0) {
            Job job = held.take();
            server.exit(job);
            server.lose(job);
        }
        server.speed().update();
        if (server.all.downstream != null && (stopsOrStarts || cutOrHealed)) {
            server.all.downstream.became(server.number, life);
        }
        server.all.observer.changed(server);
    }

    private boolean hasChanged(Hold hold) {
        return life.is(hold) ? holds.add(hold) : holds.remove(hold);
    }

    private void tellDiscovery(Condition before) {
        Discovery discovery = server.all.discovery;
        String service = server.all.spec.name();
        if (!condition.equals(before)) {
            discovery.became(service, server.number, condition);
        }
        if (hasChanged(Hold.FROZEN)) {
            discovery.paused(service, server.number, life.is(Hold.FROZEN));
        }
        if (condition.drained() && !before.drained()) {
            discovery.leaves(service, server.number);
        }
    }

    private void goDown() {
        downSince = server.simulation.now();
        server.all.discovery.down(server.all.spec.name(), server.number);
        dropAll();
        server.speed().wentDown();
    }

    private void restart() {
        downNanos += server.simulation.now() - downSince;
        server.restarted();
        if (condition.drained()) {
            server.all.discovery.leaves(server.all.spec.name(), server.number);
        } else {
            server.cameUp();
        }
    }

    /** Empties the server. All jobs are removed before the first sender is notified, as that may end others. */
    private void dropAll() {
        List<Job> all = new ArrayList<>();
        server.drainTo(all);
        held.drainTo(all);
        all.addAll(unread.keySet());
        unread.clear();
        unreadWork = 0;
        server.drainAwayTo(all);
        for (Job job : all) {
            SimServer.met(job, Mishap.DROPPED);
            if (job.isAtServer()) {
                server.exit(job);
            }
        }
        for (Job job : all) {
            server.all.leave(server, job, unconnected(job, Ended.FAILED));
        }
    }

    /**
     * Returns the outcome of a job whose connection is refused or breaks: for a check there is no answer, for a request
     * its own kind of failure.
     */
    private Ended unconnected(Job job, Ended request) {
        return job.request == Job.CHECK ? Ended.UNROUTED : request;
    }

    /** Returns true if a fault affects an arriving job, which is then not accepted normally. */
    boolean meets(Job job) {
        if (!life.runs() && !condition.down() && !condition.refuses() && !condition.unreachable()) {
            awaitThaw(job);
            return true;
        }
        Reception reception = condition.receive(random);
        if (reception != Reception.USUAL) {
            SimServer.met(
                    job,
                    reception == Reception.HELD
                            ? Mishap.HELD
                            : reception == Reception.FAILED ? Mishap.ERROR : Mishap.DOWN);
        }
        switch (reception) {
            case USUAL -> {}
            case REFUSED -> server.turnAway(job, unconnected(job, Ended.REJECTED));
            case FAILED -> {
                failedAtOnce += job.request >= Job.NOBODY ? 1 : 0;
                if (job.state != Job.UNREAD) {
                    server.all.observer.letGo(server);
                }
                server.turnAway(job, Ended.FAILED);
            }
            case LOST -> server.lose(job);
            case HELD -> {
                if (job.state != Job.UNREAD) {
                    server.enter(job);
                }
                job.state = Job.HELD;
                held.add(job);
                server.all.observer.took(server, job);
            }
        }
        return reception != Reception.USUAL;
    }

    /** The kernel accepts a job for a frozen process, whose own faults and rules apply when it reads the job. */
    private void awaitThaw(Job job) {

        server.enter(job);
        job.state = Job.UNREAD;
        unread.put(job, life.boot().run(() -> {
            release(job);
            server.read(job);
        }));
        unreadWork += (double) job.work;
        if (server.slowdown() != null) {
            server.slowdown().arrived(true, job.arrived);
        }
        server.all.observer.took(server, job);
    }

    double unreadWork() {
        return unreadWork;
    }

    /** Returns true if the current answer is lost. */
    boolean losesAnswer() {
        return condition.losesAnswer(random);
    }

    /** Removes a job that is held or unread. */
    void release(Job job) {
        if (job.state == Job.HELD) {
            held.remove(job);
        } else {
            unread.remove(job).run();
            unreadWork -= (double) job.work;
        }
    }

    long failedAtOnce() {
        return failedAtOnce;
    }

    long frozenNanos() {
        return frozenNanos + (holds.contains(Hold.FROZEN) ? server.simulation.now() - frozenSince : 0);
    }

    /** Returns the total time the server has been down, in nanoseconds. */
    long downNanos() {
        return downNanos + (holds.contains(Hold.DOWN) ? server.simulation.now() - downSince : 0);
    }
}
