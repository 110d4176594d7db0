package dev.drydock.orchestrator.swarm;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs updates, at most one per service (swarmkit, {@code manager/orchestrator/update}). */
final class UpdateSupervisor implements StateWatcher {
    private final Managers managers;
    private final RestartSupervisor restarts;
    private final SortedMap<String, Updater> updaters = new TreeMap<>();

    UpdateSupervisor(Managers managers, RestartSupervisor restarts) {
        this.managers = managers;
        this.restarts = restarts;
    }

    /** Updates these slots to the current specification of the service, replacing an update with another target. */
    void update(SwarmService service, List<List<SwarmTask>> slots) {
        Updater before = updaters.get(service.name);
        if (before != null) {
            if (before.aimsAt(service.spec)) {
                return;
            }
            before.cancel();
        }
        Updater updater = new Updater(managers, restarts, service, slots);
        updaters.put(service.name, updater);
        updater.run(() -> updaters.remove(service.name, updater));
    }

    @Override
    public void updated(SwarmTask task) {
        Updater updater = updaters.get(task.service);
        if (updater != null) {
            updater.updated(task);
        }
    }
}
