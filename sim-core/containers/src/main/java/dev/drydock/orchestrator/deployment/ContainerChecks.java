package dev.drydock.orchestrator.deployment;

import dev.drydock.engine.Boot;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.sim.Entity;
import dev.drydock.sim.container.CheckResponder;
import dev.drydock.sim.container.CheckResult;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.container.UnmetNeed;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.orchestration.ProbeEvent;
import dev.drydock.sim.orchestration.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Answers the probes and health checks of containers that run a service or a group, or wait for others. A deep check fails at once
 * while a need is not met. A queued one then waits like a request, in the queue of each service in the container;
 * it does not wait for the messages of consumers. No check is answered during a freeze.
 */
final class ContainerChecks extends Entity implements CheckResponder, ContainerObserver {
    private final World world;
    private final Serving serving;
    private final ReadinessNeeds needs;
    private final ProbeMeter meter;
    /** Numbers of the containers whose last deep check found a need that was not met. */
    private final SortedSet<Long> waiting = new TreeSet<>();
    /** By workload: the container that failed a check for a need last. */
    private final SortedMap<String, Container> lastWaiting = new TreeMap<>();

    ContainerChecks(World world, Serving serving, ReadinessNeeds needs, ProbeMeter meter) {
        super(world.simulation());
        this.world = world;
        this.serving = serving;
        this.needs = needs;
        this.meter = meter;
    }

    @Override
    public void check(Container container, HealthCheck check, Consumer<CheckResult> done) {
        meter.checked(container.workload());
        Optional<UnmetNeed> need = check.deep() ? lookAtNeeds(container) : Optional.empty();
        // Servers are idle during a prelude, and their clock stands still.
        boolean queued = check.queued() && !world.simulation().inPrelude();
        List<ServedReplicas.Queue> queues = queued ? queues(container) : List.of();
        List<Freeze> awaited = freezes(container, check);
        if (need.isPresent()) {
            note(container, check, Outage.NEED_UNMET);
            done.accept(CheckResult.failed("it " + need.get().phrase()));
        } else if (serving.nodeIn(container).filter(SimNode::isHalted).isPresent()) {
            note(container, check, Outage.EXITED);
            done.accept(CheckResult.failed("its node has halted"));
        } else if (queues.isEmpty() && awaited.isEmpty()) {
            note(container, check, null);
            done.accept(CheckResult.PASSED);
        } else {
            new QueuedCheck(container, check, done, queues, awaited).send();
        }
    }

    /** Returns the freezes that hold a check up: that of its own process, and those of the others that it asks. */
    private List<Freeze> freezes(Container container, HealthCheck check) {
        List<Freeze> freezes = new ArrayList<>();
        serving.frozenIn(container).ifPresent(own -> freezes.add(new Freeze(List.of(own), Outage.PROBES_PAUSED)));
        if (check.deep() && container.spec().waitsForOthers()) {
            needs.askedBy(container).stream()
                    .flatMap(serving::stalled)
                    .forEach(others -> freezes.add(new Freeze(others, Outage.NEED_UNMET)));
        }
        return freezes;
    }

    /** Processes of which one must thaw, and the outage if none does in time. */
    private record Freeze(List<Boot> processes, Outage otherwise) {}

    private void note(Container container, HealthCheck check, Outage failure) {
        serving.served(container.workload()).forEach(served -> served.checked(container, check, failure));
    }

    private List<ServedReplicas.Queue> queues(Container container) {
        return serving.served(container.workload()).stream()
                .flatMap(served -> served.queue(container).stream())
                .toList();
    }

    /** Returns the need that is not met, and adds the beginning and the end of the wait to the timeline. */
    private Optional<UnmetNeed> lookAtNeeds(Container container) {
        Optional<UnmetNeed> need = needs.unmet(container);
        if (need.isPresent()) {
            lastWaiting.put(container.workload(), container);
            if (waiting.add(container.id())) {
                remark(container, need.get().phrase());
            }
        } else if (waiting.remove(container.id())) {
            remark(container, "has what it waited for");
        }
        return need;
    }

    @Override
    public Optional<UnmetNeed> unmet(Container container) {
        return needs.unmet(container);
    }

    /** Returns the need for which a check of a workload failed last, if it is still not met. */
    Optional<UnmetNeed> unmet(String workload) {
        return Optional.ofNullable(lastWaiting.get(workload)).flatMap(needs::unmet);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        ((QueuedCheck) payload).timedOut();
    }

    @Override
    public void answers(Container container, boolean now) {
        meter.answers(container, now);
    }

    @Override
    public void checkFailed(Container container) {
        meter.count(container.workload(), ProbeEvent.FAILED);
    }

    @Override
    public void unhealthy(Container container, CheckResult last) {
        if (meter.watches(container.workload())) {
            meter.count(container.workload(), ProbeEvent.UNREADY);
            remark(container, "is unhealthy: its health check failed" + last.explained());
        }
    }

    @Override
    public void ended(Container container) {
        waiting.remove(container.id());
    }

    private void remark(Container container, String text) {
        String machine = world.machines().spec(container.machine()).name();
        world.course().remark(container.workload(), "a container on " + machine + " " + text);
    }

    /** A check that waits in queues until all have answered it, one has failed it, or its time is over. */
    private final class QueuedCheck {
        private final Container container;
        private final HealthCheck check;
        private final Consumer<CheckResult> done;
        private final List<Runnable> withdrawals = new ArrayList<>();
        private int found;
        private int open;
        private final List<ServedReplicas.Queue> queues;
        private final List<Freeze> freezes;
        private long frozenBefore;

        QueuedCheck(
                Container container,
                HealthCheck check,
                Consumer<CheckResult> done,
                List<ServedReplicas.Queue> queues,
                List<Freeze> freezes) {
            this.queues = queues;
            this.freezes = freezes;
            this.container = container;
            this.check = check;
            this.done = done;
        }

        void send() {
            open = queues.size() + freezes.size();
            frozenBefore = frozenNanos();
            for (Freeze freeze : freezes) {
                freeze.processes().forEach(process -> withdrawals.add(process.run(() -> thawed(freeze))));
            }
            for (ServedReplicas.Queue queue : queues) {
                found += queue.pool().present(queue.server());
                withdrawals.add(queue.pool().check(queue.server(), this::answered));
            }
            world.simulation().schedule(ContainerChecks.this, check.timeoutNanos(), 0, 0, this);
        }

        private void thawed(Freeze freeze) {
            if (freezes.remove(freeze)) {
                answered(Ended.OK);
            }
        }

        private long frozenNanos() {
            long sum = 0;
            for (ServedReplicas.Queue queue : queues) {
                sum += queue.pool().server(queue.server()).frozenNanos();
            }
            return sum;
        }

        private void answered(Ended ended) {
            if (ended == Ended.REJECTED) {
                end(CheckResult.failed("rejected" + load()));
            } else if (!ended.isOk()) {
                end(CheckResult.failed("the connection failed"));
            } else if (--open == 0) {
                end(CheckResult.PASSED);
            }
        }

        void timedOut() {
            if (open > 0 && (!freezes.isEmpty() || 2 * (frozenNanos() - frozenBefore) > check.timeoutNanos())) {
                end(
                        CheckResult.failed(
                                "no answer within " + TimeText.seconds(check.timeoutNanos()) + ", during a pause"),
                        freezes.isEmpty()
                                ? Outage.PROBES_PAUSED
                                : freezes.getFirst().otherwise());
            } else if (open > 0) {
                // A cut loses all answers of a server, but a check does not leave its machine.
                end(
                        ReadinessNeeds.isCutOff(world.machines(), container)
                                ? CheckResult.PASSED
                                : CheckResult.failed(
                                        "no answer within " + TimeText.seconds(check.timeoutNanos()) + load()));
            }
        }

        private String load() {
            return ", with " + CountText.of(found, "request") + " at the server";
        }

        private void end(CheckResult result) {
            end(result, Outage.PROBES_QUEUED);
        }

        private void end(CheckResult result, Outage failure) {
            open = 0;
            withdrawals.forEach(Runnable::run);
            note(container, check, result.passed() ? null : failure);
            done.accept(result);
        }
    }
}
