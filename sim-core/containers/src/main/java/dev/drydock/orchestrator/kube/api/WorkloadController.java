package dev.drydock.orchestrator.kube.api;

import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Reconciliation loop of a controller for one kind of workload. A workload that has changed, or whose pods have, is
 * processed after all events of this instant, once however often it was queued (client-go, util/workqueue).
 */
public abstract class WorkloadController extends ClusterPart implements ApiWatcher {
    private static final int NOW = 0;
    private static final int LATER = 1;
    private static final int WAKE_UP = 2;
    private static final int REQUEST = 3;

    private final RateLimit limit;
    private final Kind kind;
    /** By the number of the workload. */
    private final BitSet queued = new BitSet();

    /** Times for which each workload is queued because pods become available then. */
    private final Map<String, Set<Long>> wakeUps = new LinkedHashMap<>();

    private record Request(Workload workload, WorkItem item, Runnable write) {}

    /** Creates a controller that does not watch yet. */
    protected WorkloadController(ApiServer api, Kind kind) {
        super(api);
        this.kind = kind;
        this.limit = new RateLimit(options);
    }

    /** Brings a workload closer to its specification. */
    protected abstract void sync(Workload workload);

    @Override
    public void workload(Workload workload) {
        enqueue(workload);
    }

    @Override
    public void pod(Pod pod) {
        enqueue(pod.owner());
    }

    private void enqueue(Workload workload) {
        if (workload.kind() == kind && !queued.get(workload.number)) {
            queued.set(workload.number);
            simulation.schedule(this, 0, NOW, 0, workload);
        }
    }

    /** Queues a workload after a delay. */
    public final void enqueueAfter(Workload workload, long delayNanos) {
        simulation.schedule(this, delayNanos, LATER, 0, workload);
    }

    @Override
    protected final void handle(int kindOfEvent, long argument, Object payload) {
        if (payload instanceof Request request) {
            send(request);
            return;
        }
        Workload workload = (Workload) payload;
        if (kindOfEvent == NOW) {
            queued.clear(workload.number);
            if (workload.item.tryBegin()) {
                sync(workload);
                endRound(workload, workload.item);
            }
            return;
        }
        if (kindOfEvent == WAKE_UP) {
            wakeUps.get(workload.name()).remove(api.now());
        }
        enqueue(workload);
    }

    /** True if requests of a workload's current round wait for the rate limit. */
    protected final boolean isBusy(Workload workload) {
        return workload.item.isBusy();
    }

    /** Creates a pod when the rate limit allows, unless the API server refuses it or an earlier one of this round. */
    protected final void create(Workload workload, PodTemplate template, Supplier<Pod.Identity> identity) {
        if (!workload.item.refused) {
            request(workload, workload.item, () -> {
                if (admits(workload, template)) {
                    api.create(identity.get(), template, 0);
                }
            });
        }
    }

    /** Deletes a pod when the rate limit allows. */
    protected final void delete(Pod pod) {
        if (!pod.isEnding()) {
            Workload workload = pod.owner();
            request(workload, workload.item, () -> api.delete(pod));
        }
    }

    /** Makes a request, at once if the rate limit allows. */
    protected final void request(Workload workload, WorkItem item, Runnable write) {
        if (!postpones(workload, item, write)) {
            write.run();
        }
    }

    /** Takes a token. Returns false if the caller may make its request now; otherwise {@code later} runs when it may. */
    protected final boolean postpones(Workload workload, WorkItem item, Runnable later) {
        long now = api.now();
        if (workload.firstRequestNanos < 0) {
            workload.firstRequestNanos = now;
        }
        long wait = workload.preloaded && workload.firstRequestNanos == now ? 0 : limit.reserve(now);
        if (wait == 0) {
            return false;
        }
        course.rateLimited(workload.name(), now + wait - Math.max(now, workload.limitedNanos));
        workload.limitedNanos = now + wait;
        item.waiting++;
        simulation.schedule(this, wait, REQUEST, 0, new Request(workload, item, later));
        return true;
    }

    private void send(Request request) {
        WorkItem item = request.item();
        item.waiting--;
        request.write().run();
        if (!item.isBusy() && (item.dirty || !item.refused)) {
            enqueue(request.workload());
        }
        endRound(request.workload(), item);
    }

    /** True if the API server admits another pod of a workload. If it does not, the workload is processed again later. */
    protected final boolean admits(Workload workload, PodTemplate template) {
        return admits(workload, workload.item, template);
    }

    /** Like the other method, for a part of a workload that has rounds of its own. */
    protected final boolean admits(Workload workload, WorkItem item, PodTemplate template) {
        Optional<String> refusal = api.refusal(workload, template);
        if (refusal.isEmpty()) {
            endBackOff(workload, item, !item.backsOff(api.now()));
            return true;
        }
        if (!refusal.get().equals(workload.refusal)) {
            course.remark(workload.name(), "cannot create a pod: " + refusal.get());
        }
        workload.refusal = refusal.get();
        workload.refusedItem = item;
        item.refused = true;
        return false;
    }

    /** Ends a round unless requests are waiting, and plans another if a pod was refused. */
    protected final void endRound(Workload workload, WorkItem item) {
        if (item.isBusy()) {
            return;
        }
        if (!item.refused && workload.refusedItem == item) {
            workload.refusal = "";
            workload.refusedItem = null;
        }
        endBackOff(workload, item, false);
        if (item.refused) {
            item.stalled = true;
            course.backsOff(workload.name());
        }
        long delay = item.end(api.now());
        if (delay > 0) {
            enqueueAfter(workload, delay);
        }
    }

    private void endBackOff(Workload workload, WorkItem item, boolean delayedPod) {
        if (item.stalled) {
            item.stalled = false;
            course.backedOff(workload.name(), api.now() - item.failedNanos, delayedPod);
        }
    }

    /** True if a pod has been ready for the workload's minReadySeconds. */
    protected final boolean isAvailable(Workload workload, Pod pod) {
        return pod.isAvailable(workload.terms().minReadyNanos(), api.now());
    }

    /** Queues a workload for the time at which a ready pod becomes available. */
    protected final void enqueueWhenAvailable(Workload workload, Pod pod) {
        if (pod.isReady() && !isAvailable(workload, pod)) {
            enqueueAt(workload, pod.status().readySince() + workload.terms().minReadyNanos());
        }
    }

    /** Queues a workload for a future time, once however often that time is given. */
    protected final void enqueueAt(Workload workload, long dueNanos) {
        if (wakeUps.computeIfAbsent(workload.name(), name -> new TreeSet<>()).add(dueNanos)) {
            simulation.schedule(this, dueNanos - api.now(), WAKE_UP, 0, workload);
        }
    }
}
