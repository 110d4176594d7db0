package dev.drydock.live.plan;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.protocol.hash.SplitMix;
import java.util.List;
import java.util.Optional;

/**
 * The calls that a server makes after the work of a request, and before its answer.
 *
 * @param inTurn true if each waits for the one before it
 * @param holdsCore true if the request keeps its core meanwhile
 * @param drawsAttempts true if each attempt of a request gives other work to the services that it calls
 * @param servers of its service
 * @param store the settings of its clients of the group, with one site and no script; empty if it does not call the group
 */
public record CallsPlan(
        List<Call> calls,
        boolean inTurn,
        boolean holdsCore,
        boolean drawsAttempts,
        int servers,
        Optional<StoreLoadPart> store) {
    /** No calls. */
    public static final CallsPlan NONE = new CallsPlan(List.of(), false, false, false, 1, Optional.empty());

    public CallsPlan {
        calls = List.copyOf(calls);
    }

    /** Returns true if any call goes to a service. */
    public boolean toServices() {
        return calls.stream().anyMatch(call -> call.target() instanceof ToService);
    }

    /**
     * One call.
     *
     * @param count of its requests
     * @param needed number of them that must succeed
     * @param draws among which each request chooses by its identifier: amounts of work, or {@linkplain StoreScript#code operations}
     */
    public record Call(int count, int needed, Longs draws, Target target) {
        /** Returns the draw for any number. */
        public long draw(long id) {
            return draws.around(SplitMix.mix(id) >>> 1);
        }
    }

    /** What a call goes to. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "to")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = ToService.class, name = "service"),
        @JsonSubTypes.Type(value = ToGroup.class, name = "group")
    })
    public sealed interface Target {}

    /**
     * Another service, whose balancers apply its timeouts and retries.
     *
     * @param works number of attempts that have their own work
     */
    public record ToService(String name, List<Address> balancers, Spread spread, int works) implements Target {}

    /**
     * The group.
     *
     * @param ownKeys true if a request's key replaces the drawn one, if it is one of its traffic's keys
     */
    public record ToGroup(Optional<CallerOptions> caller, boolean ownKeys) implements Target {}

    /** How a server chooses among the balancers of a service. */
    public enum Spread {
        RANDOM,
        ROUND_ROBIN,
        BY_KEY
    }
}
