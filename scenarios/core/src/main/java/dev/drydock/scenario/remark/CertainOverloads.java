package dev.drydock.scenario.remark;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.CallerFactory;
import dev.drydock.sim.service.load.Excess;
import dev.drydock.sim.service.load.LoadModel;
import dev.drydock.sim.service.load.TrialFindings;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.trial.TrialSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the services and queues that get more than they can serve in every variant. A sweep may go beyond the capacity on
 * purpose, and so may a scenario that has a means to shed load.
 */
final class CertainOverloads {
    /** The smallest excess so far, by the name of its tier; null before the first variant. */
    private Map<String, Excess> common;

    private boolean differs;

    /** @param chosen tells whether a key has another value than its default */
    void check(TrialSpec variant, Predicate<String> chosen) {
        if (common != null && common.isEmpty()) {
            return;
        }
        Map<String, Excess> found = new LinkedHashMap<>();
        for (Excess excess : variant.services().map(CertainOverloads::excesses).orElse(List.of())) {
            Excess before = common == null ? excess : common.get(excess.tier().name());
            if (before != null && isCertain(excess) && isNews(excess, chosen)) {
                differs |= !before.arithmetic().equals(excess.arithmetic());
                found.put(excess.tier().name(), before.share() <= excess.share() ? before : excess);
            }
        }
        common = found;
    }

    List<Remark> remarks() {
        return common == null
                ? List.of()
                : common.values().stream()
                        .map(excess -> new Remark(
                                excess.tier().key(),
                                (differs ? "is overloaded in every variant: at best, " : "is overloaded: ")
                                        + excess.arithmetic(),
                                "",
                                Remark.Kind.FORECAST))
                        .toList();
    }

    private static List<Excess> excesses(ServicesSpec services) {
        try {
            return new LoadModel(services, TrialFindings.NOTHING).excesses();
        } catch (InputException noRate) {
            // No rate gives the load that the scenario asks for, which its first trial reports.
            return List.of();
        }
    }

    /** Returns false for a load that the scenario states itself, and for the defaults, which are exactly at the capacity. */
    private static boolean isNews(Excess excess, Predicate<String> chosen) {
        ServiceSpec tier = excess.tier();
        return tier.traffic()
                        .flatMap(TrafficSpec::load)
                        .filter(load -> load >= 1)
                        .isEmpty()
                && (excess.share() > 0
                        || chosen.test((tier.queue().isPresent() ? tier.serversKey() : tier.key()) + ".work"));
    }

    private static boolean isCertain(Excess excess) {
        return !LoadModel.hasLimit(excess.tier())
                && !mayShed(excess.tier())
                && excess.senders().stream().noneMatch(CertainOverloads::mayShed);
    }

    /** A timeout is no such means, nor is the queueTimeout of a sender: it only turns the overload into errors. */
    private static boolean mayShed(ServiceSpec service) {
        return LoadModel.boundsQueue(service)
                || LoadModel.failsForGood(service)
                || service.caller()
                        .filter(caller -> !onlyWaitsAndRetries(caller))
                        .isPresent();
    }

    private static boolean onlyWaitsAndRetries(CallerFactory caller) {
        return caller instanceof CallerOptions options
                && options.hedge().isEmpty()
                && options.breaker().isEmpty()
                && options.throttle().isEmpty()
                && options.limit().isEmpty();
    }
}
