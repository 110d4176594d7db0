package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the update strategy of a workload, with the defaults of its kind (kubernetes, pkg/apis/apps/v1/defaults.go).
 */
final class RolloutReader {
    private static final Map<String, Strategy> DEPLOYMENT =
            new TreeMap<>(Map.of("RollingUpdate", Strategy.ROLLING_UPDATE, "Recreate", Strategy.RECREATE));
    private static final Map<String, Strategy> OTHERS =
            new TreeMap<>(Map.of("RollingUpdate", Strategy.ROLLING_UPDATE, "OnDelete", Strategy.ON_DELETE));

    private RolloutReader() {}

    static Rollout read(Manifest manifest) {
        Part spec = manifest.spec();
        return switch (manifest.kind().name()) {
            case "Deployment" -> deployment(spec.at("strategy"));
            case "StatefulSet" -> {
                Part most = spec.at("updateStrategy").at("rollingUpdate").at("maxUnavailable");
                if (most.isPresent()) {
                    most.ignored(
                            "a StatefulSet replaces one pod at a time: Kubernetes ignores this unless the feature gate"
                                    + " MaxUnavailableStatefulSet is enabled",
                            new Omission("'maxUnavailable'", "shorten the update", Concern.TIMING));
                }
                yield new Rollout(
                        type(spec.at("updateStrategy")),
                        IntOrPercent.of(0),
                        IntOrPercent.of(1),
                        spec.at("updateStrategy")
                                .at("rollingUpdate")
                                .at("partition")
                                .whole(0, 0));
            }
            case "DaemonSet" -> daemons(spec.at("updateStrategy"));
            default -> new Rollout(Strategy.ON_DELETE, IntOrPercent.of(0), IntOrPercent.of(1), 0);
        };
    }

    private static Rollout deployment(Part part) {
        Strategy strategy = part.at("type").choice(DEPLOYMENT, Strategy.ROLLING_UPDATE);
        Part rolling = part.at("rollingUpdate");
        if (strategy == Strategy.RECREATE && rolling.isPresent()) {
            rolling.error("the strategy Recreate must not have rollingUpdate");
        }
        IntOrPercent surge = amount(rolling.at("maxSurge"), Rollout.DEFAULT.maxSurge());
        IntOrPercent unavailable = amount(rolling.at("maxUnavailable"), Rollout.DEFAULT.maxUnavailable());
        if (surge.value() == 0 && unavailable.value() == 0) {
            rolling.warn(
                    "maxSurge and maxUnavailable are both 0: this is treated as maxUnavailable: 1", Concern.UPDATE);
            unavailable = IntOrPercent.of(1);
        }
        return new Rollout(strategy, surge, unavailable, 0);
    }

    private static Strategy type(Part part) {
        return part.at("type").choice(OTHERS, Strategy.ROLLING_UPDATE);
    }

    private static Rollout daemons(Part part) {
        Part rolling = part.at("rollingUpdate");
        return new Rollout(
                type(part),
                amount(rolling.at("maxSurge"), IntOrPercent.of(0)),
                amount(rolling.at("maxUnavailable"), IntOrPercent.of(1)),
                0);
    }

    /** A number of pods, or a share of them in percent. */
    static IntOrPercent amount(Part part, IntOrPercent otherwise) {
        Optional<String> text = part.canonical();
        if (text.isEmpty()) {
            return otherwise;
        }
        if (!text.get().matches("\\d{1,9}%?")) {
            part.error("expected a number of pods such as 1, or a share such as 25%, not '" + text.get() + "'");
            return otherwise;
        }
        boolean percent = text.get().endsWith("%");
        String digits = percent ? text.get().substring(0, text.get().length() - 1) : text.get();
        return new IntOrPercent(Integer.parseInt(digits), percent);
    }
}
