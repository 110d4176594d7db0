package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import java.util.List;

/** The calls to other services that a request makes after the work at its server and before its answer. */
public record CallsSpec(
        @About(value = "Calls to other services, after the work at the server and before the answer.", byDefault = "[]")
        List<CallSpec> calls,

        @About(value = "together, or in-turn: each waits for the previous one.", byDefault = "together")
        Order callOrder,

        @About(
                value =
                        "Whether a thread (one of cores) waits for the answers of calls instead of taking other requests. Waiting uses no CPU time.",
                byDefault = "false")
        boolean holdsCore) {
    /** No calls. */
    public static final CallsSpec NONE = new CallsSpec(List.of(), Order.TOGETHER, false);

    /** When the calls of a request start. */
    public enum Order {
        TOGETHER,
        IN_TURN
    }

    public CallsSpec {
        calls = List.copyOf(calls);
        if (calls.isEmpty() && (callOrder == Order.IN_TURN || holdsCore)) {
            throw new IllegalArgumentException("callOrder and holdsCore need calls");
        }
    }

    /** Returns true if one of them calls the consensus group. */
    public boolean toGroup() {
        return calls.stream().anyMatch(CallSpec::toGroup);
    }

    /** Returns those to services and queues. */
    public List<CallSpec> toServices() {
        return calls.stream().filter(call -> !call.toGroup()).toList();
    }
}
