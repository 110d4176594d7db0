package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Ending;
import dev.drydock.record.course.Completeness;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tracks which of the operators' changes are finished. A change is replaced by a later one of the same subject. */
final class ChangeProgress {
    private final DeploymentSpec spec;
    private final Orchestrator orchestrator;
    private final Docker engine;
    private final DeploymentCourse course;
    private final List<Asked> asked = new ArrayList<>();
    private final List<Asked> moving = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();
    private final Set<String> everywhere;

    private record Asked(Change change, String text, long atNanos) {}

    ChangeProgress(DeploymentSpec spec, Orchestrator orchestrator, Docker engine, DeploymentCourse course) {
        this.spec = spec;
        this.orchestrator = orchestrator;
        this.engine = engine;
        this.course = course;
        this.everywhere = spec.workloads().stream()
                .filter(workload -> workload.kind() == Kind.GLOBAL)
                .map(WorkloadSpec::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Notes a change that is planned for later than the end of the load. */
    void tooLate(String text, long atNanos) {
        missing.add(Completeness.tooLate(text, atNanos, spec.measure().durationNanos())
                .text());
    }

    /** Notes a change that an operator asks for. */
    void asked(Change change, String text, long now) {
        asked.removeIf(before -> subject(before.change()).equals(subject(change)));
        asked.add(new Asked(change, text, now));
    }

    /** Returns the subject of a change; of two changes with the same subject, the later replaces the earlier. */
    private static String subject(Change change) {
        return switch (change) {
            case Change.Scale(String workload, int replicas) -> "replicas of " + workload;
            case Change.OfWorkload revision -> "revision of " + revision.workload();
            case Change.OfMachine of -> "machine " + of.machine();
        };
    }

    /** Removes the changes that are finished. */
    void update() {
        asked.removeIf(this::isDone);
    }

    private boolean isDone(Asked each) {
        return switch (each.change()) {
            case Change.Update(String workload, var containers) ->
                course.since(workload, each.atNanos()) == RolloutStatus.COMPLETED;
            case Change.Redeploy(WorkloadSpec to) ->
                course.since(to.name(), each.atNanos()) == RolloutStatus.COMPLETED
                        && orchestrator.available(to.name()) == orchestrator.wanted(to.name());
            case Change.Rollback(String workload) -> {
                RolloutStatus status = course.since(workload, each.atNanos());
                yield status == RolloutStatus.COMPLETED || status == RolloutStatus.ROLLBACK_COMPLETED;
            }
            case Change.Scale(String workload, int replicas) ->
                orchestrator.wanted(workload) == replicas && orchestrator.available(workload) == replicas;
            case Change.Drain(int machine) -> left(machine) == 0;
            case Change.Activate activate -> true;
        };
    }

    /**
     * Returns the number of containers still on a drained machine, without those of global workloads, which may stay.
     */
    int left(int machine) {
        return (int) engine.containers(machine).stream()
                .filter(container -> container.state().hasProcess())
                .filter(container -> !everywhere.contains(container.workload()))
                .count();
    }

    /** Judges the unfinished changes of a workload at the end of the load. */
    List<Ending> endings(String workload, WorkloadEnding left) {
        List<Ending> endings = new ArrayList<>();
        for (Asked each : asked) {
            if (each.change() instanceof Change.OfWorkload change
                    && change.workload().equals(workload)) {
                RolloutStatus status = course.since(workload, each.atNanos());
                boolean scales = change instanceof Change.Scale;
                if ((scales || isOnCourse(change, status)) && left.isMoving()) {
                    moving.add(each);
                    endings.add(Ending.of(
                            workload,
                            Ending.State.UNFINISHED,
                            false,
                            (scales ? "the scaling of " : "the update of ") + workload
                                    + " is still under way at the end",
                            unfinished(each)));
                } else if (!scales) {
                    endings.add(left.failedUpdate(status));
                }
            } else if (each.change() instanceof Change.Drain(int machine)
                    && left.isDraining(machine, orchestrator.obstacle(machine).isPresent())) {
                endings.add(Ending.of(
                        workload,
                        Ending.State.UNFINISHED,
                        true,
                        "the drain is still moving " + workload + " at the end",
                        "a longer duration would let it go on"));
            }
        }
        return endings;
    }

    /** True unless the orchestrator has given up on a change of revision. */
    private static boolean isOnCourse(Change change, RolloutStatus status) {
        return switch (status) {
            case NONE, UPDATING, COMPLETED -> true;
            case ROLLBACK_STARTED -> change instanceof Change.Rollback;
            case PAUSED, ROLLBACK_COMPLETED, ROLLBACK_PAUSED, DEADLINE_EXCEEDED -> false;
        };
    }

    /** Describes each unfinished change and how far it got, except those that {@link #endings} found to be under way. */
    List<String> missing() {
        List<String> all = new ArrayList<>(missing);
        asked.stream().filter(each -> !moving.contains(each)).forEach(each -> all.add(unfinished(each)));
        return all;
    }

    /** Returns true if {@link #missing} names this obstacle. */
    boolean names(Obstacle obstacle) {
        return asked.stream()
                .filter(each -> !moving.contains(each))
                .flatMap(each -> obstacle(each.change()).stream())
                .anyMatch(each -> each.passing().equals(obstacle.passing()));
    }

    private String unfinished(Asked each) {
        return each.text() + " at " + TimeText.seconds(each.atNanos()) + " did not finish during the trial: "
                + state(each)
                + obstacle(each.change())
                        .map(found -> Ending.aside(found.toString()))
                        .orElse("");
    }

    private Optional<Obstacle> obstacle(Change change) {
        return switch (change) {
            case Change.OfWorkload of -> orchestrator.obstacle(of.workload());
            case Change.Drain(int machine) -> orchestrator.obstacle(machine);
            case Change.Activate activate -> Optional.empty();
        };
    }

    private String state(Asked each) {
        return switch (each.change()) {
            case Change.Scale(String workload, int replicas) ->
                orchestrator.available(workload) + " available, " + orchestrator.wanted(workload) + " wanted";
            case Change.OfWorkload revision -> status(revision.workload(), each.atNanos());
            case Change.Drain(int machine) -> CountText.of(left(machine), "container") + " left";
            case Change.Activate activate -> "";
        };
    }

    private String status(String workload, long since) {
        RolloutStatus status = course.since(workload, since);
        return status == RolloutStatus.NONE ? "not started" : DeploymentCourse.words(status);
    }
}
