package dev.drydock.sim.service.queue.cause;

import dev.drydock.record.cause.Term;
import dev.drydock.record.course.Window;
import dev.drydock.sim.service.cause.GroupRules;
import dev.drydock.sim.service.cause.LossTimes;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** When the messages of a queue were slow or failed, to compare that with the times of the group that its handlers wait for. */
public final class GroupEvidence {
    final LossTimes waits;
    final LossTimes failures;
    private final ServiceCauses ownCalls;
    private List<GroupRules> calls = List.of();

    GroupEvidence(ServiceSpec spec, Window window) {
        this.waits = new LossTimes(spec);
        this.failures = new LossTimes(spec);
        this.ownCalls = new ServiceCauses(spec, window);
    }

    /** Returns what takes the times of the handlers' own calls to the group. */
    public ServiceCauses ownCalls() {
        return ownCalls;
    }

    /** Notes after the trial which calls to the group can have held up the handlers. */
    public void exposedTo(List<GroupRules> all) {
        calls = all;
    }

    Optional<Term> holdingUp(LossTimes times) {
        return GroupRules.holdingUp(calls, times, waits);
    }
}
