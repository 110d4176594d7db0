package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Cause;
import dev.drydock.record.Disruption;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.ProbeEvent;
import dev.drydock.sim.orchestration.RolloutStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Records the events of a deployment: remarks, machine faults and the progress of updates. */
final class DeploymentCourse implements Course, MachineObserver {
    /** Limit on recorded events; later ones are dropped. */
    private static final int MAX_EVENTS = 5_000;

    private final Simulation simulation;
    private final Machines machines;
    private final ProbeMeter probes;
    private final ControllerWaits waits;
    /** Null if decisions are not recorded. */
    private final Consumer<Decision> decisions;

    private final List<TimelineEvent> timeline = new ArrayList<>();
    private final List<FaultBand> bands = new ArrayList<>();
    private final SortedMap<Integer, Long> crashed = new TreeMap<>();
    private final SortedMap<Integer, Long> cut = new TreeMap<>();
    /** Machines switched off for an upgrade. */
    private final Set<Integer> upgraded = new TreeSet<>();

    private final SortedMap<String, Rollouts> rollouts = new TreeMap<>();

    private final Window window;
    private final SortedMap<String, ScalingMeter> scalings = new TreeMap<>();

    private Consumer<String> killed = workload -> {};
    private Runnable wantedChanged = () -> {};
    private DeploymentObserver observer = new DeploymentObserver() {};

    /** The updates of one workload. */
    private static final class Rollouts {
        private final UpdateMeter meter = new UpdateMeter();
        private long since = -1;
        private RolloutStatus status = RolloutStatus.NONE;
        private long changed = -1;
    }

    DeploymentCourse(
            Simulation simulation,
            Machines machines,
            Window window,
            ProbeMeter probes,
            ControllerWaits waits,
            Consumer<Decision> decisions) {
        this.waits = waits;
        this.window = window;
        this.probes = probes;
        this.simulation = simulation;
        this.machines = machines;
        this.decisions = decisions;
    }

    @Override
    public void remark(String workload, String text) {
        record(Kind.REMARK, workload, text);
    }

    @Override
    public void probed(String workload, ProbeEvent event) {
        probes.count(workload, event);
        if (event == ProbeEvent.KILLED) {
            killed.accept(workload);
        }
    }

    @Override
    public void autoscaled(String workload, int replicas, Cause why) {
        scaling(workload).scaled(replicas, why);
    }

    @Override
    public void evaluated(String workload, Optional<Cause> obstacle) {
        scaling(workload).evaluated(obstacle);
    }

    @Override
    public void rateLimited(String workload, long nanos) {
        waits.rateLimited(workload, nanos);
    }

    @Override
    public void backsOff(String workload) {
        waits.backsOff(workload);
    }

    @Override
    public void backedOff(String workload, long nanos) {
        backedOff(workload, nanos, true);
    }

    @Override
    public void backedOff(String workload, long nanos, boolean delayedPod) {
        waits.backedOff(workload, nanos, delayedPod);
    }

    @Override
    public void wantedChanged() {
        wantedChanged.run();
    }

    void onWantedChanged(Runnable listener) {
        wantedChanged = listener;
    }

    void observe(DeploymentObserver only) {
        observer = only;
    }

    @Override
    public void resized(String workload, int revision, int replicas) {
        observer.resized(workload, revision, replicas);
    }

    Window window() {
        return window;
    }

    /** Returns what the autoscaler of a workload has done, if it has one. */
    ScalingMeter scaling(String workload) {
        return scalings.computeIfAbsent(workload, name -> new ScalingMeter(simulation, window));
    }

    /** Sets what learns the workload of each container that is stopped because of failed checks. */
    void onKill(Consumer<String> listener) {
        killed = listener;
    }

    @Override
    public void machine(int machine, String text) {
        record(Kind.REMARK, machines.spec(machine).name(), text);
    }

    @Override
    public boolean wantsDecisions() {
        return decisions != null;
    }

    @Override
    public void decided(Decision decision) {
        if (decisions != null) {
            decisions.accept(decision);
        }
    }

    /** Records that an operator asks for something. */
    void asked(String text) {
        record(Kind.ASKED, "-", text);
        observer.asked();
    }

    private Rollouts rollouts(String workload) {
        return rollouts.computeIfAbsent(workload, name -> new Rollouts());
    }

    @Override
    public void rollout(String workload, RolloutStatus status) {
        Rollouts all = rollouts(workload);
        all.meter.reported(status, simulation.now());
        if (status == all.status) {
            return;
        }
        record(Kind.REMARK, workload, words(status));
        if (status == RolloutStatus.UPDATING && all.since < 0) {
            all.since = simulation.now();
        }
        if (isOver(status) && all.since >= 0) {
            end(workload, all, status);
        }
        all.status = status;
        all.changed = simulation.now();
        observer.rollout(workload, status);
    }

    private void end(String workload, Rollouts all, RolloutStatus status) {
        bands.add(updateBand(workload, ending(status), all.since));
        all.since = -1;
    }

    static boolean isOver(RolloutStatus status) {
        return switch (status) {
            case COMPLETED, PAUSED, ROLLBACK_COMPLETED, ROLLBACK_PAUSED -> true;
            case NONE, UPDATING, ROLLBACK_STARTED, DEADLINE_EXCEEDED -> false;
        };
    }

    private static String ending(RolloutStatus status) {
        return status == RolloutStatus.COMPLETED ? "" : " (" + words(status) + ")";
    }

    static String words(RolloutStatus status) {
        return switch (status) {
            case NONE -> "no update";
            case UPDATING -> "updating";
            case COMPLETED -> "updated";
            case PAUSED -> "update paused";
            case ROLLBACK_STARTED -> "rolling back";
            case ROLLBACK_COMPLETED -> "rolled back";
            case ROLLBACK_PAUSED -> "rollback paused";
            case DEADLINE_EXCEEDED -> "progress deadline exceeded";
        };
    }

    /** Marks the next shutdown of a machine as part of an upgrade instead of a crash. */
    void upgrades(int machine) {
        upgraded.add(machine);
    }

    /** Records the end of an upgrade of machines that started at {@code since}. */
    void upgraded(String text, long since) {
        record(Kind.REMARK, "-", text + " is over");
        bands.add(
                new FaultBand(text, since, simulation.now(), Disruption.of(Disruption.Target.MACHINES, "upgrade", "")));
    }

    @Override
    public void crashed(int machine) {
        crashed.put(machine, simulation.now());
        if (upgraded.contains(machine)) {
            record(Kind.REMARK, machines.spec(machine).name(), "is down for its upgrade");
        } else {
            record(Kind.CRASHED, machines.spec(machine).name(), "");
        }
    }

    @Override
    public void restored(int machine) {
        long from = crashed.remove(machine);
        if (!upgraded.remove(machine)) {
            bands.add(band("crash", machine, from));
        }
        record(Kind.STARTED, machines.spec(machine).name(), "");
    }

    @Override
    public void cut(int machine, boolean off) {
        if (off) {
            cut.put(machine, simulation.now());
            record(Kind.PAUSED, machines.spec(machine).name(), "its network is cut");
        } else {
            bands.add(band("cut", machine, cut.remove(machine)));
            record(Kind.RESUMED, machines.spec(machine).name(), "its network is restored");
        }
    }

    private FaultBand band(String kind, int machine, long from) {
        Disruption disruption = Disruption.of(Disruption.Target.MACHINES, kind, "");
        return new FaultBand(kind + " " + machines.spec(machine).name(), from, simulation.now(), disruption);
    }

    private FaultBand updateBand(String workload, String ending, long from) {
        Disruption update = Disruption.of(Disruption.Target.WORKLOAD, "update", workload);
        return new FaultBand("update " + workload + ending, from, simulation.now(), update);
    }

    private void record(Kind kind, String subject, String text) {
        if (timeline.size() < MAX_EVENTS) {
            timeline.add(new TimelineEvent(simulation.now(), kind, subject, 0, text));
        }
    }

    /** Keeps only the latest remark about each workload and machine, at the end of a prelude. */
    void keepLastRemarks() {
        Map<String, TimelineEvent> last = new LinkedHashMap<>();
        timeline.forEach(event -> last.put(event.node(), event));
        timeline.clear();
        timeline.addAll(last.values());
    }

    List<TimelineEvent> timeline() {
        return timeline;
    }

    /** Returns the times of faults and updates; those under way end at the current time. */
    List<FaultBand> bands() {
        List<FaultBand> all = new ArrayList<>(bands);
        crashed.forEach(
                (machine, from) -> all.add(band(upgraded.contains(machine) ? "upgrade" : "crash", machine, from)));
        cut.forEach((machine, from) -> all.add(band("cut", machine, from)));
        rollouts.forEach((workload, each) -> {
            if (each.since >= 0) {
                all.add(updateBand(workload, " (unfinished)", each.since));
            }
        });
        return all;
    }

    UpdateMeter updates(String workload) {
        return rollouts(workload).meter;
    }

    /** Returns the status of the workload's update if it changed at or after this time, else {@code NONE}. */
    RolloutStatus since(String workload, long nanos) {
        Rollouts all = rollouts(workload);
        return all.changed < nanos ? RolloutStatus.NONE : all.status;
    }

    /** Returns the latest remark about a workload, or an empty text. */
    String lastRemark(String workload) {
        return timeline.reversed().stream()
                .filter(event -> event.kind() == Kind.REMARK && event.node().equals(workload))
                .map(TimelineEvent::text)
                .findFirst()
                .orElse("");
    }
}
