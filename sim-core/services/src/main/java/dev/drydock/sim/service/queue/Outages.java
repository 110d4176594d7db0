package dev.drydock.sim.service.queue;

import dev.drydock.record.Disruption;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.QueueSpec;
import java.util.List;

/** Takes the broker of a queue down and brings it back, as specified. */
public final class Outages extends RecurringFaults<QueueSpec.Outage, Broker> {
    private final String queue;

    /** Prepares the outages; none starts at the end of the load or later. */
    public Outages(QueueParts parts, long end) {
        super(
                parts.contents().outages(),
                "brokers",
                number -> parts.simulation().stream("service/" + parts.spec().streamName() + "/outages/" + number),
                end);
        this.queue = parts.spec().name();
    }

    @Override
    protected List<Integer> select(QueueSpec.Outage outage, RandomStream random) {
        return List.of(0);
    }

    @Override
    protected String text(QueueSpec.Outage outage, String who) {
        return planned(outage);
    }

    @Override
    protected Disruption disruption(QueueSpec.Outage outage) {
        return Disruption.of(Disruption.Target.BROKER, "outage", name(0));
    }

    @Override
    protected String planned(QueueSpec.Outage outage) {
        return "outage of " + queue;
    }

    @Override
    protected String name(int broker) {
        return queue;
    }

    @Override
    protected Runnable begin(QueueSpec.Outage outage, List<Integer> hit, String what) {
        Object reason = new Object();
        means().outage(reason, true);
        return () -> means().outage(reason, false);
    }
}
