package dev.drydock.manifest.kube;

import static dev.drydock.sim.orchestration.DisruptionBudget.POD_INDEX;
import static dev.drydock.sim.orchestration.DisruptionBudget.POD_NAME;

import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Autoscaler;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The workloads of the files, with their autoscalers, budgets and services. */
final class Workloads {
    private final Map<String, Running> all = new LinkedHashMap<>();
    private final Set<String> names = new HashSet<>();
    private final SortedMap<String, String> originalNames = new TreeMap<>();
    /** Workloads by namespace and by each label of their pods, in their order. */
    private final Map<List<String>, List<Running>> byLabel = new HashMap<>();

    /** A workload and the object it was read from. */
    static final class Running {
        private final Manifest manifest;
        private WorkloadSpec workload;

        private Running(Manifest manifest, WorkloadSpec workload) {
            this.manifest = manifest;
            this.workload = workload;
        }

        Manifest manifest() {
            return manifest;
        }

        WorkloadSpec workload() {
            return workload;
        }
    }

    /** Adds a workload. If its name is already taken, its kind or namespace is put before it. */
    void add(Manifest manifest, WorkloadSpec workload) {
        List<String> possible = List.of(
                workload.name(),
                manifest.kind().name().toLowerCase(Locale.ROOT) + "-" + manifest.name(),
                manifest.namespace() + "-" + manifest.name(),
                manifest.key());
        String name = possible.stream()
                .filter(each -> !names.contains(each))
                .findFirst()
                .orElse(manifest.key());
        names.add(name);
        manifest.root().objectFindings().belongTo(name);
        Running running = new Running(manifest, named(workload, name));
        all.put(manifest.key(), running);
        workload.labels()
                .forEach((key, value) -> byLabel.computeIfAbsent(
                                List.of(manifest.namespace(), key, value), label -> new ArrayList<>())
                        .add(running));
        if (!name.equals(workload.name())) {
            originalNames.put(name, workload.name());
            manifest.root()
                    .warn("the name '" + workload.name() + "' is already taken: this workload is called '" + name
                            + "'");
        }
    }

    private static WorkloadSpec named(WorkloadSpec workload, String name) {
        return name.equals(workload.name())
                ? workload
                : new WorkloadSpec(
                        name,
                        workload.kind(),
                        workload.replicas(),
                        workload.containers(),
                        workload.init(),
                        workload.labels(),
                        workload.dependsOn(),
                        workload.swarm(),
                        workload.kube());
    }

    /** Returns the name in the manifest for each workload that was given another. */
    SortedMap<String, String> originalNames() {
        return originalNames;
    }

    void each(BiConsumer<Manifest, WorkloadSpec> to) {
        all.values().forEach(each -> to.accept(each.manifest, each.workload));
    }

    List<WorkloadSpec> all() {
        return all.values().stream().map(Running::workload).toList();
    }

    /** The workloads in a namespace whose pods match a selector. */
    List<Running> chosen(String namespace, Selector selector) {
        return candidates(namespace, selector).stream()
                .filter(each -> each.manifest.namespace().equals(namespace)
                        && selector.matches(labels(each.workload, selector)))
                .toList();
    }

    /** The workloads that can match: those with the least frequent of the labels in the selector, or all. */
    private Collection<Running> candidates(String namespace, Selector selector) {
        Collection<Running> fewest = all.values();
        for (KubeTerms.Requirement each : selector.requirements()) {
            boolean one = each.operator() == Operator.IN && each.values().size() == 1;
            if (one && !each.key().equals(POD_INDEX) && !each.key().equals(POD_NAME)) {
                List<Running> labelled = byLabel.getOrDefault(
                        List.of(namespace, each.key(), each.values().getFirst()), List.of());
                fewest = labelled.size() < fewest.size() ? labelled : fewest;
            }
        }
        return fewest;
    }

    /** The labels of its pods; labels that a StatefulSet adds to each pod are assumed to match the selector. */
    static Map<String, String> labels(WorkloadSpec workload, Selector selector) {
        if (workload.kind() != WorkloadSpec.Kind.STATEFUL) {
            return workload.labels();
        }
        Map<String, String> labels = new TreeMap<>(workload.labels());
        for (KubeTerms.Requirement each : selector.requirements()) {
            for (String value : each.values()) {
                if (each.key().equals(POD_INDEX)
                        || (each.key().equals(POD_NAME) && value.matches(Pattern.quote(workload.name()) + "-\\d+"))) {
                    labels.put(each.key(), value);
                }
            }
        }
        return labels;
    }

    /** Finds a workload by kind and name. */
    Optional<Running> named(String kind, String namespace, String name) {
        return Optional.ofNullable(all.get(Manifest.key(kind, namespace, name)));
    }

    /** Gives a workload an autoscaler, and the number of replicas that it has once the autoscaler has acted. */
    void scale(Running running, Autoscaler autoscaler) {
        int stated = running.workload.replicas();
        int bounded = Math.max(autoscaler.min(), Math.min(autoscaler.max(), stated));
        // An autoscaler leaves a workload without replicas alone.
        running.workload = running.workload
                .scaled(stated == 0 ? 0 : Math.min(WorkloadReader.MOST_REPLICAS, bounded))
                .under(terms(running).autoscaler(autoscaler).build());
    }

    /** Gives containers their defects, by name. */
    void impair(Function<Running, Map<String, KubeTerms.Defect>> defects) {
        for (Running running : all.values()) {
            KubeTerms was = running.workload.kube().orElseThrow();
            SortedMap<String, KubeTerms.PodContainer> containers = new TreeMap<>(was.containers());
            defects.apply(running)
                    .forEach((name, defect) ->
                            containers.put(name, was.container(name).with(Optional.of(defect))));
            running.workload =
                    running.workload.under(terms(running).containers(containers).build());
        }
    }

    /** Replaces the claims of each workload. */
    void claim(Function<Running, List<Claim>> claims) {
        change((running, terms) -> terms.claims(claims.apply(running)));
    }

    /** Changes the terms of each workload. */
    void change(BiConsumer<Running, KubeTermsBuilder> change) {
        for (Running running : all.values()) {
            KubeTermsBuilder terms = terms(running);
            change.accept(running, terms);
            running.workload = running.workload.under(terms.build());
        }
    }

    boolean isProtected(Running running) {
        return running.workload.kube().flatMap(KubeTerms::budget).isPresent();
    }

    void protect(Running running, Budget budget) {
        running.workload = running.workload.under(terms(running).budget(budget).build());
    }

    private static KubeTermsBuilder terms(Running running) {
        return KubeTermsBuilder.builder(running.workload.kube().orElse(KubeTerms.DEFAULT));
    }
}
