package dev.drydock.sim.service.balancer;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.trace.Tracing;
import java.util.Locale;

/**
 * Traces where one balancer's attempts go and how they end. Requests are identified by their numbers, which are reused.
 */
final class AttemptTrace {
    private static final double MILLISECOND = 1e6;

    private final Tracing tracing;
    private final String balancer;

    AttemptTrace(Tracing tracing, String balancer) {
        this.tracing = tracing;
        this.balancer = balancer;
    }

    /** Traces that an attempt is sent. */
    void sent(Job job) {
        add(What.SEND, job, String.format(Locale.ROOT, "%.3f ms of work", job.work / MILLISECOND));
    }

    /** Traces how an attempt ended for the balancer. */
    void ended(Job job, Ended ended, long now) {
        add(
                What.DELIVER,
                job,
                String.format(Locale.ROOT, "%s after %.3f ms", ended, (now - job.sentAt()) / MILLISECOND));
    }

    private void add(What what, Job job, String detail) {
        String attempt = "request " + job.request + ", attempt " + job.number() + ": ";
        tracing.tell(what, balancer, ServerSpec.name(job.server()), attempt + detail);
    }
}
