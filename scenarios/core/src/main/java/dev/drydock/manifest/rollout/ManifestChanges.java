package dev.drydock.manifest.rollout;

import static dev.drydock.report.wording.Words.code;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.scheduling.Labels;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.record.Amount;
import dev.drydock.scenario.ContainerValues;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.cure.Candidate;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.KeyLookup;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The changes of Compose files, manifests and machines that may cure an update: as settings of its scenario, and as those files
 * spell them. None removes a check, ignores failures or lowers a request, because the model cannot see what that would cost.
 */
final class ManifestChanges {
    private final Form<Scenario> keys;
    private final List<Candidate> all = new ArrayList<>();

    /** By key, and by whole setting for those with a fixed value. */
    private final Map<String, String> names = new HashMap<>();

    /** Spells the value of each number with its key. */
    private final Map<String, UnaryOperator<String>> numbers = new HashMap<>();

    /** @param failed false if the update succeeds, and only more replicas are to serve */
    ManifestChanges(Scenario scenario, Protocols protocols, List<String> workloads, boolean failed) {
        this.keys = ScenarioKeys.form(protocols);
        DeploymentSpec deployment = scenario.trial(protocols).deployment().orElseThrow();
        Deployed deployed = scenario.nodes().orElseThrow().deployed().orElseThrow();
        boolean rolls = !MissingReplicas.orchestrator(scenario).equals("compose");
        // A key of the machines would replace the Nodes, not change them.
        boolean ownMachines = !deployed.usesNodes(scenario.machines());
        for (String name : workloads) {
            deployment.workloads().stream()
                    .filter(each -> each.name().equals(name))
                    .forEach(running -> {
                        Workload workload = new Workload(
                                MissingReplicas.updated(deployment, name).orElse(running),
                                place(deployed, name),
                                workloads.size() > 1 ? " for " + code(name) : "");
                        if (failed) {
                            workload.spec
                                    .kube()
                                    .filter(terms -> ownMachines)
                                    .ifPresent(terms -> label(
                                            deployment.machines().machines().getFirst(), terms));
                            workload.toSucceed(rolls);
                        } else if (rolls) {
                            workload.toKeepServing();
                        }
                    });
        }
        if (ownMachines && (failed || !all.isEmpty())) {
            machines(deployment.machines().machines(), rolls);
        }
    }

    List<Candidate> all() {
        return List.copyOf(all);
    }

    /** Returns nothing for a setting that only keeps a value of the files. */
    String spelled(String keyOrSetting) {
        String[] sides = keyOrSetting.split("=", 2);
        return sides.length == 2 && numbers.containsKey(sides[0])
                ? numbers.get(sides[0]).apply(sides[1])
                : names.getOrDefault(keyOrSetting, "");
    }

    /** An edit of the files changes both versions, unless the new one has its own files or settings. */
    private static String place(Deployed deployed, String name) {
        for (int i = 0; i < deployed.changes().size(); i++) {
            if (deployed.changes().get(i).what() instanceof Deployed.What.Update update
                    && update.workload().equals(name)
                    // A path cannot have a name with a dot.
                    && (update.to().isPresent() || hasSettings(update.with()) || name.contains("."))) {
                return "nodes.changes[" + i + "].with.";
            }
        }
        return "nodes.containers." + name + ".";
    }

    private static boolean hasSettings(ContainerValues values) {
        return values.health().isPresent()
                || values.probes().isPresent()
                || !values.resources().equals(ContainerValues.NONE.resources())
                || !values.terms().equals(ContainerValues.NONE.terms());
    }

    private void machines(List<MachineSpec> machines, boolean usesAll) {
        MachineSpec first = machines.getFirst();
        if (usesAll) {
            raise(
                    "machines.count",
                    true,
                    List.of(),
                    "" + machines.size(),
                    "more machines",
                    count -> count + " machines");
        }
        raise(
                "machines.cpu",
                true,
                List.of(),
                "" + Math.max(1, first.capacity().cpuMillis() / 1000),
                "more cores",
                cores -> cores + " cores per machine");
        raise(
                "machines.memory",
                true,
                List.of(),
                size(first.capacity().memoryBytes()),
                "more memory",
                size -> size + " of memory per machine");
    }

    /** Gives the machines, which are alike, the labels that a node selector asks for. */
    private void label(MachineSpec machine, KubeTerms terms) {
        Map<String, String> has = Labels.of(machine);
        Map<String, String> labels = new TreeMap<>(machine.labels());
        List<String> added = new ArrayList<>();
        terms.nodeSelector().forEach((name, value) -> {
            if (!has.containsKey(name)) {
                labels.put(name, value);
                added.add("the label " + code(name + "=" + value));
            }
        });
        if (!added.isEmpty()) {
            set(
                    "machines.labels",
                    YamlPrinter.flow(labels),
                    List.of(),
                    "labels",
                    String.join(" and ", added) + " on all machines");
        }
    }

    private void set(String key, String value, List<String> kept, String name, String spelling) {
        List<String> set = new ArrayList<>(kept);
        set.add(key + "=" + value);
        all.add(new Candidate(key, false, set, "", Candidate.Direction.EITHER, false, 1, false));
        names.put(key, name);
        names.put(set.getLast(), spelling);
    }

    private static String size(long bytes) {
        return bytes % (1 << 30) == 0 ? (bytes >> 30) + "GiB" : Math.max(1, bytes >> 20) + "MiB";
    }

    private void raise(
            String key, boolean capacity, List<String> kept, String from, String name, UnaryOperator<String> spelling) {
        all.add(new Candidate(key, capacity, kept, from, Candidate.Direction.UP, true, 1, false));
        names.put(key, name);
        numbers.put(key, spelling);
    }

    /** Adds the changes of one workload. */
    private final class Workload {
        private final WorkloadSpec spec;
        private final ContainerSpec container;
        private final SwarmTerms swarm;
        private final String place;
        private final String whose;

        Workload(WorkloadSpec spec, String place, String whose) {
            this.spec = spec;
            this.container = spec.containers().getFirst();
            this.swarm = spec.swarm().orElse(SwarmTerms.DEFAULT);
            this.place = place;
            this.whose = whose;
        }

        void toSucceed(boolean rolls) {
            spec.kube().ifPresentOrElse(this::ofManifest, () -> ofStack(rolls));
            if (container.limits().memoryBytes() > 0) {
                String name = spec.kube().isPresent() ? "`resources.limits.memory: " : "a memory limit of `";
                String unit = spec.kube().isPresent() ? "i" : "";
                raise(
                        place + "memoryLimit",
                        true,
                        List.of(),
                        size(container.limits().memoryBytes()),
                        "the memory limit" + whose,
                        size -> name + size.replace("iB", unit) + "`" + whose);
            }
        }

        private void ofManifest(KubeTerms terms) {
            if (container.startup().isPresent()) {
                number(
                        "probes.startup.failureThreshold",
                        List.of(),
                        "" + container.startup().get().retries(),
                        "startupProbe.failureThreshold");
            } else if (container.liveness().isPresent()) {
                raise(
                        place + "probes.startup.failureThreshold",
                        false,
                        List.of(),
                        "3",
                        "a `startupProbe`" + whose,
                        count -> "a `startupProbe` (`failureThreshold: " + count + "`)" + whose);
            }
            if (spec.kind() == WorkloadSpec.Kind.REPLICATED) {
                raise(
                        place + "progressDeadline",
                        false,
                        List.of(),
                        seconds(terms.progressDeadlineNanos()) + "s",
                        "`progressDeadlineSeconds`" + whose,
                        time -> "`progressDeadlineSeconds: "
                                + seconds(Math.round(
                                        Amount.parse(time).orElseThrow().value())) + "`" + whose);
            }
            if (terms.rollout().strategy() == KubeTerms.Strategy.ON_DELETE) {
                if (spec.kind() != WorkloadSpec.Kind.REPLICATED) {
                    fixed("rollout.strategy", "rolling-update", List.of(), "`updateStrategy.type: RollingUpdate`");
                }
            } else if (maySurge()) {
                rolling(0, 1);
                if (spec.kind() == WorkloadSpec.Kind.REPLICATED
                        && terms.rollout().strategy() != KubeTerms.Strategy.RECREATE) {
                    fixed("rollout.strategy", "recreate", List.of(), "`strategy.type: Recreate`");
                }
            }
        }

        private void ofStack(boolean rolls) {
            container
                    .health()
                    .ifPresent(check -> number(
                            "health.startPeriod",
                            kept("health", "startPeriod", check, HealthCheck.DOCKER),
                            Math.max(10, seconds(check.startPeriodNanos())) + "s",
                            "healthcheck.start_period"));
            if (rolls && swarm.update().order() == SwarmTerms.Order.START_FIRST) {
                order("stop-first");
            }
            if (rolls && swarm.maxReplicasPerNode() > 0) {
                number("maxPerMachine", List.of(), "" + swarm.maxReplicasPerNode(), "placement.max_replicas_per_node");
            }
        }

        void toKeepServing() {
            if (spec.kube().isEmpty()) {
                if (swarm.update().order() == SwarmTerms.Order.STOP_FIRST) {
                    order("start-first");
                }
                if (container.health().isEmpty()) {
                    fixed("health", "{}", List.of(), "a `healthcheck`");
                }
            } else if (maySurge()) {
                rolling(1, 0);
                if (container.readiness().isEmpty()) {
                    fixed("probes.readiness", "{}", List.of(), "a `readinessProbe`");
                }
            }
        }

        private boolean maySurge() {
            return spec.kind() == WorkloadSpec.Kind.REPLICATED || spec.kind() == WorkloadSpec.Kind.GLOBAL;
        }

        private void rolling(int surge, int unavailable) {
            boolean rolls = spec.kube().orElseThrow().rollout().strategy() == KubeTerms.Strategy.ROLLING_UPDATE;
            String limits = "{maxSurge: " + surge + ", maxUnavailable: " + unavailable + "}";
            fixed(
                    "rollout",
                    limits,
                    List.of(),
                    (rolls ? "" : "`strategy.type: RollingUpdate`, ") + code("rollingUpdate: " + limits));
        }

        private void order(String order) {
            fixed(
                    "update.order",
                    order,
                    kept("update", "order", swarm.update(), SwarmTerms.Update.DEFAULT),
                    code("update_config.order: " + order));
        }

        private void fixed(String key, String value, List<String> kept, String spelling) {
            set(place + key, value, kept, spelling.replaceFirst(":.*", "`") + whose, spelling + whose);
        }

        private void number(String key, List<String> kept, String from, String name) {
            raise(place + key, false, kept, from, code(name) + whose, value -> code(name + ": " + value) + whose);
        }

        /** Returns the setting that keeps the rest of a block, because a scenario replaces that of the files as a whole. */
        @SuppressWarnings("unchecked") // The caller knows the type of the key's values.
        private <T> List<String> kept(String block, String changed, T value, T usual) {
            Form<T> form = (Form<T>) KeyLookup.key(keys, List.of("nodes", "containers", spec.name(), block))
                    .orElseThrow()
                    .form();
            Map<?, ?> defaults = (Map<?, ?>) form.print(usual);
            Map<Object, Object> rest = new LinkedHashMap<>();
            ((Map<?, ?>) form.print(value)).forEach((key, each) -> {
                if (!key.equals(changed) && !each.equals(defaults.get(key))) {
                    rest.put(key, each);
                }
            });
            return rest.isEmpty() ? List.of() : List.of(place + block + "=" + YamlPrinter.flow(rest));
        }
    }

    private static long seconds(long nanos) {
        return (long) Math.ceil(nanos / 1e9);
    }
}
