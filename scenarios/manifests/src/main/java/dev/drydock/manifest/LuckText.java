package dev.drydock.manifest;

import dev.drydock.orchestrator.kube.Luck;
import java.util.List;
import java.util.Optional;

/** Words for pods that fit only in some orders. */
public final class LuckText {
    private static final int MOST_NAMES = 8;

    private LuckText() {}

    /** Returns a sentence; empty if all tries agree. */
    public static Optional<String> of(Luck luck) {
        if (!luck.matters()) {
            return Optional.empty();
        }
        if (luck.isRace()) {
            return Optional.of("Whether all pods fit depends on luck: they did in " + luck.racesFitting() + " of "
                    + luck.races().size() + " tries.");
        }
        return Optional.of(
                luck.racesFitting() == 0
                        ? "All pods can fit if the workloads are applied in another order."
                        : "If the workloads are applied in another order, pods of " + Omissions.listed(luck.atRisk())
                                + " may stay pending.");
    }

    /** Returns an order that fits if the given one may not, or says that none was tried. */
    public static Optional<String> note(Luck luck) {
        if (!luck.wasTried()) {
            return Optional.of("The cluster is too large to try other orders of its pods.");
        }
        List<String> order = luck.fittingOrder();
        if (order.isEmpty() || luck.racesFitting() == luck.races().size()) {
            return Optional.empty();
        }
        return Optional.of("Under kubernetes, all pods fit in a try with the order "
                + String.join(", ", order.stream().limit(MOST_NAMES).toList())
                + (order.size() > MOST_NAMES ? " and so on (--json has all)." : "."));
    }
}
