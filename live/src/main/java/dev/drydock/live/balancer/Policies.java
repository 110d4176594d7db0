package dev.drydock.live.balancer;

import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.Plans;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import java.util.List;
import java.util.ServiceLoader;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds balancing policies, and checks that they can be used live. */
public final class Policies {
    private Policies() {}

    /**
     * Returns the events that the policy of a plan needs.
     *
     * @throws IllegalArgumentException when there is no such policy or its options are invalid; the message is for the
     *     user
     */
    static List<Hears> neededEvents(BalancerPart part) {
        return neededEvents(provider(part.policy()), part.options());
    }

    /**
     * Creates the policy of a plan.
     *
     * @throws IllegalArgumentException when it cannot be used live; the message is for the user
     */
    static Policy create(BalancerPart part, Setup setup) {
        PolicyProvider<?> provider = provider(part.policy());
        requireAvailable(part, neededEvents(provider, part.options()));
        return made(provider, part, setup);
    }

    private static PolicyProvider<?> provider(String name) {
        SortedSet<String> names = new TreeSet<>();
        for (PolicyProvider<?> provider : ServiceLoader.load(PolicyProvider.class)) {
            if (provider.name().equals(name)) {
                return provider;
            }
            names.add(provider.name());
        }
        throw new IllegalArgumentException("unknown policy '" + name + "'; use one of " + String.join(", ", names));
    }

    private static <O extends Record> List<Hears> neededEvents(PolicyProvider<O> provider, JsonNode options) {
        return provider.hears(bound(provider, options));
    }

    private static <O extends Record> Policy made(PolicyProvider<O> provider, BalancerPart part, Setup setup) {
        O options = bound(provider, part.options());
        return part.priorities()
                .policy(() -> provider.create(options, setup), provider.weights(options) == Policy.Weights.CONFIGURED);
    }

    /** Returns the given options, completed with the defaults. */
    @SuppressWarnings("unchecked") // The class is that of the provider's own record.
    private static <O extends Record> O bound(PolicyProvider<O> provider, JsonNode options) {
        O usual = provider.defaults();
        if (options == null || options.isNull()) {
            return usual;
        }
        try {
            ObjectNode all = Plans.json().valueToTree(usual);
            options.properties().forEach(each -> all.set(each.getKey(), each.getValue()));
            return (O) Plans.json().treeToValue(all, usual.getClass());
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "invalid options for policy " + provider.name() + ": " + e.getOriginalMessage(), e);
        }
    }

    private static void requireAvailable(BalancerPart part, List<Hears> hears) {
        if (part.board().isPresent()) {
            return;
        }
        if (hears.contains(Hears.WORK)) {
            throw new IllegalArgumentException("the policy " + part.policy()
                    + " needs the remaining work of every server at all times, which cannot be known in a live run;"
                    + " let servers report it periodically (information: { refresh: 100ms })");
        }
        if (hears.contains(Hears.REQUESTS) && part.count() > 1) {
            throw new IllegalArgumentException("the policy " + part.policy()
                    + " needs the number of requests at every server at all times, which " + part.count()
                    + " balancers cannot know in a live run; let servers report it periodically"
                    + " (information: { refresh: 100ms }), or use one balancer");
        }
    }
}
