package dev.drydock.sim.service.server;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Entity;
import dev.drydock.sim.registry.Discovery;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Sends the health checks of an agent on a server's own machine, which take no time to travel. */
public final class DirectChecks extends Entity implements Discovery.Checks, JobSender {
    private final SimServers servers;
    /** By the number of the check. */
    private final Map<Integer, Consumer<Ended>> awaited = new HashMap<>();

    private int sent;

    /** Creates checks for the servers of one service. */
    public DirectChecks(SimServers servers) {
        super(servers.simulation);
        this.servers = servers;
    }

    @Override
    public Runnable send(int server, Consumer<Ended> answered) {
        int number = sent++;
        Job job = servers.jobs.open(this, Job.CHECK, number, server, 0, Long.MAX_VALUE);
        long handle = job.handle();
        awaited.put(number, answered);
        servers.at(server).arrive(job);
        return () -> withdraw(server, number, handle);
    }

    private void withdraw(int server, int number, long handle) {
        Job job = awaited.remove(number) == null ? null : servers.jobs.current(handle);
        if (job != null && servers.at(server).withdraw(job)) {
            servers.jobs.close(job);
        }
    }

    @Override
    public void left(Job job, Ended ended) {
        servers.simulation.schedule(this, 0, 0, job.number(), ended);
        servers.jobs.close(job);
    }

    @Override
    protected void handle(int kind, long number, Object ended) {
        Consumer<Ended> answered = awaited.remove((int) number);
        if (answered != null) {
            answered.accept((Ended) ended);
        }
    }

    @Override
    public void begun(Job job) {}

    @Override
    public void abandoned(Job job) {
        servers.jobs.close(job);
    }
}
