package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServiceSpec;

/**
 * What the broker and the consumers of one queue share.
 *
 * @param random for the broker's own draws
 */
public record QueueParts(
        Simulation simulation,
        ServiceSpec spec,
        SimServers servers,
        Ledger ledger,
        BrokerLatency latency,
        RandomStream random) {

    /**
     * Creates the parts of a service with a broker.
     *
     * @param times gets the times and outcomes of messages
     * @param awaited whether any publisher waits for an answer
     */
    public static QueueParts of(
            Simulation simulation,
            ServiceSpec spec,
            Window window,
            SimServers servers,
            ServiceStats times,
            boolean awaited) {
        String streams = "service/" + spec.streamName() + "/broker";
        BrokerLatency latency = new BrokerLatency(spec.balancer().latency(), simulation.stream(streams + "/network"));
        Ledger ledger = new Ledger(simulation, spec, window, times, latency, awaited);
        return new QueueParts(simulation, spec, servers, ledger, latency, simulation.stream(streams));
    }

    /** Returns the messages of the queue and the outages of its broker, as specified. */
    public QueueSpec.Contents contents() {
        return spec.contents();
    }

    /** Notes an event for the timeline, under the name of the queue. */
    public void remark(Notice notice) {
        ledger.remark(spec.name(), notice);
    }

    /** Notes an event that names a consumer of this server, or none if that is -1. */
    public void remark(Notice.Kind kind, int server, String text) {
        remark(new Notice(kind, server, false, text));
    }
}
