package dev.drydock.sim.service.queue.cause;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Finds out whether handlers fail because a service is down. */
public final class FailedCalls {
    private final List<Callee> callees = new ArrayList<>();
    private long failures;

    private static final class Callee {
        private final String name;
        private final boolean inContainers;
        private final BooleanSupplier isDown;
        /** Number of attempts that failed while it was down. */
        private long failures;
        /** Number of further attempts at a message that failed while it was down. */
        private long futile;

        Callee(String name, boolean inContainers, BooleanSupplier isDown) {
            this.inContainers = inContainers;
            this.name = name;
            this.isDown = isDown;
        }

        /** Replicas can be gone for many reasons, which the causes of that service name. */
        Term why() {
            Term down = MessageKind.CALLEE_DOWN.of(name);
            return inContainers ? down : CommonKind.OWNED.of(down, "servers.faults", name);
        }
    }

    /** Adds a service without which no handler succeeds. */
    public void needs(String name, boolean inContainers, BooleanSupplier isDown) {
        callees.add(new Callee(name, inContainers, isDown));
    }

    /** Notes that a handler has failed in its calls, at the first attempt or at a further one. */
    public void failed(boolean again) {
        failures++;
        for (int at = 0; at < callees.size(); at++) {
            Callee callee = callees.get(at);
            if (callee.isDown.getAsBoolean()) {
                callee.failures++;
                callee.futile += again ? 1 : 0;
            }
        }
    }

    /**
     * Blames the service that was down during most failures.
     *
     * @param lasting true if it must also have outlasted the pauses between the attempts at a message
     */
    public Optional<Term> outage(boolean lasting) {
        return callees.stream()
                .filter(callee -> 2 * (lasting ? callee.futile : callee.failures) > failures)
                .findFirst()
                .map(Callee::why);
    }
}
