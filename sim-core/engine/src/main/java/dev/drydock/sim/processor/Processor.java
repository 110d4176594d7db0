package dev.drydock.sim.processor;

import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import java.util.Arrays;
import java.util.Optional;

/**
 * The cores of one machine. While they suffice, a change in one container affects no other. Otherwise they are shared anew among
 * the containers that want any. The machine has one timer, for the earliest event of its containers.
 */
public final class Processor extends Entity {
    /** After the end of every run. */
    static final long NEVER = 1L << 62;

    private final Simulation simulation;
    private final long capacityMillis;
    private final SimTimer timer;
    /** When the timer fires. */
    private long armedFor = NEVER;

    /** The groups that want any processor time, and some that no longer do. */
    private ControlGroup[] listed = {};

    private int listedCount;
    private long wantedMillis;

    /** What those groups want, and their weights, while the cores are being shared. */
    private double[] wants = {};

    private double[] weights = {};

    /** The groups that have an event, and when each is due. */
    private ControlGroup[] pending = {};

    private long[] dues = {};
    private int pendingCount;

    /** Whether the cores were short when they were last shared. */
    private boolean scarce;
    /** Whether they must be shared again. */
    private boolean stale;
    /** Whether an event is being handled; all that it changes is planned together at its end. */
    private boolean firing;

    /** @param capacityMillis thousandths of a core; 0 for as many as are wanted */
    public Processor(Simulation simulation, long capacityMillis) {
        super(simulation);
        this.simulation = simulation;
        this.capacityMillis = capacityMillis == 0 ? Long.MAX_VALUE : capacityMillis;
        this.timer = simulation.timer(this, 0, 0);
    }

    /**
     * Adds a container, which uses nothing yet.
     *
     * @param weight its shares; at least 1
     */
    public ControlGroup add(long weight, Optional<CpuQuota> quota) {
        return new ControlGroup(this, simulation, weight, quota, false);
    }

    /**
     * Adds a process without a limit that may have thousands of threads for each core. Its clock is then so slow that it has to keep
     * fractions of a nanosecond.
     */
    public ControlGroup addCrowded(long weight) {
        return new ControlGroup(this, simulation, weight, Optional.empty(), true);
    }

    /** Returns the number of cores; 0 if there are as many as are wanted. */
    public double cores() {
        return capacityMillis == Long.MAX_VALUE ? 0 : capacityMillis / 1e3;
    }

    /** Notes how many thousandths of a core a group could use from now on. */
    void wants(ControlGroup group, long millis) {
        wantedMillis += millis - group.wantMillis;
        group.wantMillis = millis;
        if (!group.listed && millis > 0) {
            list(group);
        }
        if (group.listed && (scarce || stale || wantedMillis > capacityMillis)) {
            stale = true;
            update();
        } else {
            group.grant(1);
            // An event that has become later or needless is left to come too early, which is cheaper than moving it.
            if (group.due() < group.plannedFor) {
                timersChanged(group);
            }
        }
    }

    long prefetch() {
        return wantedMillis + armedFor;
    }

    void timersChanged(ControlGroup group) {
        listPending(group);
        update();
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        ControlGroup group = pending[earliest()];
        armedFor = NEVER;
        firing = true;
        if (group.due() <= simulation.now()) {
            group.fire();
        }
        listPending(group);
        firing = false;
        update();
    }

    private void update() {
        if (firing) {
            return;
        }
        if (stale) {
            share();
        }
        long due = pendingCount == 0 ? NEVER : Math.max(dues[earliest()], simulation.now());
        if (due != armedFor) {
            armedFor = due;
            if (due == NEVER) {
                timer.cancel();
            } else {
                timer.arm(due - simulation.now());
            }
        }
    }

    private void share() {
        stale = false;
        scarce = wantedMillis > capacityMillis;
        prune();
        for (int i = 0; i < listedCount; i++) {
            wants[i] = (double) listed[i].wantMillis;
            weights[i] = listed[i].weight;
        }
        double level = scarce
                ? FairShare.level((double) capacityMillis, wants, weights, listedCount)
                : Double.POSITIVE_INFINITY;
        for (int i = 0; i < listedCount; i++) {
            double allowed = level * weights[i];
            grant(listed[i], allowed >= wants[i] ? 1 : allowed / wants[i]);
        }
    }

    private void grant(ControlGroup group, double share) {
        if (!group.has(share)) {
            group.grant(share);
            listPending(group);
        }
    }

    private int earliest() {
        int earliest = 0;
        for (int i = 1; i < pendingCount; i++) {
            earliest = dues[i] < dues[earliest] ? i : earliest;
        }
        return earliest;
    }

    private void list(ControlGroup group) {
        if (listedCount == listed.length) {
            prune();
            if (2 * listedCount >= listed.length) {
                listed = Arrays.copyOf(listed, 2 * listed.length + 8);
                wants = new double[listed.length];
                weights = new double[listed.length];
            }
        }
        group.listed = true;
        listed[listedCount++] = group;
    }

    /** Drops the groups from the list that want nothing. */
    private void prune() {
        int kept = 0;
        for (int i = 0; i < listedCount; i++) {
            ControlGroup group = listed[i];
            group.listed = group.wantMillis > 0;
            if (!group.listed) {
                grant(group, 1);
            } else if (kept++ < i) {
                listed[kept - 1] = group;
            }
        }
        listedCount = kept;
    }

    private void listPending(ControlGroup group) {
        long due = group.due();
        int at = group.pending;
        group.plannedFor = due;
        if (due < NEVER) {
            if (at < 0) {
                if (pendingCount == pending.length) {
                    pending = Arrays.copyOf(pending, 2 * pendingCount + 2);
                    dues = Arrays.copyOf(dues, pending.length);
                }
                group.pending = pendingCount++;
                pending[group.pending] = group;
            }
            dues[group.pending] = due;
        } else if (at >= 0) {
            pending[at] = pending[--pendingCount];
            dues[at] = dues[pendingCount];
            pending[at].pending = at;
            group.pending = -1;
        }
    }
}
