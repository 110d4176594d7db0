package dev.drydock.sim.service.queue;

import dev.drydock.engine.Timer;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.ServerObserver;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Runs a consumer on each core of each server of a queue, and tells it what happens to its process. */
public final class Consumers implements ServerObserver {
    private final QueueParts parts;
    private final Broker broker;
    /** By server; null until it has started. */
    private final List<Host> hosts = new ArrayList<>();

    /** The process of one server. */
    private final class Host {
        private final SimServer server;
        private final List<Consumer> consumers = new ArrayList<>();
        /** Set while poison keeps it down. */
        private final Timer restart = parts.simulation().timer(this::update);

        Host(SimServer server) {
            this.server = server;
            OptionalLong downTime = parts.contents()
                    .poison()
                    .map(QueueSpec.Poison::crashForNanos)
                    .orElse(OptionalLong.empty());
            for (int core = 0; core < server.spec().cores(); core++) {
                Consumer consumer = broker.consumer(server, core);
                downTime.ifPresent(nanos -> consumer.crash = () -> crash(nanos));
                consumers.add(consumer);
            }
        }

        private void crash(long nanos) {
            parts.remark("a poison message crashes " + ServerSpec.name(server.number()));
            restart.arm(nanos);
            update();
        }

        void update() {
            Condition now = server.condition();
            boolean cutOff = now.stalled() && now.loses() >= 1;
            for (Consumer consumer : consumers) {
                if (now.down() || restart.isArmed()) {
                    consumer.ends(false, now.silent() || cutOff);
                } else {
                    consumer.runs(server.rate() == 0 || cutOff, now.refuses() || now.drained());
                }
            }
        }
    }

    public Consumers(QueueParts parts, Broker broker) {
        this.parts = parts;
        this.broker = broker;
    }

    private Host host(int server) {
        return server < hosts.size() ? hosts.get(server) : null;
    }

    @Override
    public void cameUp(SimServer server) {
        while (hosts.size() <= server.number()) {
            hosts.add(null);
        }
        if (host(server.number()) == null) {
            hosts.set(server.number(), new Host(server));
            changed(server);
        }
    }

    @Override
    public void changed(SimServer server) {
        Host host = host(server.number());
        if (host != null) {
            host.update();
        }
    }

    /** Notes that the process of a server exits by itself after its stop signal, so that its consumers close first. */
    public void exits(int server) {
        Host host = host(server);
        if (host != null) {
            host.consumers.forEach(consumer -> consumer.ends(true, false));
        }
    }

    @Override
    public void opened(SimServer server) {}

    @Override
    public void took(SimServer server, Job job) {}

    @Override
    public void letGo(SimServer server) {}

    @Override
    public void answers(SimServer server, Job job, Ended ended) {}
}
