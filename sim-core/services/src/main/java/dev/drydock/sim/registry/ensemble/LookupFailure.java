package dev.drydock.sim.registry.ensemble;

import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.Term;
import java.util.Optional;

/**
 * Finds out why a balancer's look-up has failed, from the state of the registry at that moment.
 *
 * @param system the name of the registry, such as {@code Consul}
 * @param rule why the look-up needed a leader; null if it needed none
 */
public record LookupFailure(String system, Term rule) {
    private static final long FIRST_ELECTION_NANOS = 1_000_000_000;

    /**
     * Returns the cause; empty during the election at the start of a trial, which a running system would have held long before.
     *
     * @param asked the last node that had the look-up
     * @param closed true if the connection was closed or refused, false if it was silent
     */
    Optional<Term> cause(Ensemble ensemble, Member asked, boolean closed) {
        boolean starting = ensemble.now() < FIRST_ELECTION_NANOS
                && ensemble.members().stream().allMatch(ensemble::hasQuorum);
        return starting ? Optional.empty() : Optional.of(find(ensemble, asked, closed));
    }

    private Term find(Ensemble ensemble, Member asked, boolean closed) {
        if (rule != null && ensemble.members().stream().noneMatch(ensemble::hasQuorum)) {
            return RegistryKind.NO_MAJORITY.of(system, rule);
        } else if (rule != null
                && ensemble.members().stream().noneMatch(each -> each.leads() && ensemble.hasQuorum(each))) {
            return RegistryKind.ELECTION.of(system, rule);
        } else if (!asked.node().isUp()) {
            return RegistryKind.NODE_DOWN.of(system);
        } else if (!asked.node().isRunning()) {
            return asked.leads() && rule != null
                    ? RegistryKind.LEADER_FROZEN.of(system, rule)
                    : RegistryKind.NODE_FROZEN.of(system);
        } else if (rule != null && !ensemble.hasQuorum(asked)) {
            return RegistryKind.NODE_CUT_OFF.of(system, rule);
        }
        return (closed ? RegistryKind.LEADER_CHANGED : RegistryKind.NO_ANSWER).of(system);
    }
}
