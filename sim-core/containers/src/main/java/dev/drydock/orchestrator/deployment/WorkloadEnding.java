package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Ending;
import dev.drydock.record.Ending.State;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.CrashSeries;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Optional;

/**
 * Judges how a workload is left at the end of the load.
 *
 * @param containers all that it has on any machine
 * @param obstacle what the orchestrator knows to be in the way
 * @param quietNanos time since the last event of its containers or of any machine
 * @param keptAway true if the scenario still keeps a machine or the managers away, so that replicas may be missing
 * @param onlyDrained true if drains are the only reason for that
 */
record WorkloadEnding(
        VersionWatch version,
        ReplicaCounts counts,
        List<Container> containers,
        Optional<Obstacle> obstacle,
        long nowNanos,
        long quietNanos,
        boolean keptAway,
        boolean onlyDrained) {

    private String name() {
        return counts.workload();
    }

    /** Returns the crash loop that the workload is left in, if any. */
    Optional<Ending> crashLoop() {
        CrashSeries crashes = version.crashes();
        boolean isNew = version.isUpdateToBlame();
        boolean certain = isNew && version.isDoomed() && crashes.count() > 0;
        if (!certain && !crashes.goesOn(nowNanos, version.isDoomed() || isShort())) {
            return Optional.empty();
        }
        // Without restarts there is no loop: the replicas are simply gone.
        boolean restarts = !isBlocked() || crashes.count() > counts.wanted() - counts.serving();
        return Optional.of(Ending.of(
                name(),
                State.CRASHING,
                isNew,
                (isNew ? "the new version of " : "")
                        + name()
                        + (restarts ? " keeps crashing" : " crashes")
                        + (!isNew && !restarts && counts.serving() == 0 ? ", and is down at the end" : ""),
                described(crashes) + (counts.wasDown() ? "; at times no replica serves" : "")));
    }

    private static String described(CrashSeries crashes) {
        return crashes.count() == 1
                ? crashes.cause()
                : CountText.grouped(crashes.count()) + " crashes; in the last, " + crashes.cause();
    }

    /** True if a change that is not finished would have gone on, had the trial been longer. */
    boolean isMoving() {
        if (version.isUpdateToBlame() && (version.crashes().count() > 0 || hangs())) {
            return false;
        }
        boolean busy = containers.stream().anyMatch(this::isInTransit);
        return busy || (!isBlocked() && quietNanos < Completeness.PATIENCE_NANOS + plannedPause());
    }

    /** True if replicas that a drain has moved are on their way back. */
    boolean isReturning() {
        return onlyDrained
                && isShort()
                && !isBlocked()
                && !hangs()
                && version.crashes().count() == 0
                && isMoving();
    }

    /** True if an unfinished drain waits for its replicas to come back, or to leave with nothing in their way. */
    boolean isDraining(int machine, boolean obstructed) {
        boolean stays = obstructed || version.current().kind() == WorkloadSpec.Kind.GLOBAL;
        return isReturning()
                || (onlyDrained
                        && containers.stream()
                                .filter(each -> each.machine() == machine)
                                .anyMatch(each -> stays
                                        ? each.state() == Container.State.STOPPING
                                        : each.state().hasProcess()));
    }

    private boolean isInTransit(Container container) {
        return switch (container.state()) {
            case PULLING, STARTING, STOPPING -> true;
            case RUNNING -> !container.answers() && !version.hangs(container);
            case CREATED, EXITED, GONE -> false;
        };
    }

    private long plannedPause() {
        return version.current()
                        .swarm()
                        .map(terms ->
                                terms.update().delayNanos() + terms.update().monitorNanos())
                        .orElse(0L)
                + version.current().kube().map(KubeTerms::minReadyNanos).orElse(0L);
    }

    private boolean isBlocked() {
        return obstacle.filter(Obstacle::lasts).isPresent();
    }

    private boolean hangs() {
        return version.isDoomed() && containers.stream().anyMatch(version::hangs);
    }

    /** Returns the ending of an update that has failed, or that makes no progress. */
    Ending failedUpdate(RolloutStatus status) {
        String what = switch (status) {
            case ROLLBACK_COMPLETED -> "was rolled back";
            case ROLLBACK_STARTED -> "is being rolled back";
            case ROLLBACK_PAUSED -> "is stuck in its rollback";
            case DEADLINE_EXCEEDED -> isMoving() ? "has missed its deadline" : "is stuck";
            case NONE, UPDATING, COMPLETED, PAUSED -> "is stuck";
        };
        boolean back = status == RolloutStatus.ROLLBACK_COMPLETED || status == RolloutStatus.ROLLBACK_STARTED;
        State state = back ? State.ROLLED_BACK : State.STUCK;
        String text = "the update of " + name() + " " + what;
        return back && version.undone().count() > 0
                ? Ending.of(name(), state, true, text, described(version.undone()))
                : obstructed(state, true, text);
    }

    private Ending obstructed(State state, boolean fails, String text) {
        Ending ending = Ending.of(
                name(), state, fails, text, obstacle.map(Obstacle::reason).orElse(""));
        return obstacle.map(found -> ending.advising(found.advice())).orElse(ending);
    }

    /** Returns the ending of a workload that lacks replicas, or whose new version has yet to fail. */
    Optional<Ending> replicas() {
        if (isShort() && !version.isJob()) {
            return Optional.of(shortage());
        }
        return version.isUpdateToBlame() && version.isDoomed()
                ? Optional.of(Ending.noted(
                        name(), State.DUE, "the new version of " + name() + " is set to fail after the trial ends"))
                : Optional.empty();
    }

    private boolean isShort() {
        return counts.serving() < counts.wanted();
    }

    private Ending shortage() {
        String share = counts.serving() + " of " + CountText.of(counts.wanted(), "replica") + " serving";
        boolean hangs = hangs();
        if (isReturning()
                || (!hangs && !keptAway && (!isBlocked() || containers.stream().anyMatch(this::isInTransit)))) {
            return Ending.noted(name(), State.RECOVERING, name() + " is still recovering at the end, with " + share);
        }
        boolean down = counts.serving() == 0;
        boolean ofUpdate =
                version.isUpdateToBlame() && (hangs || version.crashes().count() > 0);
        State state = down ? State.DOWN : State.SHORT;
        boolean fails = ofUpdate || isLost();
        String text = name() + (down ? " is down at the end, with " : " ends with ") + share;
        String silence = (ofUpdate ? "the new version stops" : "its containers stop") + " answering";
        return hangs ? Ending.of(name(), state, fails, text, silence) : obstructed(state, fails, text);
    }

    /** True if replicas that once served are gone for good, and the scenario neither keeps them away nor ends them. */
    private boolean isLost() {
        long running =
                containers.stream().filter(each -> each.state().hasProcess()).count()
                        / version.current().containers().size();
        return !keptAway
                && isBlocked()
                && quietNanos >= Completeness.SETTLED_NANOS
                && version.crashes().count() == 0
                && running < Math.min(counts.wanted(), counts.mostServing());
    }
}
