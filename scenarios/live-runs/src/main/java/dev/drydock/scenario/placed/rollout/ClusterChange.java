package dev.drydock.scenario.placed.rollout;

import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.FakeCluster;
import dev.drydock.live.kube.KubeObject;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.ReplicaReset;
import dev.drydock.manifest.change.Consequence;
import dev.drydock.manifest.change.DeployEffect;
import dev.drydock.manifest.rollout.ChangeForecast;
import dev.drydock.manifest.rollout.ChangedFiles;
import dev.drydock.manifest.rollout.RolloutOptions;
import dev.drydock.manifest.rollout.UpdateForecast;
import dev.drydock.manifest.rollout.UpdateWatch;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.orchestrator.kube.KubernetesFactory;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Ending;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.IgnoredInFiles;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.scenario.placed.ClusterFiles;
import dev.drydock.scenario.placed.KubeObjects;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.ModelledChange.ObservedTrial;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialRunner;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.trial.Trials;
import dev.drydock.verdict.UpdateVerdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An update or a drain of Kubernetes manifests, which can be predicted, and made on a real control plane. */
public final class ClusterChange {
    /** When the scenarios of {@code drydock rollout} make their change. */
    static final Duration START = Duration.ofMinutes(2);

    private static final Duration SHORTEST_WAIT = Duration.ofMinutes(2);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    private final ScenarioText text;
    private final RolloutOptions given;
    private final ScenarioRun run;
    private final DeploymentSpec spec;
    private final Deployed deployed;
    private final boolean ownNodes;
    private final List<Change> changes = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, WorkloadSpec> before = new LinkedHashMap<>();
    private final Map<String, WorkloadSpec> after = new LinkedHashMap<>();
    private final Map<WorkloadSpec, OptionalLong> readyTimes = new HashMap<>();
    private final Set<String> crashing = new HashSet<>();
    private List<Path> newFiles = List.of();
    private List<String> failures = List.of();
    private Map<String, WorkloadSpec> wanted = Map.of();
    private Optional<String> refusal = Optional.empty();

    /** @param text of a {@code RolloutScenario} under Kubernetes */
    public ClusterChange(ScenarioText text, RolloutOptions given) {
        this.text = text;
        this.given = given;
        run = given.load(text);
        Scenario scenario = run.loaded().variants().getFirst().scenario();
        spec = scenario.trial(run.protocols()).deployment().orElseThrow();
        deployed = scenario.nodes().orElseThrow().deployed().orElseThrow();
        ownNodes = deployed.usesNodes(scenario.machines());
        if (run.loaded().variants().size() > 1
                || !(spec.orchestrator() instanceof KubernetesFactory)
                || !spec.machines().faults().isEmpty()
                || !spec.upgrades().isEmpty()) {
            throw new InputException(
                    "--live and --drain follow one change under Kubernetes, without variants or faults: remove those from the options");
        }
        spec.workloads().forEach(each -> before.put(each.name(), each));
        spec.changes().forEach(each -> add(each.change()));
        if (versions()
                .flatMap(each -> each.containers().stream())
                .anyMatch(each -> !each.behaviour().needs().isEmpty())) {
            throw new InputException(
                    "--live and --drain do not support pods that need others to be ready: remove 'needs'");
        }
        run.loaded().remarks().stream().filter(each -> !each.forecast()).forEach(each -> warnings.add(each.toString()));
        warnings.addAll(IgnoredInFiles.warnings(List.of(scenario)));
    }

    /** Returns the change that applies new files. */
    public static ClusterChange to(List<Path> newFiles, ChangedFiles.Plan plan, RolloutOptions options) {
        ClusterChange change = new ClusterChange(plan.scenario(), options);
        ChangeForecast forecast = plan.effects();
        change.newFiles = newFiles;
        change.warnings.addAll(forecast.warnings());
        change.wanted = plan.wanted().byName();
        for (Consequence each : forecast.consequences()) {
            WorkloadSpec to = change.wanted.get(each.workload());
            if (each.effect() == DeployEffect.REFUSED) {
                change.refusal = Optional.of(Stream.of(each.workload(), String.join(", ", each.keys()), each.note())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(": ")));
            } else if (each.effect() == DeployEffect.CREATED && to != null) {
                change.after.put(to.name(), to);
                change.warnings.add(
                        "The new workload " + to.name() + " is not compared, and takes room only on the real cluster.");
            }
        }
        change.failures = forecast.otherFailures();
        return change;
    }

    private void add(Change change) {
        changes.add(change);
        if (change instanceof Change.Update update) {
            after.put(update.workload(), before.get(update.workload()).revised(update.containers()));
        } else if (change instanceof Change.Redeploy redeploy) {
            after.put(redeploy.workload(), redeploy.to());
        }
    }

    /** Makes the prediction of {@code drydock rollout}, and counts the pods in its trials. */
    public ChangeResult predict() {
        if (!timeLeft().isPositive()) {
            throw new InputException("--for must be more than the 2m before the change, not "
                    + TimeText.secondsArgument(spec.measure().durationNanos()));
        }
        List<String> judged = before.keySet().stream()
                .filter(each -> drained().isPresent() || after.containsKey(each))
                .toList();
        Map<ScenarioRun, Map<Integer, ObservedTrial>> observed = new HashMap<>();
        UpdateWatch watch = new UpdateWatch(
                "", given.settings(), given.mayLengthen(), stop -> {}, each -> observing(each, observed));
        UpdateForecast forecast = watch.of(text, judged).orElseThrow();
        VariantRecord variant = forecast.record().variants().getFirst();
        List<ChangeCourse> trials = new ArrayList<>();
        List<String> failed = new ArrayList<>(failures);
        for (int number = 1; number <= variant.trialsDone(); number++) {
            ObservedTrial trial = observed.get(forecast.run()).get(number);
            UpdateVerdict verdict = new UpdateVerdict(
                    variant, judged, Optional.of(trial.outcome().record()));
            ChangeCourse course = refusal.map(why -> trial.course().ending(Outcome.REFUSED, why))
                    .orElse(trial.under(verdict));
            trials.add(course);
            trial.crashing(verdict).ifPresent(crashing::add);
            // Files that update nothing are judged by their effects alone.
            if (failed.isEmpty() && !judged.isEmpty() && (course.succeeds() || course.outcome() == Outcome.UNDECIDED)) {
                verdict.failure()
                        .map(Ending::explained)
                        .or(() -> verdict.brokenCheck().map(Verdict::detail))
                        .ifPresent(why -> failed.add("in the model, " + why));
            }
        }
        List<String> all = new ArrayList<>(warnings);
        List<String> lacking = workloads().stream()
                .filter(each -> each.kind() != WorkloadSpec.Kind.GLOBAL
                        && trials.stream()
                                .anyMatch(trial -> trial.workload(each.name()).readyBefore() < each.replicas()))
                .map(WorkloadSpec::name)
                .toList();
        if (!lacking.isEmpty()) {
            all.add("In the model, not all pods of " + WorkloadNames.of(lacking)
                    + " are ready even before the change.");
        }
        return ChangeResult.predicted(title(), trials, failed, all);
    }

    private Runner observing(ScenarioRun each, Map<ScenarioRun, Map<Integer, ObservedTrial>> observed) {
        Map<Integer, ObservedTrial> trials = observed.computeIfAbsent(each, any -> new ConcurrentHashMap<>());
        TrialRunner counting = (trial, seed, number) -> {
            trials.put(number, new ModelledChange(this, Trials.of(trial, seed, null)).run(seed, number));
            return trials.get(number).outcome();
        };
        return each.runnerOn(counting, each.trials());
    }

    private Duration timeLeft() {
        return Duration.ofNanos(spec.measure().durationNanos()).minus(START);
    }

    /**
     * Predicts the change, and makes it on a control plane of its own.
     *
     * @param files those that the scenario deploys
     */
    public ChangeResult perform(List<Path> files, Consumer<String> progress) {
        Imported imported = deployed.files().orElseThrow().imported();
        requireAsWritten(before.values(), imported.byName());
        requireAsWritten(after.values(), newFiles.isEmpty() ? imported.byName() : wanted);
        ClusterFiles old = ClusterFiles.of(KubeObjects.read(files), spec, ownNodes, imported.originalNames());
        Optional<List<KubeObject>> next = Optional.of(newFiles)
                .filter(each -> !each.isEmpty())
                .map(each -> ClusterFiles.of(KubeObjects.read(each), spec, ownNodes, imported.originalNames())
                        .objects());
        ChangeRequest request = new ChangeRequest(this, old, next);
        ChangeResult predicted = predict();
        List<ChangeCourse> done = predicted.model().stream()
                .filter(each -> each.outcome() == Outcome.DONE)
                .toList();
        long expected =
                predicted.model().stream().mapToLong(ChangeCourse::nanos).max().orElseThrow();
        long pause =
                done.stream().mapToLong(ChangeCourse::longestPauseNanos).max().orElse(0);
        Duration limit = given.mayLengthen()
                ? Duration.ofNanos(Math.clamp(3 * expected, SHORTEST_WAIT.toNanos(), LONGEST_WAIT.toNanos()))
                : timeLeft();
        progress.accept("Starting Kubernetes; it gets at most " + limit.toSeconds() + " s for the " + title() + " ...");
        try (ControlPlane plane = ControlPlane.start();
                FakeCluster cluster = old.start(plane)) {
            List<String> notes = new ArrayList<>(plane.warnings());
            notes.addAll(request.deploy(cluster));
            if (versions().anyMatch(ReplicaReset::isScaled)) {
                notes.add("Autoscalers get no metrics here, and only keep the replicas within their bounds.");
            }
            RealChange real = new RealChange(this, old, plane, cluster.nodes(), progress);
            ChangeCourse course = real.follow(() -> request.make(plane, cluster, limit), limit, pause);
            notes.addAll(request.notes());
            return predicted.beside(course, plane.version(), real.wasBusy(), notes);
        }
    }

    private static void requireAsWritten(Collection<WorkloadSpec> workloads, Map<String, WorkloadSpec> written) {
        for (WorkloadSpec each : workloads) {
            if (!written.containsKey(each.name())
                    || !forControllers(each).equals(forControllers(written.get(each.name())))) {
                throw new InputException(
                        "with --live, Kubernetes gets the files as they are, so options may only set how the containers of "
                                + each.name()
                                + " behave, such as start, ready, stop, preStop and probes: write the other keys into the manifest");
            }
        }
    }

    /** Returns the settings that matter to others than the kubelet. */
    private static List<Object> forControllers(WorkloadSpec workload) {
        KubeTerms terms = KubeTermsBuilder.builder(Derivation.terms(workload).stating(Optional.empty()))
                .containers(new TreeMap<>())
                .build();
        return List.of(
                workload.kind(),
                workload.replicas(),
                workload.requests(),
                terms,
                workload.containers().stream().map(ContainerSpec::limits).toList());
    }

    private String title() {
        return newFiles.isEmpty()
                ? drainedNode()
                        .map(node -> "drain of " + node)
                        .orElseGet(
                                () -> "update of " + WorkloadNames.of(changed().toList()))
                : "rollout";
    }

    /** True if the change applies new files, which need not be meant to replace pods. */
    boolean appliesFiles() {
        return !newFiles.isEmpty();
    }

    long seed() {
        return run.loaded().scenario().seed();
    }

    MachinesSpec machines() {
        return spec.machines();
    }

    KubernetesOptions options() {
        return ((KubernetesFactory) spec.orchestrator()).options();
    }

    /** Returns the workloads as they are first deployed. */
    List<WorkloadSpec> workloads() {
        return spec.workloads();
    }

    List<Change> changes() {
        return changes;
    }

    /** Returns the workloads that are updated or scaled. */
    Stream<String> changed() {
        return changes.stream()
                .flatMap(each -> each instanceof Change.OfWorkload of ? Stream.of(of.workload()) : Stream.empty());
    }

    Optional<Integer> drained() {
        return changes.stream()
                .flatMap(each -> each instanceof Change.Drain drain ? Stream.of(drain.machine()) : Stream.empty())
                .findFirst();
    }

    /** Returns the name of the machine to drain; empty for an update. */
    public Optional<String> drainedNode() {
        return drained().map(machine -> machines().machines().get(machine).name());
    }

    boolean knows(String workload) {
        return before.containsKey(workload);
    }

    /** Returns the old or new version of a workload; for one that the model lacks, a container with the usual times. */
    WorkloadSpec version(String workload, boolean updated) {
        WorkloadSpec old = before.getOrDefault(workload, WorkloadSpec.of(workload, 1, ContainerSpec.of(workload)));
        return updated ? after.getOrDefault(workload, old) : old;
    }

    private Stream<WorkloadSpec> versions() {
        return Stream.concat(before.values().stream(), after.values().stream());
    }

    OptionalLong readyNanos(WorkloadSpec version) {
        return readyTimes.computeIfAbsent(version, each -> PodReadiness.nanos(each, machines(), options(), seed()));
    }

    /** True if the prediction has found that the new pods of a workload fail after they were ready. */
    boolean breaks(String workload) {
        return crashing.contains(workload);
    }

    /** Returns the longest time that any pod may take to become available and to stop. */
    long longestTurnNanos() {
        return versions()
                .mapToLong(each -> readyNanos(each).orElse(0)
                        + Derivation.terms(each).minReadyNanos()
                        + Derivation.terms(each).graceNanos())
                .max()
                .orElseThrow();
    }
}
