package dev.drydock.manifest;

import dev.drydock.protocol.text.ListText;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Defect;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Selects the omissions that can change one answer, and words them for the reader of that answer. */
public final class Omissions {
    private static final int MOST_NAMES = 3;
    private static final int MOST_SENTENCES = 6;

    private final List<Concern> concerns;
    private final Predicate<String> isAbout;

    /**
     * @param concerns of the answer, in addition to {@link Concern#PODS}
     * @param isAbout true for the workloads that the answer is about; of the others, it only matters where they run
     */
    public Omissions(List<Concern> concerns, Predicate<String> isAbout) {
        this.concerns = List.copyOf(concerns);
        this.isAbout = isAbout;
    }

    /** Selects for an answer about all workloads. */
    public static Omissions about(Concern... concerns) {
        return new Omissions(List.of(concerns), workload -> true);
    }

    /** Returns sentences such as "This ignores the Prometheus 'main', which may run pods."; none for most files. */
    public List<String> in(List<Omission> all) {
        return sentences("This ignores ", all);
    }

    /**
     * Returns sentences about what only the model of Kubernetes uses.
     *
     * @param others the orchestrators or policies in the answer that are not Kubernetes
     */
    public List<String> under(List<String> others, List<WorkloadSpec> workloads) {
        return others.isEmpty()
                ? List.of()
                : sentences("Under " + listed(others) + ", this ignores ", onlyInKubernetes(workloads));
    }

    /** Returns the broken references of workloads, for an answer that does not depend on their pods becoming ready. */
    public static List<Omission> ofDefects(List<WorkloadSpec> workloads) {
        return workloads.stream()
                .flatMap(each -> each.kube().flatMap(Defect::in).stream()
                        .map(defect -> Omission.warning(
                                        defect.reason() + ", so new pods never become ready in Kubernetes",
                                        Concern.PODS)
                                .of(each.name())))
                .toList();
    }

    private static List<Omission> onlyInKubernetes(List<WorkloadSpec> workloads) {
        VolumeUse use = new VolumeUse(workloads);
        List<Omission> all = new ArrayList<>(ofDefects(workloads));
        for (WorkloadSpec workload : workloads) {
            KubeTerms terms = workload.kube().orElse(KubeTerms.DEFAULT);
            String name = workload.name();
            terms.quotas()
                    .forEach(quota -> all.add(new Omission(
                            "the ResourceQuota '" + quota.name() + "'", "keep pods from starting", Concern.PODS)));
            terms.rejection()
                    .ifPresent(why -> all.add(
                            new Omission("the rules for the pods", "keep pods from starting", Concern.PODS, name)));
            terms.claims()
                    .forEach(claim -> all.add((claim.pool().isEmpty()
                                    ? use.omission(claim.described(), workload, claim)
                                    : VolumeUse.affinity(claim.name()))
                            .of(name)));
            terms.autoscaler()
                    .ifPresent(autoscaler -> all.add(
                            new Omission("the autoscaler", "change the number of replicas", Concern.REQUESTS, name)));
        }
        return all;
    }

    private boolean matters(Omission omission) {
        return omission.concern() == Concern.PODS
                || (concerns.contains(omission.concern())
                        && (omission.workload().isEmpty() || isAbout.test(omission.workload())));
    }

    /** Makes one sentence for each effect, the most far-reaching first. */
    private List<String> sentences(String start, List<Omission> all) {
        Map<String, Map<String, Set<String>>> byEffect = new LinkedHashMap<>();
        all.stream()
                .filter(this::matters)
                .sorted(Comparator.comparing(Omission::concern))
                .forEach(each -> byEffect.computeIfAbsent(each.effect(), effect -> new LinkedHashMap<>())
                        .computeIfAbsent(each.what(), what -> new LinkedHashSet<>())
                        .add(each.workload()));
        List<String> sentences = new ArrayList<>();
        byEffect.forEach((effect, whats) -> {
            if (effect.isEmpty()) {
                whats.forEach((clause, workloads) -> sentences.add(warning(clause, workloads)));
                return;
            }
            if (effect.equals(Omission.ABSENT)) {
                sentences.add(
                        Visible.of("This assumes that the cluster has " + listed(List.copyOf(whats.keySet())) + "."));
                return;
            }
            List<String> subjects = new ArrayList<>();
            whats.forEach((what, workloads) -> {
                workloads.remove("");
                subjects.add(workloads.isEmpty() ? what : what + " of " + listed(List.copyOf(workloads)));
            });
            sentences.add(Visible.of(start + listed(subjects) + ", which may " + effect + "."));
        });
        String more = start + "more that may change the answer; drydock import lists it.";
        return sentences.size() <= MOST_SENTENCES
                ? sentences
                : Stream.concat(sentences.stream().limit(MOST_SENTENCES - 1), Stream.of(more))
                        .toList();
    }

    private static String warning(String clause, Set<String> workloads) {
        List<String> names = workloads.stream().filter(each -> !each.isEmpty()).toList();
        return Visible.of("In " + (names.isEmpty() ? "the files" : listed(names)) + ", " + clause + ".");
    }

    /** Lists names as in a sentence; of a long list only the first, and how many more there are. */
    public static String listed(List<String> names) {
        return ListText.some(names, MOST_NAMES);
    }
}
