package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.Decision.Look;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;

/** A fleet that records what a policy places on it, and explains the decisions if the run records them. */
final class RecordingFleet extends MachineFleet {
    private final PlacementPolicy policy;
    private final Course course;
    private List<Placed> placed = new ArrayList<>();
    private long now;

    /** A container and its machine. */
    record Placed(Demand demand, int machine) {}

    RecordingFleet(List<MachineSpec> machines, PlacementPolicy policy, Course course) {
        super(machines);
        this.policy = policy;
        this.course = course;
    }

    /** Sets the time of the following decisions. */
    void at(long timeNanos) {
        now = timeNanos;
    }

    /** Returns the placements since the previous call. */
    List<Placed> takePlaced() {
        List<Placed> all = placed;
        placed = new ArrayList<>();
        return all;
    }

    /** Records why a container stays pending. */
    void pending(Demand demand) {
        if (course.wantsDecisions()) {
            course.decided(new Decision(
                    now, name(demand), OptionalInt.empty(), looks(demand), "no machine has room for " + name(demand)));
        }
    }

    /** Records that a container is bound to this machine. */
    void bound(Demand demand, int machine) {
        super.place(demand, machine);
        policy.changed(machine);
        if (course.wantsDecisions()) {
            course.decided(new Decision(
                    now,
                    name(demand),
                    OptionalInt.of(machine),
                    List.of(),
                    "one replica on each machine: " + machine(machine).name()));
        }
    }

    private static String name(Demand demand) {
        return demand.group() + "." + (demand.replica() + 1);
    }

    @Override
    public void place(Demand demand, int machine) {
        if (course.wantsDecisions()) {
            course.decided(new Decision(
                    now,
                    name(demand),
                    OptionalInt.of(machine),
                    looks(demand),
                    name(demand) + " goes to " + machine(machine).name()));
        }
        super.place(demand, machine);
        placed.add(new Placed(demand, machine));
    }

    private List<Look> looks(Demand demand) {
        List<Look> looks = new ArrayList<>(size());
        for (int machine = 0; machine < size(); machine++) {
            String refusal = MisfitReason.of(this, machine, demand.requests());
            if (!refusal.isEmpty()) {
                looks.add(Look.refused(machine, refusal));
                continue;
            }
            SortedMap<String, Double> scores = policy.scores(demand, this, machine);
            looks.add(new Look(machine, "", scores, scores.getOrDefault("score", 0.0)));
        }
        return looks;
    }
}
