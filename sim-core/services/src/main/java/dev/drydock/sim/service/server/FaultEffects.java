package dev.drydock.sim.service.server;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Condition.Reception;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.registry.Discovery;
import java.util.ArrayList;
import java.util.List;

/** Active faults of one server and their effects on its jobs. */
final class FaultEffects {
    private final SimServer server;
    private final RandomStream random;
    /** Jobs accepted by the server while it answers none. */
    private final JobList held;

    private Condition condition = Condition.WELL;
    private long downSince;
    private long since;
    private long downNanos;
    private long failedAtOnce;

    FaultEffects(SimServer server) {
        this.server = server;
        this.random = server.simulation.stream(server.streamName() + "/troubles");
        this.held = new JobList(server.jobs);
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
        Discovery discovery = server.all.discovery;
        String service = server.all.spec.name();
        Condition before = condition;
        condition = next;
        since = server.simulation.now();
        server.all.conditions.became(server.number, next);
        discovery.became(service, server.number, next);
        boolean runs = !before.down() && !next.down();
        if (next.drained() && !before.drained()) {
            discovery.leaves(service, server.number);
        }
        server.reportFreeze();
        if (next.down() && !before.down()) {
            downSince = server.simulation.now();
            discovery.down(service, server.number);
            dropAll();
        }
        if (runs && before.drained() && !next.drained()) {
            server.cameUp();
        }
        if (before.down() && !next.down()) {
            downNanos += server.simulation.now() - downSince;
            server.restarted();
            if (!next.drained()) {
                server.cameUp();
            }
        }
        if (!next.stalled()) {
            while (held.size() > 0) {
                Job job = held.take();
                server.exit(job);
                server.lose(job);
            }
        }
        server.speedChanged();
    }

    /** Empties the server. All jobs are removed before the first sender is notified, as that may end others. */
    private void dropAll() {
        List<Job> all = new ArrayList<>();
        server.drainTo(all);
        held.drainTo(all);
        for (Job job : all) {
            SimServer.met(job, Mishap.DROPPED);
            server.exit(job);
            if (condition.silent()) {
                server.lose(job);
            }
        }
        if (!condition.silent()) {
            for (Job job : all) {
                server.all.leave(job, unconnected(job, Ended.FAILED));
            }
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
            case REFUSED -> server.all.leave(job, unconnected(job, Ended.REJECTED));
            case FAILED -> {
                failedAtOnce += job.request >= Job.NOBODY ? 1 : 0;
                server.all.leave(job, Ended.FAILED);
            }
            case LOST -> server.lose(job);
            case HELD -> {
                server.enter(job);
                job.state = Job.HELD;
                held.add(job);
                server.all.observer.took(server, job);
            }
        }
        return reception != Reception.USUAL;
    }

    /** Returns true if the current answer is lost. */
    boolean losesAnswer() {
        return condition.losesAnswer(random);
    }

    /** Removes a job from those that are never answered. */
    void release(Job job) {
        held.remove(job);
    }

    long failedAtOnce() {
        return failedAtOnce;
    }

    /** Returns the total time the server has been down, in nanoseconds. */
    long downNanos() {
        return downNanos + (condition.down() ? server.simulation.now() - downSince : 0);
    }
}
