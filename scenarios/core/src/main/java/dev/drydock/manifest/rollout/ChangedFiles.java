package dev.drydock.manifest.rollout;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Definition;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Imported.Origin;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.Omissions;
import dev.drydock.manifest.ReplicaReset;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.change.Consequence;
import dev.drydock.manifest.change.Consequences;
import dev.drydock.manifest.change.DeployEffect;
import dev.drydock.manifest.change.ImmutableFields;
import dev.drydock.manifest.change.ReplicaChanges;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.kube.EmptiedServices;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Predicts what deploying changed files does, for each command that accepts them: which workloads change, why, and how
 * long that takes.
 *
 * @param watches simulate the updates under the orchestrator with that name
 */
public record ChangedFiles(RolloutOptions given, Function<String, UpdateWatch> watches) {
    private static final int MAX_WORKLOADS = 100;

    /**
     * What one command changes, before its updates are simulated.
     *
     * @param effects has no run
     * @param wanted the content of the new files
     * @param scenario deploys the old files, and then updates and scales their workloads
     */
    public record Plan(ChangeForecast effects, Imported wanted, ScenarioText scenario, List<String> updated) {}

    /** Returns the prediction of a plan with its updates. */
    public ChangeForecast simulate(Plan plan) {
        return plan.updated().isEmpty()
                ? plan.effects()
                : plan.effects()
                        .with(watches.apply(orchestrator(plan.effects().target()))
                                .of(plan.scenario(), plan.updated())
                                .orElseThrow(() -> new InputException("no trial finished; shorten them with --for")));
    }

    /** Returns a plan for each command. */
    public List<Plan> between(List<Path> before, List<Path> after) {
        ImportOptions reading = given.reading();
        Optional<String> orchestrators = given.orchestrators();
        Imported old = read(before, reading);
        if (read(after, reading).origin() != old.origin()) {
            throw new InputException("Compose files cannot be compared with Kubernetes manifests");
        }
        List<Plan> all = new ArrayList<>();
        for (Target target : targets(old.origin(), orchestrators)) {
            if (orchestrators.isEmpty() && target == Target.SWARM && !isStack(after)) {
                continue;
            }
            // Files that docker compose needs, such as an env_file, may exist only where it will run.
            boolean lenient = orchestrators.isEmpty() && target == Target.COMPOSE;
            all.add(plan(old, before, after, target, lenient ? reading : reading.of(target)));
        }
        return all;
    }

    private boolean isStack(List<Path> files) {
        return Manifests.read(files, given.reading().of(Target.SWARM)).isAccepted();
    }

    private static List<Target> targets(Origin origin, Optional<String> orchestrators) {
        List<Target> taking =
                origin == Origin.KUBERNETES ? List.of(Target.KUBERNETES) : List.of(Target.COMPOSE, Target.SWARM);
        if (orchestrators.isEmpty()) {
            return taking;
        }
        return Arrays.stream(orchestrators.get().split(",", -1))
                .map(name -> taking.stream()
                        .filter(each -> orchestrator(each).equals(name.strip()))
                        .findFirst()
                        .orElseThrow(() -> new InputException("--orchestrator must be "
                                + String.join(
                                        " or ",
                                        taking.stream()
                                                .map(ChangedFiles::orchestrator)
                                                .toList())
                                + " for these files, not '" + name.strip() + "'")))
                .toList();
    }

    private static String orchestrator(Target target) {
        return target.name().toLowerCase(Locale.ROOT);
    }

    /** Reads files, and refuses them if they have errors. */
    public static Imported read(List<Path> files, ImportOptions options) {
        for (Path file : files) {
            if (!Files.isRegularFile(file)) {
                throw new InputException("no such file: " + file);
            }
        }
        Imported imported = Manifests.read(files, options);
        if (!imported.isAccepted()) {
            throw new Mistakes(
                    files.getFirst().toString(),
                    imported.errors().stream()
                            .map(each -> new Mistake(
                                    each.file(), each.line(), each.column(), 1, each.path(), each.text(), ""))
                            .toList());
        }
        return imported;
    }

    /**
     * @param strictness how strictly the new files are read
     */
    private Plan plan(Imported old, List<Path> before, List<Path> after, Target target, ImportOptions strictness) {
        ImportOptions options = given.reading().of(target);
        Imported now = read(after, strictness);
        Map<String, WorkloadSpec> running = old.byName();
        Map<String, WorkloadSpec> wanted = now.byName();
        List<Definition> was = Manifests.definitions(before, options);
        List<Definition> is = Manifests.definitions(after, options);
        List<Consequence> consequences = Consequences.of(active(was, running), active(is, wanted), target).stream()
                .map(each -> running.containsKey(each.workload()) && wanted.containsKey(each.workload())
                        ? ReplicaChanges.in(each, running.get(each.workload()), wanted.get(each.workload()))
                        : each)
                .collect(Collectors.toCollection(ArrayList::new));
        consequences.addAll(ImmutableFields.changed(old.facts(), now.facts()));
        List<String> emptied = EmptiedServices.between(old, now, ChangeForecast.refused(consequences));
        List<String> warnings =
                new ArrayList<>(Omissions.about().in(inactive(Consequences.of(was, is, target), consequences)));
        warnings.addAll(Omissions.about().in(changedJobs(old, now)));
        List<String> updated = consequences.stream()
                .filter(each -> each.effect() == DeployEffect.REPLACED)
                .map(Consequence::workload)
                .filter(running::containsKey)
                .limit(MAX_WORKLOADS)
                .toList();
        RolloutScenario scenario = given.scenario(old, before, orchestrator(target));
        Growth growth = new AddedReplicas(
                        given, scenario, given.scenario(now, after, orchestrator(target)), consequences)
                .judge(warnings::add);
        warnings.addAll(Omissions.about()
                .in(Omissions.ofDefects(now.workloads().stream()
                        .filter(each -> !updated.contains(each.name()))
                        .toList())));
        if (updated.isEmpty()) {
            warnings.addAll(Omissions.about().in(now.omissions()));
        }

        List<String> changes = new ArrayList<>();
        for (String each : dependenciesFirst(updated, wanted)) {
            changes.add("update: " + RolloutScenario.quoted(each) + ", to: " + scenario.names(after));
        }
        for (Consequence each : consequences) {
            if (each.effect() == DeployEffect.SCALED) {
                Optional.ofNullable(wanted.get(each.workload()))
                        .filter(to -> !ReplicaReset.isScaled(to))
                        .ifPresent(to ->
                                changes.add("scale: " + RolloutScenario.quoted(to.name()) + ", to: " + to.replicas()));
            }
        }
        ScenarioText text = scenario.text("A change of files", updated.isEmpty() ? scenario.all() : updated, changes);
        return new Plan(
                new ChangeForecast(target, consequences, Optional.empty(), growth, emptied, warnings),
                now,
                text,
                updated);
    }

    /** A service without a running container is replaced at once, so it must already see the updates that it waits for. */
    private static Set<String> dependenciesFirst(List<String> updated, Map<String, WorkloadSpec> workloads) {
        Set<String> ordered = new LinkedHashSet<>();
        List<String> left = new ArrayList<>(updated);
        while (!left.isEmpty()) {
            String next = left.stream()
                    .filter(each -> workloads.get(each).dependsOn().stream().noneMatch(on -> left.contains(on.on())))
                    .findFirst()
                    .orElse(left.getFirst());
            left.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    /** Finds Jobs whose pod template changes, which {@code kubectl apply} refuses as long as they exist. */
    private static List<Omission> changedJobs(Imported before, Imported after) {
        return after.jobTemplates().entrySet().stream()
                .filter(job -> !before.jobTemplates()
                        .getOrDefault(job.getKey(), job.getValue())
                        .equals(job.getValue()))
                .map(job -> new Omission(
                        "the change of the Job '" + job.getKey() + "'",
                        "fail as immutable unless the old Job is gone",
                        Concern.PODS))
                .toList();
    }

    /** Finds changed Compose services that are not shown because their profile is not active. */
    private static List<Omission> inactive(List<Consequence> all, List<Consequence> shown) {
        Set<String> active =
                new HashSet<>(shown.stream().map(Consequence::workload).toList());
        return all.stream()
                .filter(each -> each.effect() != DeployEffect.UNCHANGED && !active.contains(each.workload()))
                .map(each -> new Omission(
                        "the changes",
                        "be deployed if --profile or COMPOSE_PROFILES names their profile",
                        Concern.PODS,
                        each.workload()))
                .toList();
    }

    /** Definitions of all workloads in the files, except Compose services whose profile is not enabled. */
    private static List<Definition> active(List<Definition> definitions, Map<String, WorkloadSpec> workloads) {
        return definitions.stream()
                .filter(each -> workloads.containsKey(each.name()))
                .toList();
    }
}
