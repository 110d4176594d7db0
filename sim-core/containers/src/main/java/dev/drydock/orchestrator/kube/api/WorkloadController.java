package dev.drydock.orchestrator.kube.api;

import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reconciliation loop of a controller for one kind of workload. A workload that has changed, or whose pods have, is
 * processed after all events of this instant, once however often it was queued (client-go, util/workqueue).
 */
public abstract class WorkloadController extends ClusterPart implements ApiWatcher {
    private static final int NOW = 0;
    private static final int LATER = 1;
    private static final int WAKE_UP = 2;

    /** Delays between attempts double from the first to the last (DefaultControllerRateLimiter). */
    private static final long FIRST_RETRY_NANOS = 5_000_000L;

    private static final long LAST_RETRY_NANOS = 1_000_000_000_000L;

    private final Kind kind;
    private final Set<String> queued = new TreeSet<>();

    /** Workloads whose pods the API server refused in their last round. */
    private final SortedMap<String, Retry> retries = new TreeMap<>();

    /** Times for which each workload is queued because pods become available then. */
    private final Map<String, Set<Long>> wakeUps = new LinkedHashMap<>();

    private static final class Retry {
        private long delayNanos = FIRST_RETRY_NANOS;
        private long dueNanos = -1;
        private boolean refused;
    }

    /** Creates a controller that does not watch yet. */
    protected WorkloadController(ApiServer api, Kind kind) {
        super(api);
        this.kind = kind;
    }

    /** Brings a workload closer to its specification. */
    protected abstract void sync(Workload workload);

    @Override
    public void workload(Workload workload) {
        enqueue(workload);
    }

    @Override
    public void pod(Pod pod) {
        enqueue(api.workload(pod.workload()));
    }

    private void enqueue(Workload workload) {
        if (workload.kind() == kind && queued.add(workload.name())) {
            simulation.schedule(this, 0, NOW, 0, workload);
        }
    }

    /** Queues a workload after a delay. */
    public final void enqueueAfter(Workload workload, long delayNanos) {
        simulation.schedule(this, delayNanos, LATER, 0, workload);
    }

    @Override
    protected final void handle(int kindOfEvent, long argument, Object payload) {
        Workload workload = (Workload) payload;
        if (kindOfEvent == NOW) {
            queued.remove(workload.name());
            sync(workload);
            retryIfRefused(workload);
            return;
        }
        if (kindOfEvent == WAKE_UP) {
            wakeUps.get(workload.name()).remove(api.now());
        }
        enqueue(workload);
    }

    /** True if the API server admits another pod of a workload. If it does not, the workload is processed again later. */
    protected final boolean admits(Workload workload, PodTemplate template) {
        Optional<String> refusal = api.refusal(workload, template);
        if (refusal.isEmpty()) {
            return true;
        }
        if (!refusal.get().equals(workload.refusal)) {
            course.remark(workload.name(), "cannot create a pod: " + refusal.get());
        }
        workload.refusal = refusal.get();
        retries.computeIfAbsent(workload.name(), name -> new Retry()).refused = true;
        return false;
    }

    private void retryIfRefused(Workload workload) {
        Retry retry = retries.get(workload.name());
        if (retry == null) {
            return;
        }
        if (!retry.refused) {
            retries.remove(workload.name());
            workload.refusal = "";
        } else if (retry.dueNanos <= api.now()) {
            retry.dueNanos = api.now() + retry.delayNanos;
            enqueueAfter(workload, retry.delayNanos);
            retry.delayNanos = Math.min(LAST_RETRY_NANOS, 2 * retry.delayNanos);
        }
        retry.refused = false;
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
