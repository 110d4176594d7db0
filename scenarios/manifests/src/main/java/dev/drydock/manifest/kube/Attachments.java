package dev.drydock.manifest.kube;

import dev.drydock.manifest.Imported;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.KubeTerms.Autoscaler;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects Services, autoscalers and disruption budgets, and attaches them to their workloads after all files have been
 * read.
 */
final class Attachments {
    private static final Map<String, Boolean> EVICTS_UNREADY =
            new TreeMap<>(Map.of("AlwaysAllow", true, "IfHealthyBudget", false));

    private final Map<String, Runnable> all = new LinkedHashMap<>();
    private final List<Imported.Route> routes = new ArrayList<>();
    private final List<DisruptionBudget> budgets = new ArrayList<>();
    private final Set<String> routeNames = new HashSet<>();
    private final Map<String, WorkloadReference> references = new LinkedHashMap<>();
    private final Workloads workloads;

    /**
     * @param workloads still empty; filled before {@link #attach} is called
     */
    Attachments(Workloads workloads) {
        this.workloads = workloads;
    }

    static boolean reads(Manifest manifest) {
        return manifest.is("Service") || manifest.is("HorizontalPodAutoscaler") || manifest.is("PodDisruptionBudget");
    }

    /** Adds an object; it replaces an earlier one with the same name. */
    void add(Manifest manifest) {
        all.remove(manifest.key());
        references.remove(manifest.key());
        switch (manifest.kind().name()) {
            case "Service" -> service(manifest);
            case "HorizontalPodAutoscaler" -> autoscaler(manifest);
            default -> budget(manifest);
        }
    }

    /** Attaches everything to its workloads. */
    void attach() {
        all.values().forEach(Runnable::run);
    }

    List<Imported.Route> routes() {
        return routes;
    }

    List<DisruptionBudget> budgets() {
        return budgets;
    }

    List<WorkloadReference> references() {
        return List.copyOf(references.values());
    }

    private void refer(Manifest from, Part place, Selector selector) {
        if (!selector.requirements().isEmpty()) {
            references.put(
                    from.key(),
                    WorkloadReference.of(
                            from, place, "pod with " + selector.described(), in -> workloads.chosen(in, selector)));
        }
    }

    private void service(Manifest manifest) {
        Part spec = manifest.spec();
        Part chooser = spec.at("selector");
        TreeSet<Integer> ports = new TreeSet<>();
        for (Part port : spec.at("ports").each()) {
            ports.add(port.at("port").whole(0, 0));
            port.at("name");
            port.at("protocol");
            port.at("targetPort");
        }
        boolean isAlias = spec.at("type").text("").equals("ExternalName");
        if (!chooser.isPresent()) {
            manifest.root().harmless("it has no selector, so its endpoints are unknown");
            return;
        }
        Selector selector = Selector.ofLabels(chooser);
        String namespace = manifest.namespace();
        String name = manifest.name();
        if (!isAlias) {
            refer(manifest, chooser, selector);
        }
        all.put(manifest.key(), () -> {
            List<Workloads.Running> chosen = workloads.chosen(namespace, selector);
            routes.add(new Imported.Route(
                    routeNames.add(name) ? name : namespace + "-" + name,
                    chosen.stream().map(each -> each.workload().name()).toList(),
                    List.copyOf(ports)));
        });
    }

    private void autoscaler(Manifest manifest) {
        Part target = manifest.spec().at("scaleTargetRef");
        target.at("apiVersion");
        String kind = target.at("kind").text("");
        String name = target.at("name").text("");
        String namespace = manifest.namespace();
        Autoscaler autoscaler = AutoscalerReader.read(manifest);
        Part place = target.emptied();
        references.put(
                manifest.key(),
                WorkloadReference.of(
                        manifest,
                        target,
                        kind + " '" + name + "'",
                        in -> workloads.named(kind, in, name).stream().toList()));
        all.put(
                manifest.key(),
                () -> workloads.named(kind, namespace, name).ifPresent(scaled -> {
                    if (kind.equals("DaemonSet") || kind.equals("Pod")) {
                        place.error("a " + kind + " cannot be scaled");
                    } else {
                        place.objectFindings().belongTo(scaled.workload().name());
                        workloads.scale(scaled, autoscaler);
                    }
                }));
    }

    private void budget(Manifest manifest) {
        Part spec = manifest.spec();
        Optional<IntOrPercent> least = amount(spec.at("minAvailable"));
        Optional<IntOrPercent> most = amount(spec.at("maxUnavailable"));
        if (least.isPresent() && most.isPresent()) {
            spec.at("maxUnavailable").error("a budget must have either minAvailable or maxUnavailable, not both");
            return;
        }
        boolean evictsUnready = spec.at("unhealthyPodEvictionPolicy").choice(EVICTS_UNREADY, false);
        Part chooser = spec.at("selector");
        if (!chooser.isPresent()) {
            spec.warn("the budget has no effect: it needs a selector");
            return;
        }
        if (least.isEmpty() && most.isEmpty()) {
            spec.warn("the budget allows no eviction: it has neither minAvailable nor maxUnavailable");
        }
        String name = manifest.name();
        Budget budget = new Budget(least, most, evictsUnready);
        Selector selector = Selector.of(chooser);
        String namespace = manifest.namespace();
        Part place = chooser.emptied();
        refer(manifest, chooser, selector);
        all.put(manifest.key(), () -> protect(budget, selector, namespace, name, place));
    }

    private void protect(Budget budget, Selector selector, String namespace, String name, Part place) {
        List<Workloads.Running> chosen = workloads.chosen(namespace, selector);
        DisruptionBudget added = new DisruptionBudget(
                namespace,
                name,
                budget,
                chosen.stream().map(each -> each.workload().name()).toList(),
                selector.requirements());
        budgets.add(added);
        for (Workloads.Running each : chosen) {
            if (workloads.isProtected(each) && added.ofSinglePods().isEmpty()) {
                place.warn(
                        "pods of '" + each.manifest().name()
                                + "' have two budgets: the API server refuses to evict such pods, and draining their node fails");
            }
            workloads.protect(each, budget);
        }
    }

    private static Optional<IntOrPercent> amount(Part part) {
        return part.isPresent() ? Optional.of(RolloutReader.amount(part, IntOrPercent.of(0))) : Optional.empty();
    }
}
