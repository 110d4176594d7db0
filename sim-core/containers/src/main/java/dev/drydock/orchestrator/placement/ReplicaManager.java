package dev.drydock.orchestrator.placement;

import dev.drydock.orchestrator.placement.Replica.Stage;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Places pending replicas, replaces lost ones and performs updates. */
final class ReplicaManager extends Entity implements FailureDetector.Listener {
    private static final int PLACE = 0;
    private static final int WAITED = 1;

    private final World world;
    private final List<ManagedWorkload> workloads;
    private final PlacementTerms terms;
    private final PlacementPolicy policy;
    private final RecordingFleet fleet;
    private final RandomStream random;
    private final FailureDetector presence;
    private final boolean[] drained;
    private final Launcher launcher;
    private final SimTimer placing;

    ReplicaManager(World world, List<ManagedWorkload> workloads, PlacementSpec<?> spec, PlacementTerms terms) {
        super(world.simulation());
        this.world = world;
        this.workloads = workloads;
        this.terms = terms;
        policy = spec.create();
        fleet = new RecordingFleet(world.machines().specs(), policy, world.course());
        random = world.simulation().stream("orchestrator/placement");
        drained = new boolean[fleet.size()];
        launcher = new Launcher(world, this);
        placing = world.simulation().timer(this, PLACE, 0);
        presence = new FailureDetector(world.simulation(), world.machines(), terms.detectionNanos(), this);
    }

    /** Creates or removes replicas until their number is the wanted one. */
    void fill(ManagedWorkload workload) {
        int wanted = workload.isGlobal() ? fleet.size() : workload.spec.replicas();
        while (workload.replicas.size() < wanted) {
            workload.replicas.add(new Replica(workload, workload.replicas.size()));
        }
        while (workload.replicas.size() > wanted) {
            Replica last = workload.replicas.remove(workload.replicas.size() - 1);
            boolean isPlaced = last.stage == Stage.PLACED || last.stage == Stage.ENDING;
            workload.toUpdate.remove(last);
            finishUpdateOf(last);
            if (isPlaced) {
                launcher.end(last);
            } else {
                last.stage = Stage.OVER;
            }
        }
        workload.route();
        placeSoon();
    }

    /** Schedules one placement at this instant for everything that happens in it. */
    private void placeSoon() {
        if (!placing.isArmed()) {
            placing.arm(0);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == PLACE) {
            place();
            return;
        }
        Replica replica = (Replica) payload;
        if (kind == WAITED && replica.stage == Stage.WAITING) {
            replica.stage = Stage.PENDING;
            placeSoon();
        }
    }

    private void place() {
        Map<Demand, Replica> pending = new LinkedHashMap<>();
        fleet.at(world.simulation().now());
        for (ManagedWorkload workload : workloads) {
            for (Replica replica : workload.replicas) {
                if (replica.stage == Stage.PENDING) {
                    Demand demand = new Demand(workload.spec.name(), replica.number, workload.spec.requests());
                    if (!workload.isGlobal()) {
                        pending.put(demand, replica);
                    } else if (fleet.fits(replica.number, demand.requests())) {
                        fleet.bound(demand, replica.number);
                        launch(replica, demand, replica.number);
                    }
                }
            }
        }
        policy.place(new ArrayList<>(pending.keySet()), fleet, random);
        for (RecordingFleet.Placed placed : fleet.takePlaced()) {
            launch(pending.remove(placed.demand()), placed.demand(), placed.machine());
        }
        pending.forEach((demand, replica) -> {
            if (!replica.reportedPending) {
                replica.reportedPending = true;
                fleet.pending(demand);
                world.course().remark(demand.group(), replica.name() + " is pending: no machine has room for it");
            }
        });
    }

    private void launch(Replica replica, Demand demand, int machine) {
        replica.demand = demand;
        replica.machine = machine;
        replica.reportedPending = false;
        replica.revision = replica.workload.revision;
        replica.stage = Stage.PLACED;
        launcher.launch(replica);
    }

    /** Reacts to a change in a replica, which may affect its availability. */
    void changed(Replica replica) {
        replica.reportedAvailable = replica.isAvailable();
        replica.workload.route();
        if (replica.isAvailable()) {
            finishUpdateOf(replica);
        }
    }

    /** Frees the place of a replica that has ended completely. */
    void ended(Replica replica, boolean atOnce) {
        replica.reportedAvailable = false;
        fleet.release(replica.demand, replica.machine);
        policy.changed(replica.machine);
        replica.workload.route();
        boolean wanted = replica.workload.replicas.contains(replica);
        boolean replaced = wanted && (replica.workload.isReplaced() || atOnce);
        if (!replaced) {
            replica.stage = Stage.OVER;
            finishUpdateOf(replica);
        } else if (atOnce) {
            replica.stage = Stage.PENDING;
        } else {
            replica.stage = Stage.WAITING;
            world.simulation().schedule(this, terms.delayNanos(), WAITED, 0, replica);
        }
        placeSoon();
    }

    /** Starts an update of all replicas to the newest revision. */
    void update(ManagedWorkload workload, RolloutStatus as) {
        workload.toUpdate.clear();
        workload.updating = 0;
        for (Replica replica : workload.replicas) {
            replica.replacedByUpdate = false;
            if (replica.stage != Stage.OVER) {
                workload.toUpdate.add(replica);
            }
        }
        status(workload, as);
        updateMore(workload);
    }

    private void updateMore(ManagedWorkload workload) {
        boolean underWay = workload.rollout.isUnderWay();
        while (underWay && workload.updating < terms.parallelism() && !workload.toUpdate.isEmpty()) {
            Replica replica = workload.toUpdate.remove();
            boolean old = replica.revision != workload.revision;
            boolean isPlaced = replica.stage == Stage.PLACED || replica.stage == Stage.ENDING;
            if (old && isPlaced) {
                replica.replacedByUpdate = true;
                workload.updating++;
                launcher.end(replica);
            }
        }
        if (underWay && workload.updating == 0 && workload.toUpdate.isEmpty()) {
            status(workload, workload.rollout.completed());
        }
    }

    private void finishUpdateOf(Replica replica) {
        boolean done = replica.replacedByUpdate
                && (replica.revision == replica.workload.revision
                        || replica.stage == Stage.OVER
                        || !replica.workload.replicas.contains(replica));
        if (done) {
            replica.replacedByUpdate = false;
            replica.workload.updating--;
            updateMore(replica.workload);
        }
    }

    private void status(ManagedWorkload workload, RolloutStatus status) {
        workload.rollout = status;
        world.course().rollout(workload.spec.name(), status);
    }

    int openMachines() {
        int open = 0;
        for (int machine = 0; machine < fleet.size(); machine++) {
            open += fleet.isOpen(machine) ? 1 : 0;
        }
        return open;
    }

    void drain(int machine) {
        drained[machine] = true;
        world.course().machine(machine, "drained");
        open(machine);
        for (Replica replica : replicasOn(machine)) {
            launcher.end(replica);
        }
    }

    void activate(int machine) {
        drained[machine] = false;
        world.course().machine(machine, "active");
        open(machine);
    }

    private void open(int machine) {
        fleet.open(machine, presence.has(machine) && !drained[machine]);
        policy.changed(machine);
        world.course().wantedChanged();
        placeSoon();
    }

    private List<Replica> replicasOn(int machine) {
        List<Replica> found = new ArrayList<>();
        for (ManagedWorkload workload : workloads) {
            workload.replicas.stream().filter(replica -> replica.isOn(machine)).forEach(found::add);
        }
        found.addAll(launcher.leavingOn(machine));
        return found;
    }

    @Override
    public void lost(int machine) {
        world.course().machine(machine, "down");
        open(machine);
        for (Replica replica : replicasOn(machine)) {
            launcher.abandon(replica);
        }
    }

    @Override
    public void back(int machine) {
        world.course().machine(machine, "up");
        launcher.sweep(machine);
        for (Replica replica : replicasOn(machine)) {
            launcher.check(replica);
        }
        open(machine);
    }
}
