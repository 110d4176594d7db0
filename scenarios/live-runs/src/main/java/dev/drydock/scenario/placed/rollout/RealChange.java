package dev.drydock.scenario.placed.rollout;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.FakeNodes;
import dev.drydock.live.kube.Pods;
import dev.drydock.live.kube.Watch;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.protocol.text.CountText;
import dev.drydock.scenario.placed.ClusterFiles;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.PodTally.Stage;
import dev.drydock.scenario.text.Visible;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Follows a change on a real cluster until its outcome is known. Watches only queue their events for the calling thread. */
final class RealChange {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** An obstacle counts once nothing has moved for this long. */
    private static final long CALM_NANOS = 4 * SECOND;

    /** The longest back-off of the scheduler, after which it tries a pod for which another has made room. */
    private static final long BACK_OFF_NANOS = 10 * SECOND;

    private final ClusterChange change;
    private final ClusterFiles files;
    private final ControlPlane plane;
    private final FakeNodes nodes;
    private final Consumer<String> progress;
    private final PodTally tally;
    private final SimulatedPods simulated;
    private final RealObstacles obstacles;
    private final Optional<String> drained;
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Map<String, JsonNode> pods = new LinkedHashMap<>();
    private final Map<String, Controller> controllers = new LinkedHashMap<>();

    /** Workloads whose specification has changed on the server, which need not be those that the model expects. */
    private final Set<String> changed = new LinkedHashSet<>();

    /** The pod templates and ReplicaSets that existed before the change. */
    private final Set<String> oldVersions = new HashSet<>();

    private long zero;
    private long now;
    private long moved;
    private long lastQuestion;
    private long lastNote;
    private boolean asked;
    private boolean began;
    private boolean accepted;
    private boolean madeRoom;
    private boolean busy;
    private OptionalLong done = OptionalLong.empty();
    private ChangeCourse course;

    RealChange(
            ClusterChange change, ClusterFiles files, ControlPlane plane, FakeNodes nodes, Consumer<String> progress) {
        this.change = change;
        this.files = files;
        this.plane = plane;
        this.nodes = nodes;
        this.progress = progress;
        drained = change.drainedNode();
        tally = new PodTally(change.workloads());
        simulated = new SimulatedPods(change, nodes::report, nodes::remove);
        obstacles = new RealObstacles(plane.api(), simulated);
    }

    /**
     * @param request makes the change, and returns its refusal
     * @param pauseNanos the longest standstill that the change survives in the model; a shorter one is not called stuck
     */
    ChangeCourse follow(Supplier<Optional<String>> request, Duration limit, long pauseNanos) {
        takeOver();
        tally.begin(now);
        asked = true;
        long start = now;
        try (ExecutorService operator = Executors.newSingleThreadExecutor()) {
            operator.execute(() -> events.add(answer(request)));
            try {
                plane.await(limit, () -> {
                    step();
                    judge(pauseNanos);
                    note(now - start);
                    return course != null;
                });
            } finally {
                operator.shutdownNow();
            }
        }
        busy |= ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()
                > Runtime.getRuntime().availableProcessors();
        end(Outcome.UNDECIDED, state());
        return course;
    }

    /** True if this machine had more to do than it has cores, or held this process up. */
    boolean wasBusy() {
        return busy;
    }

    /** Hands the deployed pods to the model of the kubelet, and waits until the controllers have seen their state. */
    private void takeOver() {
        nodes.handOver();
        nodes.onPod((kind, pod) -> events.add(() -> pod(pod, kind == Watch.Change.DELETED)));
        nodes.pods().stream()
                .sorted(Comparator.comparing(pod -> !Pods.isReady(pod)))
                .forEach(pod -> pod(pod, false));
        simulated.warmUp();
        Controller.KINDS.forEach(
                kind -> watch(Controller.collection(kind), json -> controller(new Controller(kind, json))));
        watch(Controller.collection("ReplicaSet"), this::replicaSet);
        watch(
                "/api/v1/nodes",
                node -> beginIf(asked && node.at("/spec/unschedulable").asBoolean(false)));
        zero = System.nanoTime();
        boolean calm = plane.await(PATIENCE, () -> {
            step();
            return now - moved > SECOND;
        });
        if (!calm) {
            throw new FleetException("the deployed pods were still changing after " + PATIENCE.toMinutes()
                    + " minutes, so the change was not made");
        }
    }

    private void watch(String path, Consumer<JsonNode> listener) {
        plane.api().watch(path, (kind, json) -> events.add(() -> listener.accept(json)));
    }

    /** Makes the request on another thread, and returns the event of its answer. */
    private Runnable answer(Supplier<Optional<String>> request) {
        try {
            Optional<String> refusal = request.get();
            // The watches may not have seen the change yet.
            List<Controller> fresh = Controller.KINDS.stream()
                    .flatMap(kind -> plane.api().list(Controller.collection(kind)).stream()
                            .map(json -> new Controller(kind, json)))
                    .toList();
            return () -> {
                fresh.forEach(this::controller);
                accepted = true;
                refusal.filter(reason -> drained.isEmpty()
                                || obstacles.ofEviction(toEvict()).isEmpty())
                        .ifPresent(reason -> end(Outcome.REFUSED, reason));
            };
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    private void step() {
        long before = now;
        now = System.nanoTime() - zero;
        busy |= asked && now - before > SECOND / 2;
        simulated.advance(now);
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
        if (pods.values().stream().anyMatch(simulated::isInTransit)
                || controllers.entrySet().stream()
                        .anyMatch(each -> !each.getValue().hasCaughtUp(tally.ready(each.getKey())))) {
            moved = now;
        }
        moved = Math.max(moved, tally.lastProgress());
    }

    private void pod(JsonNode pod, boolean gone) {
        // The fake nodes keep the pods of Jobs, and those with which they probe the scheduler.
        if (WorkloadId.of(pod).is("Job") || WorkloadId.own(pod).namespace().equals("kube-node-lease")) {
            return;
        }
        String workload = workload(pod);
        boolean updated = isNew(workload, pod);
        Stage stage = Stage.of(gone, Pods.isEnding(pod), Pods.isReady(pod));
        pods.compute(Pods.uid(pod), (uid, before) -> gone ? null : pod);
        madeRoom |= gone;
        tally.pod(now, workload, Pods.uid(pod), stage, mustLeave(pod));
        simulated.see(pod, gone, change.version(workload, updated));
        if (updated && stage == Stage.READY && change.breaks(workload)) {
            end(Outcome.CRASHING, "");
        }
    }

    private void replicaSet(JsonNode set) {
        if (WorkloadId.of(set).is("Deployment")) {
            tally.resized(
                    workload(set),
                    isNew(workload(set), set),
                    set.at("/spec/replicas").asInt(0));
        }
    }

    private boolean isNew(String workload, JsonNode object) {
        JsonNode labels = object.at("/metadata/labels");
        String version = workload + "/" + labels.path("pod-template-hash").asString("")
                + labels.path("controller-revision-hash").asString("");
        if (!asked) {
            oldVersions.add(version);
        }
        return !oldVersions.contains(version);
    }

    private void controller(Controller seen) {
        String workload = files.name(seen.id());
        Controller known = controllers.get(workload);
        if (!change.knows(workload)
                || (known != null
                        && (seen.version() < known.version() || !seen.id().equals(known.id())))) {
            return;
        }
        controllers.put(workload, seen);
        if (asked
                && drained.isEmpty()
                && known != null
                && !seen.json().path("spec").equals(known.json().path("spec"))) {
            changed.add(workload);
            done = OptionalLong.empty();
            beginIf(true);
        }
    }

    /** The clock starts when the server has the change, so that the start of kubectl does not count. */
    private void beginIf(boolean arrived) {
        if (arrived && !began) {
            began = true;
            tally.startClock(now);
        }
    }

    private String workload(JsonNode object) {
        return files.name(WorkloadId.of(object));
    }

    private boolean mustLeave(JsonNode pod) {
        return drained.equals(Optional.of(Pods.node(pod)))
                && !WorkloadId.of(pod).is("DaemonSet");
    }

    private List<JsonNode> toEvict() {
        return pods.values().stream().filter(this::mustLeave).toList();
    }

    private void judge(long pauseNanos) {
        List<String> open = changed.stream()
                .filter(each -> !controllers.get(each).isComplete())
                .filter(each -> !(change.appliesFiles() && controllers.get(each).isHeld()))
                .toList();
        if (done.isEmpty() && open.isEmpty() && tally.isDrained()) {
            done = OptionalLong.of(now);
        }
        boolean pending = madeRoom
                && pods.values().stream().anyMatch(pod -> Pods.node(pod).isEmpty());
        boolean calm = now - moved > CALM_NANOS + (pending ? BACK_OFF_NANOS : 0)
                && now - tally.lastProgress() > pauseNanos * 3 / 2
                && now - lastQuestion > CALM_NANOS;
        lastQuestion = calm ? now : lastQuestion;
        if (done.isPresent()) {
            boolean counted = tally.notBack().isEmpty()
                    && now - done.getAsLong() > SECOND / 2
                    && changed.stream().allMatch(each -> controllers.get(each).ready() == tally.ready(each));
            if (accepted && counted) {
                end(
                        Outcome.DONE,
                        changed.stream()
                                .flatMap(each -> controllers.get(each).hold().stream())
                                .findFirst()
                                .orElse(""));
            } else if (accepted && calm) {
                obstacle(tally.notBack()).ifPresent(reason -> end(Outcome.DONE, reason));
            }
        } else if (open.stream().anyMatch(each -> controllers.get(each).isBeyondDeadline())) {
            end(Outcome.STUCK, obstacle(open).orElse("it exceeded its progress deadline: " + state()));
        } else if (calm) {
            (drained.isPresent() ? obstacleOfDrain() : obstacle(open)).ifPresent(reason -> end(Outcome.STUCK, reason));
        }
    }

    /** A budget lasts only if the evicted pods that are still missing cannot come back. */
    private Optional<String> obstacleOfDrain() {
        return tally.notBack().isEmpty() || obstacle(tally.notBack()).isPresent()
                ? obstacles.ofEviction(toEvict())
                : Optional.empty();
    }

    /** Returns the obstacle of the first of these workloads, if each has one. */
    private Optional<String> obstacle(List<String> workloads) {
        List<Optional<String>> all = workloads.stream().map(this::obstacle).toList();
        return all.isEmpty() || all.contains(Optional.<String>empty()) ? Optional.empty() : all.getFirst();
    }

    private Optional<String> obstacle(String workload) {
        Controller controller = controllers.get(workload);
        return obstacles
                .ofPods(pods.values().stream().filter(pod -> workload(pod).equals(workload)))
                .or(() -> controller == null
                        ? Optional.of("nothing has replaced the pods of " + workload)
                        : obstacles.ofCreation(controller).or(controller::hold));
    }

    private void end(Outcome outcome, String reason) {
        if (course == null) {
            course = tally.course(outcome, outcome == Outcome.DONE ? done : OptionalLong.empty(), Visible.of(reason));
        }
    }

    /** Reports the state after 10 s, and then ever more rarely, so that the answer keeps its room on the screen. */
    private void note(long elapsed) {
        if (course == null && elapsed - lastNote >= Math.clamp(lastNote, 10 * SECOND, 120 * SECOND)) {
            lastNote = elapsed;
            progress.accept("After " + elapsed / SECOND + " s, " + state() + " ...");
        }
    }

    private String state() {
        if (drained.isPresent()) {
            return tally.isDrained()
                    ? drained.get() + " is empty, but not all pods are back"
                    : drained.get() + " has " + CountText.of(toEvict().size(), "pod") + " left";
        }
        return changed.stream()
                .map(controllers::get)
                .filter(each -> !each.isComplete())
                .findFirst()
                .map(each -> each.id().name() + " has " + each.updated() + " of " + each.wanted() + " new pods"
                        + (each.failure().isPresent() ? ", and waits to retry a refused one" : ""))
                .orElse(accepted ? "the last pods are being counted" : "the change is being applied");
    }
}
