package dev.drydock.sim.service.queue;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.service.traffic.RequestTarget;

/** Publishes the dead letters of one queue to another, where they keep their key and have that queue's work. */
public final class DeadLetters implements RequestOrigin {
    private final ServiceSpec spec;
    private final RequestTarget target;
    private final RandomStream random;
    private final RequestDraw draw = new RequestDraw();
    private long sent;

    /** Creates the way to the queue or service with this specification. */
    public DeadLetters(ServiceSpec spec, RequestTarget target, RandomStream random) {
        this.spec = spec;
        this.target = target;
        this.random = random;
    }

    /** Publishes a dead letter with this key. */
    public void send(long key) {
        sent++;
        draw.key = key;
        draw.work = spec.work().sample(random);
        draw.seed = random.nextLong();
        target.begin(draw, this, 0);
    }

    /** Returns the number of dead letters that went to the queue with this name. */
    public long sentTo(String name) {
        return spec.name().equals(name) ? sent : 0;
    }

    @Override
    public void done(int tag, Ended ended, long waited) {}
}
